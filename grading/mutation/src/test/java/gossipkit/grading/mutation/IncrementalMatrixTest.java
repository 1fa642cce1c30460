package gossipkit.grading.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.MutantResult.Status;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.SoloMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After each kind of edit, the score and the matrix equal those of a run without any record or cache. */
@Tag("ci")
class IncrementalMatrixTest {

    private static final String GOSSIP_PROTOCOL = "solution/src/main/java/gossipkit/solution/swim/GossipProtocol.java";
    private static final List<String> RAN = new ArrayList<>();

    @TempDir
    private Path root;

    private Subjects subjects = new Subjects();
    private final List<KnownMutant> mutants = List.of(subjects.mutants().known("unbounded-fanout"));

    @Checks("fanout_limit")
    static class Strong {
        @Example
        @Check(rules = "G3")
        void fewMessages() {
            assertSendsAtMost("strong", 5);
        }
    }

    /** Its check has the id of {@link Strong}'s. */
    @Checks("fanout_limit")
    static class Weakened {
        @Example
        @Check(rules = "G3")
        void fewMessages() {
            assertSendsAtMost("weakened", 500);
        }
    }

    @Checks("fanout_limit")
    static class Costly {
        @Property(tries = 50)
        @Check(rules = "G3")
        void anyLimitHolds(@ForAll @IntRange(min = 5, max = 6) int limit) {
            assertSendsAtMost("costly", limit);
        }
    }

    @Checks("leave")
    static class Added {
        @Example
        @Check(rules = "L1")
        void aFurtherCheck() {
            assertSendsAtMost("added", 500);
        }
    }

    private static void assertSendsAtMost(String check, int limit) {
        RAN.add(check);
        assertThat(SoloMember.start().among(Peer.numbers(2, 20)).tick().sends()).hasSizeLessThanOrEqualTo(limit);
    }

    @BeforeEach
    void recordTwoKillers() {
        new FailureRecord(new KitFolder(root).failures(Swim.LAB), run(Strong.class, Costly.class))
                .update(mutants, Progress.NONE);
        RAN.clear();
    }

    @Test
    void theScoreNeedsOnlyTheCheapestEarlierKiller() {
        IncrementalMatrix matrix = matrix(run(Strong.class, Costly.class, Added.class));

        assertThat(matrix.decide(() -> {}, Progress.NONE))
                .extracting(MutantResult::status)
                .containsExactly(Status.KILLED);
        assertThat(RAN).containsExactly("strong");
        assertThat(matrix.isComplete()).isFalse();
    }

    @Test
    void anotherCheckTakesOverFromAWeakenedKiller() {
        assertAsFromNothing(Status.KILLED, run(Weakened.class, Costly.class, Added.class));
    }

    @Test
    void aMutantSurvivesOnceItsKillersAreWeakenedOrDeleted() {
        assertAsFromNothing(Status.SURVIVED, run(Weakened.class));
        assertAsFromNothing(Status.SURVIVED, run(Added.class));
        assertAsFromNothing(Status.KILLED, run(Added.class, Strong.class));
    }

    @Test
    void aMutantSurvivesOnceTheReferenceHidesItsBug() throws IOException {
        KitCopy copy = new KitCopy(root);
        String tick = "public List<GossipAction> tick() {";
        String limited = tick + " return unlimited().stream().limit(3).toList(); } List<GossipAction> unlimited() {";
        copy.write(
                GOSSIP_PROTOCOL,
                Files.readString(root.resolve(GOSSIP_PROTOCOL)).replace(tick, limited),
                KitCopy.EDITED);
        subjects = new Subjects(copy.kit());

        assertAsFromNothing(Status.SURVIVED, run(Strong.class, Costly.class));
    }

    private void assertAsFromNothing(Status expected, MutantRun run) {
        List<MutantResult> fromNothing = run.results(mutants, Progress.NONE);
        IncrementalMatrix matrix = matrix(run);

        assertThat(fromNothing).extracting(MutantResult::status).containsExactly(expected);
        assertThat(matrix.decide(() -> {}, Progress.NONE))
                .extracting(MutantResult::status)
                .containsExactly(expected);
        assertThat(matrix.complete(Progress.NONE)).isEqualTo(fromNothing);
    }

    private IncrementalMatrix matrix(MutantRun run) {
        return new IncrementalMatrix(new KitFolder(root), run, mutants);
    }

    private MutantRun run(Class<?>... checks) {
        return new MutantRun(subjects, new Grader(Swim.checks(checks), SuiteSettings.explaining()), 1, 1);
    }
}
