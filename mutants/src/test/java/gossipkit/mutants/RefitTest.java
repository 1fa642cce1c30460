package gossipkit.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefitTest {

    private static final String ID = "adds-one-too-many";
    private static final String FILE = "GossipProtocol.java";

    private static Refit refit(String from, String to) {
        TreeMap<String, String> reference = Fixtures.reference();
        assertThat(reference.get(FILE)).contains(from);
        reference.put(FILE, reference.get(FILE).replace(from, to));
        return new Refit(Fixtures.diff(ID), reference);
    }

    @Test
    void onlyTheNumbersChangeWhereThoseAloneAreOld() {
        Refit moved = refit("final class", "/** Counts. */\nfinal class");

        assertThat(moved.misfits()).isEmpty();
        assertThat(moved.text()).isEqualTo(Fixtures.diff(ID).replace("@@ -10,5 +10,5 @@", "@@ -12,5 +12,5 @@"));
    }

    @Test
    void contextThatHasChangedIsTakenFromTheReferenceOfToday() {
        Refit changed = refit("int leave() {", "int leaving() {");

        assertThat(changed.misfits()).isEmpty();
        assertThat(changed.text()).contains(" int leaving() {\n-        counter.add(2);\n+        counter.add(3);\n");
        assertThat(changed.mutated().get(FILE)).contains("int leaving() {\n        counter.add(3);");
    }

    @Test
    void aMutantFitsAnEditedReferenceUnlessItsOwnLinesHaveChanged() {
        MutantDiff diff = MutantDiff.parse(ID, Fixtures.diff(ID));
        TreeMap<String, String> reference = Fixtures.reference();
        reference.compute(FILE, (name, text) -> text.replace("int leave() {", "int leave() {\n        guard();"));

        assertThat(diff.applyToEdited(reference).get(FILE)).contains("guard();\n        counter.add(3);");

        reference.compute(FILE, (name, text) -> text.replace("counter.add(2);", "counter.addTwo();"));
        assertThatExceptionOfType(BrokenMutant.class).isThrownBy(() -> diff.applyToEdited(reference));
    }

    @Test
    void aLineThatTheMutantRemovesMustBeThere() {
        Refit gone = refit("counter.add(2);", "counter.addTwo();");

        assertThat(gone.misfits()).containsExactly("hunk 1 of GossipProtocol.java fits nowhere");
        assertThat(gone.mutated().get(FILE)).contains("counter.addTwo();");
    }

    @Test
    void aPlaceThatIsOneOfTwoIsNone() {
        // Without its name, each of the two methods may be meant.
        Refit doubtful = refit(
                "int leave() {",
                "int leaving() {\n        counter.add(2);\n        return counter.value();\n    }\n\n    int left() {");

        assertThat(doubtful.misfits()).containsExactly("hunk 1 of GossipProtocol.java fits in 2 places");
    }

    @Test
    void hunksThatHaveChangedPlacesAreWrittenInTheirNewOrder() {
        TreeMap<String, String> reference = new TreeMap<>();
        reference.put("A.java", "c\nd\n\na\nb\n");
        Refit swapped = new Refit(
                "id: x\n--- a/A.java\n+++ b/A.java\n@@ -1,2 +1,3 @@\n-a\n+A\n+AA\n b\n@@ -4,2 +5,2 @@\n-c\n+C\n d\n",
                reference);

        assertThat(swapped.text())
                .isEqualTo(
                        "id: x\n--- a/A.java\n+++ b/A.java\n@@ -1,2 +1,2 @@\n-c\n+C\n d\n@@ -4,2 +4,3 @@\n-a\n+A\n+AA\n b\n");
        assertThat(swapped.mutated()).containsEntry("A.java", "C\nd\n\nA\nAA\nb\n");
    }

    /** Commas separate the lines. */
    private static Refit ofHunk(String hunk, String file) {
        return new Refit(
                "--- a/A.java\n+++ b/A.java\n@@\n" + hunk.replace(',', '\n'),
                new TreeMap<>(Map.of("A.java", file.replace(',', '\n'))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            between two changes       | '-a,+A, b, c,-d,+D' | a,b,new,c,d         | A,b,new,c,D
            instead of inner context  | '-a,+A, b,-c,+C'    | a,new,c             | A,new,C
            with a similar place      | ' a, b,-c,+C, d'    | a,b,new,c,d,x,b,c,d | a,b,new,C,d,x,b,c,d
            where context must grow   | ' a, b,-c,+C'       | a,x,b,c,y,x,b,c     | a,x,b,C,y,x,b,c
            in a long block           | ' a, b,-c,+C, d'    | a,b,1,2,3,4,5,6,7,8,c,d | a,b,1,2,3,4,5,6,7,8,C,d
            close to an addition      | ' a, b,+B, c, d'    | a,b,c,new,d         | a,b,B,c,new,d
            """)
    void aNewLineStaysAndTheChangesKeepTheirPlaces(String where, String hunk, String file, String mutated) {
        assertThat(FilePatch.applyAll(
                        ofHunk(hunk, file).checkedText(), new TreeMap<>(Map.of("A.java", file.replace(',', '\n')))))
                .as(where)
                .containsEntry("A.java", mutated.replace(',', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            among removed lines that occur again | ' a,-b,-c, d' | a,b,new,c,d,x,b,c,y
            instead of a line that occurs again  | ' a,-b, c'    | a,new,c,v,w,x,y,z,b,c
            so many that another place is nearer | ' a, b,-c'    | x,b,c,a,1,2,3,4,5,6,b,y,c
            just where lines are added           | ' a,+A, b'    | a,new,b
            """)
    void aNewLineThatLeavesTheMeaningOpenIsAMisfit(String where, String hunk, String file) {
        assertThat(ofHunk(hunk, file).misfits()).as(where).hasSize(1);
    }

    @Test
    void aFileThatIsGoneHasNoPlaces() {
        TreeMap<String, String> reference = Fixtures.reference();
        reference.remove(FILE);

        assertThat(new Refit(Fixtures.diff(ID), reference).misfits())
                .containsExactly("hunk 1 of GossipProtocol.java fits nowhere");
    }
}
