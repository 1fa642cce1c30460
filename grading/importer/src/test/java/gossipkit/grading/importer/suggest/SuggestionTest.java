package gossipkit.grading.importer.suggest;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.remote.sequence.SequenceComparison;
import gossipkit.grading.remote.sequence.SequenceComparison.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each character is a submission's answer: {@code =} is the reference's, and {@code ?} could not be compared. */
class SuggestionTest {
    @ParameterizedTest
    @CsvSource({"11=, true", "12=, true", "11==, false", "1, false", "1??, false"})
    void onlyAMajorityOfSeveralDisablesATest(String answers, boolean disputed) {
        assertThat(answered(answers).whyDisabled())
                .isEqualTo(Optional.of("2 of 3 submissions with full marks fail it.")
                        .filter(any -> disputed));
        assertThat(answered(answers).isDisputed()).isEqualTo(disputed);
    }

    @Test
    void theLargestGroupComesFirstAndAnUncomparedSubmissionNeitherPassesNorFails() {
        Suggestion test = answered("122=?");

        assertThat(test.groups()).hasSize(3).startsWith(new Suggestion.Group("returns 2", List.of("s1", "s2")));
        assertThat(test.failingSubmissions()).containsExactly("s0", "s1", "s2");
        assertThat(test.passingSubmissionCount()).isOne();
    }

    private static Suggestion answered(String answers) {
        SortedMap<String, SequenceComparison> all = new TreeMap<>();
        for (char answer : answers.toCharArray()) {
            Result result = Map.of('=', Result.SAME, '?', Result.UNKNOWN).getOrDefault(answer, Result.DIFFERENT);
            all.put("s" + all.size(), new SequenceComparison(result, 0, "returns " + answer));
        }
        return new Suggestion("", 1, "returns 0", List.of(), new TreeMap<>(), all);
    }
}
