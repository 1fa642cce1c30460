package gossipkit.grading.instructor.publish;

import org.apache.commons.lang3.StringUtils;

/** Private content that {@link LeakSearch} found in a file for learners. Line 0 stands for the whole file. */
record Leak(int line, String what) {

    static Leak at(String text, int index, String what) {
        return new Leak(StringUtils.countMatches(text.substring(0, index), '\n') + 1, what);
    }
}
