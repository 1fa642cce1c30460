package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.output.EarlierOutput;
import gossipkit.grading.core.output.RecordedFolder;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tests that {@link TestSuggester} proposes for an imported lab, and what its search could not cover.
 *
 * @param tests the suggested tests, the most useful first
 * @param files their sources, by their paths
 * @param tasks the task of each file, by its path
 * @param smallest the smallest test found for each killed mutant, suggested or not, by the mutant's index
 * @param simpler the tests that are not needed, but show more simply how a submission differs
 * @param untested why nothing was generated for a method, by its signature
 * @param unexpected what methods of the reference throw, but no test of the lab expects
 * @param incomplete why a submission was not compared on all inputs, by its name
 * @param inputs how many sequences the reference has answered
 * @param dropped how many tests are left out because they did not compile or pass on the reference
 */
public record SuggestionResult(
        List<Suggestion> tests,
        SortedMap<String, String> files,
        SortedMap<String, String> tasks,
        SortedMap<Integer, Suggestion> smallest,
        List<Suggestion> simpler,
        SortedMap<String, String> untested,
        SortedSet<String> unexpected,
        SortedMap<String, String> incomplete,
        int inputs,
        int dropped) {

    /** How many submissions fail any enabled test. A test is disabled if most submissions with full marks fail it. */
    public long failingSubmissionCount() {
        return countOfEnabled(Suggestion::failingSubmissions);
    }

    /** How many mutants the enabled tests kill. */
    public int killed() {
        return countOfEnabled(test -> test.mutants().keySet());
    }

    private int countOfEnabled(Function<Suggestion, Collection<?>> failing) {
        return (int) tests.stream()
                .filter(test -> !test.isDisputed())
                .flatMap(test -> failing.apply(test).stream())
                .distinct()
                .count();
    }

    /** Writes the files into a folder, and deletes those of an earlier search. */
    public void write(RecordedFolder folder) {
        folder.write(files);
        testsIn(folder.path()).filter(path -> !files.containsKey(path)).forEach(folder::delete);
    }

    /** Refuses a folder in which {@link #write} would replace or delete a test that the kit has not generated. */
    public static void requireOwnFiles(RecordedFolder folder) {
        EarlierOutput.claim(
                folder, testsIn(folder.path()).toList(), file -> TextFile.begins(file, ".*/\\*\\* Generated tests\\."));
    }

    private static Stream<String> testsIn(Path folder) {
        return CourseFolder.files(folder).stream()
                .map(file -> PathOrder.nameIn(folder, file))
                .filter(TestFile.NAME.asMatchPredicate());
    }
}
