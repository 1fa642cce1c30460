package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class UnmutatedMethodTest {

    @Test
    void eachMethodWithLogicButNoMutantIsListedWithItsReason() throws Ungradable {
        List<String> listed = unmutatedIn("""
                class Extra {
                    @interface Generated {}
                    static final int[] SQUARES = squares();
                    private static int[] squares() { int[] all = new int[4]; for (int i = 0; i < 4; i++) all[i] = i * i; return all; }
                    @Generated int twice(int x) { return 2 * x; }
                    int floor;
                    void raise(int x) { floor = Math.max(floor, x); }
                }""");

        assertThat(listed)
                .satisfiesExactly(
                        table -> assertThat(table).contains("Extra.squares, line 4", "static initializers"),
                        marked -> assertThat(marked).contains("Extra.twice", "FANN"),
                        call -> assertThat(call).contains("Extra.raise", "none of PIT's mutators applies"));
    }

    @Test
    void generatedCodeAndPlainAssignmentsAreNotListed() throws Ungradable {
        assertThat(unmutatedIn("""
                class Extra {
                    enum Colour { RED, BLUE }
                    record Pair(int left, Colour right) {}
                    final java.util.List<Integer> all = java.util.List.of(1);
                    int size;
                    void set(int x) { size = x; }
                    int of(Colour colour) { assert size > 0; return switch (colour) { case RED -> 1; case BLUE -> size; }; }
                }""")).isEmpty();
    }

    private static List<String> unmutatedIn(String extra) throws Ungradable {
        Subjects subjects = new Subjects();
        SubjectSources reference = subjects.find("solution:versions");
        SortedMap<String, String> files = new TreeMap<>(reference.files());
        files.put("Extra.java", "package gossipkit.solution.versions; " + extra);
        return new PitRun(subjects, new SubjectSources("it", reference.lab(), files))
                .unmutated().stream()
                        .map(UnmutatedMethod::toString)
                        .filter(line -> line.contains("Extra"))
                        .toList();
    }
}
