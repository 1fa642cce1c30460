package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SubjectSources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is the same grade, and what is not. */
class KeysTest {

    @Test
    void neitherTheNameNorTheLineEndsMakeADifference() {
        assertThat(hash("alice", Map.of("A.java", "a\r\nb")))
                .isEqualTo(hash("bob", Map.of("A.java", "a\nb")))
                .hasSize(64);
    }

    @Test
    void everyCharacterOfASourceDoesAndWhereItStands() {
        assertThat(java.util.List.of(
                        hash("x", Map.of("A.java", "ab")),
                        hash("x", Map.of("A.java", "a", "B.java", "b")),
                        hash("x", Map.of("A.java", "", "B.java", "ab")),
                        hash("x", Map.of("A.javaa", "b")),
                        hash("x", Map.of("A.java", "a b"))))
                .doesNotHaveDuplicates();
    }

    @Test
    void eachJavaReleaseHasItsOwnKeysAndFingerprint() {
        SubjectSources sources = Swim.sources("x", Map.of("A.java", "a"));
        List<Lab> labs = Stream.of(JavaRelease.values()).map(Swim.LAB::with).toList();

        assertThat(labs).map(Fingerprint::of).doesNotHaveDuplicates();
        assertThat(labs)
                .map(lab -> JobKind.classes(lab).hash(sources))
                .doesNotHaveDuplicates()
                .endsWith(GradeKey.hash(sources));
        assertThat(labs)
                .map(lab -> new JobKind(lab, Optional.of("mutants"), List.of()).hash(sources))
                .doesNotHaveDuplicates();
    }

    @Test
    void theSuiteHasOneHash() {
        assertThat(Fingerprint.ofSuite()).matches("[0-9a-f]{64}").isEqualTo(Fingerprint.ofSuite());
    }

    @Test
    void aKeyIsAFileNameThatTellsAllApart() {
        GradeKey key = new GradeKey("a".repeat(64), "b".repeat(64), Seed.of(7), "none");

        assertThat(key.fileName()).isEqualTo("a".repeat(64) + "-" + "b".repeat(16) + "-7-none.json");
    }

    @Test
    void aKeyHoldsNoSecretButTellsGradesApart() {
        Seed seed = Seed.hidden("tinker tailor soldier");
        GradeKey key = new GradeKey("a", "b".repeat(64), seed, "none");
        assertThat(WireText.of(key) + key + key.fileName())
                .contains(seed.fingerprint().orElseThrow())
                .doesNotContain(Long.toString(seed.value()), Long.toHexString(seed.value()), "tinker");
        assertThat(WireText.read(WireText.of(key), GradeKey.class)).isEqualTo(key);
        assertThat(key).isNotEqualTo(new GradeKey("a", "b".repeat(64), Seed.hidden("tinker tailor sailor"), "none"));
    }

    @Test
    void theSameSecretGivesTheSameSeedOnEveryMachine() {
        Seed seed = Seed.hidden("tinker tailor soldier");
        assertThat(seed.value()).isEqualTo(9_021_018_848_286_278_959L);
        assertThat(seed).hasToString("hidden-e16b3aa0ab429d6a");
    }

    private static String hash(String name, Map<String, String> files) {
        return GradeKey.hash(Swim.sources(name, files));
    }
}
