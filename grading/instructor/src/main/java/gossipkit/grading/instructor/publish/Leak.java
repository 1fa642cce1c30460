package gossipkit.grading.instructor.publish;

import org.apache.commons.lang3.StringUtils;

/**
 * Private content, such as a solution, that {@link LeakSearch} found in a file meant for learners.
 *
 * @param line 0 if it is the whole file
 */
record Leak(int line, String what) {

    static Leak at(String text, int index, String what) {
        return new Leak(StringUtils.countMatches(text.substring(0, index), '\n') + 1, what);
    }
}
