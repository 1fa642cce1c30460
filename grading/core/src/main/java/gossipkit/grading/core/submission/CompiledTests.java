package gossipkit.grading.core.submission;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Somebody's own tests, with traps in place of what is forbidden or does not compile; nothing of them has run.
 *
 * @param name the last part of their path
 * @param leftOut the files and members that are not among the classes at all
 * @param unrelated the names of the tests that never use the lab's classes, and the places of code that only they use
 * @param classes the class files, by binary name
 */
public record CompiledTests(
        String name, List<UngradedCode> leftOut, List<String> unrelated, SortedMap<String, byte[]> classes) {

    /** Copies the collections. */
    public CompiledTests {
        leftOut = List.copyOf(leftOut);
        unrelated = List.copyOf(unrelated);
        classes = Collections.unmodifiableSortedMap(new TreeMap<>(classes));
    }

    /** These tests with other class files. */
    public CompiledTests with(SortedMap<String, byte[]> changed) {
        return new CompiledTests(name, leftOut, unrelated, changed);
    }
}
