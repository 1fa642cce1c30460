package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.instructor.cli.term.HandInModel.Verdict;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.TeachersFolder.Results;
import gossipkit.grading.instructor.cli.term.TeachersFolder.Row;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays terms on a git host, with and without looks, and compares each batch with {@link HandInModel}. The property
 * {@code pushedTerms} sets the number of terms in the long run.
 */
class PushedTermTest {

    @TempDir
    private Path folder;

    static Stream<Arguments> manyTerms() {
        return LongStream.range(0, Long.getLong("pushedTerms", 30))
                .mapToObj(seed ->
                        Arguments.of(seed, Looks.values()[(int) (seed + seed / 3) % 3], (seed + seed / 4) % 2 == 0));
    }

    @ParameterizedTest
    @MethodSource("manyTerms")
    @Tag("weekly")
    void moreTermsFollowTheRules(long seed, Looks looks, boolean handoutIsKnown) throws IOException {
        eachLearnerGetsTheModelsMarkOrTheRuleThatWithholdsIt(seed, looks, handoutIsKnown);
    }

    @ParameterizedTest
    @CsvSource({"0, RANDOM, true", "4, NONE, false"})
    @Tag("ci")
    void eachLearnerGetsTheModelsMarkOrTheRuleThatWithholdsIt(long seed, Looks looks, boolean handoutIsKnown)
            throws IOException {
        PushedTerm term = new PushedTerm(seed, looks, handoutIsKnown);
        TeachersFolder teacher = new TeachersFolder(term, folder);
        for (LocalDateTime now : term.batches) {
            teacher.update(now);
            assertFollowsTheModel(term, teacher.batch("out", now), now);
        }

        LocalDateTime end = term.batches.getLast();
        term.decide(end);
        assertFollowsTheModel(term, teacher.batch("out", end), end);
    }

    private static void assertFollowsTheModel(PushedTerm term, Results results, LocalDateTime now) {
        HandInModel model = new HandInModel(term, now);
        List<String> disagreements = new ArrayList<>();
        for (Student student : term.students) {
            Row row = results.rows().get(student.name);
            List<Verdict> verdicts = model.of(student);
            if (verdicts.stream().noneMatch(verdict -> fits(row, verdict))) {
                disagreements.add("%n%s: expected %s%nbut got %s%n%s"
                        .formatted(student.name, verdicts, row, term.describe(student.team, now)));
            }
        }
        assertThat(disagreements).isEmpty();
        assertThat(Citations.missingIn(results.listings())).isEmpty();
    }

    private static boolean fits(Row row, Verdict verdict) {
        List<Integer> cited = Citations.in(row.remark());
        boolean isExplained = verdict.obstacles().isEmpty()
                ? !verdict.hasBetterBranch() || cited.contains(9)
                : verdict.obstacles().stream().anyMatch(cited::contains);
        return row.result().equals(verdict.result()) && isExplained;
    }
}
