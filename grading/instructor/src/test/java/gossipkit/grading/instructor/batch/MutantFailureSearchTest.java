package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.mutation.FailureRecord;
import gossipkit.grading.mutation.MutantRun;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real mutant, and checks whose outcomes depend on the seed alone. */
@Tag("ci")
class MutantFailureSearchTest {

    private static final String ALWAYS = "leave.always-fails";
    private static final String EVEN = "leave.fails-with-even-seeds";
    private static final String NEVER = "leave.never-fails";
    private static final List<String> RUN = new ArrayList<>();

    private final List<String> notices = new ArrayList<>();
    private Subjects subjects = new Subjects();
    private final List<KnownMutant> mutants = List.of(subjects.mutants().known("syncs-after-leave"));
    private CourseTerms terms = CourseTerms.NONE;
    private CheckCatalogue catalogue = Swim.checks(BySeed.class);

    @TempDir
    private Path folder;

    @Checks("leave")
    static class BySeed {

        @Example
        @Check(rules = "R1")
        void alwaysFails() {
            ran(ALWAYS, false);
        }

        @Example
        @Check(rules = "R1")
        void failsWithEvenSeeds() {
            ran(EVEN, Subject.seed() % 2 == 1);
        }

        @Example
        @Check(rules = "R1")
        void neverFails() {
            ran(NEVER, true);
        }
    }

    @Checks("bootstrap")
    static class Added {

        @Example
        @Check(rules = "R1")
        void isNew() {
            ran("bootstrap.is-new", false);
        }
    }

    @BeforeEach
    void forgetRuns() {
        RUN.clear();
    }

    @Test
    void withoutARecordTheMutantsAreGradedOnceForEachSeed() {
        assertThat(failed(1, ALWAYS)).containsExactly(ALWAYS);
        assertThat(failed(1, ALWAYS)).containsExactly(ALWAYS);
        assertThat(failed(2, ALWAYS)).containsExactly(ALWAYS, EVEN);

        assertThat(RUN).hasSize(2 * catalogue.base().size());
        assertThat(notices).hasSize(2).allMatch(notice -> notice.contains("mutants --record --lab swim"));
    }

    @Test
    void theRecordIsEnoughForItsOwnSeedAndForExactMatches() {
        record();

        assertThat(failed(1, ALWAYS, NEVER)).containsExactly(ALWAYS);
        assertThat(failed(2, ALWAYS)).containsExactly(ALWAYS);
        assertThat(failed(2, NEVER)).containsExactly(ALWAYS);
        assertThat(RUN).isEmpty();
        assertThat(notices).isEmpty();
    }

    @Test
    void withAnotherSeedANearMutantRunsTheChecksInWhichItDiffers() {
        record();

        assertThat(failed(2, ALWAYS, EVEN)).containsExactly(ALWAYS, EVEN);
        assertThat(failed(2, ALWAYS, EVEN)).containsExactly(ALWAYS, EVEN);
        assertThat(failed(2, ALWAYS, NEVER)).containsExactly(ALWAYS);
        assertThat(RUN).containsExactly(EVEN, NEVER);
    }

    @Test
    void aLineIsNotUsedAfterAnEditOfItself() throws IOException {
        record();
        Files.writeString(file(), Files.readString(file()).replace(ALWAYS, NEVER));

        assertThat(failed(1, NEVER)).containsExactly(ALWAYS);
    }

    @Test
    void aLineIsNotUsedAfterAChangeOfTheChecks() {
        record();
        catalogue = Swim.checks(BySeed.class, Added.class);

        assertThat(failed(1, ALWAYS)).containsExactlyInAnyOrder(ALWAYS, "bootstrap.is-new");
    }

    @Test
    void aRecordWithOnlyItsHeaderRenewedIsGradedAgain() throws IOException {
        record();
        String old = Files.readString(file());
        catalogue = Swim.checks(BySeed.class, Added.class);
        record();
        String current = Files.readString(file());
        String id = mutants.get(0).id();
        Files.writeString(file(), current.substring(0, current.indexOf(id)) + old.substring(old.indexOf(id)));

        assertThat(failed(1, ALWAYS)).containsExactlyInAnyOrder(ALWAYS, "bootstrap.is-new");
        assertThat(committed().update(mutants, Progress.NONE)).isOne();
        assertThat(file()).hasContent(current);
    }

    @Test
    void aLineIsNotUsedAfterAChangeOfTheReference() throws IOException {
        record();
        KitFolder copy = new KitFolder(folder.resolve("kit"));
        Path reference = Files.createDirectories(copy.solution(Swim.LAB));
        try (Stream<Path> files = Files.list(subjects.kit().solution(Swim.LAB))) {
            for (Path source : files.toList()) {
                Files.copy(source, reference.resolve(source.getFileName()));
            }
        }
        subjects = new Subjects(copy);
        Path main = reference.resolve("GossipProtocol.java");
        Files.writeString(main, Files.readString(main) + "\n// A comment.\n");
        assertThat(committed().missing(mutants)).isEmpty();

        Files.writeString(reference.resolve("Added.java"), "class Added {}");

        assertThat(committed().missing(mutants)).isEqualTo(mutants);
    }

    @Test
    void anUpdateGradesOnlyWhatIsMissingAndDropsFormerMutants() {
        record();

        assertThat(committed().update(mutants, Progress.NONE)).isZero();
        assertThat(file()).content().contains(ALWAYS);
        committed().update(List.of(), Progress.NONE);
        assertThat(file()).content().doesNotContain(ALWAYS);
    }

    @Test
    void gradesAgainIfWhatWasKeptIsEdited() throws IOException {
        failed(1, ALWAYS);
        Path kept = folder.resolve("kept/mutants-1.txt");
        Files.writeString(kept, Files.readString(kept).replace(ALWAYS, NEVER));

        assertThat(failed(1, ALWAYS)).containsExactly(ALWAYS);
        assertThat(notices).hasSize(2).allMatch(notice -> notice.startsWith("grading 1 of the 1 mutants"));
    }

    @Test
    void theFilesOfEarlierReleasesAreNotUsedAndStayAsTheyAre() throws IOException {
        String record = "# Each mutant, a checksum, and its checks.\nsyncs-after-leave 49a3cc408430 " + NEVER + "\n";
        Path kept = folder.resolve("kept/mutants-0123-1.json");
        Files.writeString(file(), record);
        OutputFolder.writeFile(kept, "{}");

        assertThat(failed(1, NEVER)).containsExactly(ALWAYS);
        assertThat(file()).hasContent(record);
        assertThat(kept).hasContent("{}");
    }

    @Test
    void aDroppedTaskIsLeftOutAndNothingRunsAgain() {
        catalogue = Swim.checks(BySeed.class, Added.class);
        assertThat(failed(1)).containsExactly("bootstrap.is-new", ALWAYS);
        RUN.clear();

        terms = Swim.LAB.without(List.of("bootstrap")).terms();

        assertThat(failed(1)).containsExactly(ALWAYS);
        assertThat(RUN).isEmpty();
    }

    private static void ran(String check, boolean holds) {
        RUN.add(check);
        Demands.demand("R1", holds, "another seed", Subject.seed());
    }

    private void record() {
        committed().update(mutants, Progress.NONE);
        RUN.clear();
    }

    /** What the mutant is found to fail, in a class of one submission that fails those checks. */
    private List<String> failed(long seed, String... ofSubmission) {
        return new MutantFailureSearch(mutants, run(), file(), Seed.of(seed), folder.resolve("kept"))
                .find(List.of(List.of(ofSubmission)), terms, Progress.NONE, notices::add)
                .get(mutants.get(0));
    }

    private FailureRecord committed() {
        return new FailureRecord(file(), run());
    }

    private MutantRun run() {
        return new MutantRun(subjects, new Grader(catalogue, SuiteSettings.outcomesOnly()), 1, 1);
    }

    private Path file() {
        return folder.resolve("swim.txt");
    }
}
