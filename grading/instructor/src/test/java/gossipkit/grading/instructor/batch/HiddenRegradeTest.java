package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.HiddenRegrade;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Demands;
import gossipkit.tests.SharedRuns;
import gossipkit.tests.Subject;
import gossipkit.tests.swim.history.Histories;
import gossipkit.tests.swim.history.Move;
import gossipkit.versions.Context;
import gossipkit.versions.Register;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracle is a whole grade with the new checks. */
@Tag("ci")
class HiddenRegradeTest {

    private static final Lab LAB = Labs.of("versions");
    private static final long SEED = 7;
    private static final String MERGE = "public void merge(RegisterState other) {";
    private static final String IF_RARE = "if (replica.equals(\"rare\")) ";

    /** On a slow machine, a single run with all their steps reaches the limit on a run's CPU time. */
    private static final int LONG_RUNS = 10;

    private final Subjects subjects = new Subjects();

    @Checks("merge")
    static class Generated {
        @Property(tries = 10)
        @Check(rules = "V1")
        void keepsAValue(@ForAll @IntRange(min = 1, max = 90) int merges) {
            mergeWithItself(merges);
        }
    }

    @Checks("merge")
    static class Essential {
        @Example
        @Check(rules = "V1", essential = true)
        void keepsAValueOnce() {
            mergeWithItself(1);
        }
    }

    /** Plays the histories that the visible checks of {@code swim} share. */
    @Checks("indirect_probe")
    static class SharedHistories {
        @Property(tries = 60)
        @Check(rules = "P4")
        void inMoreHistories(@ForAll(supplier = Histories.class) List<Move> history) {
            Histories.demandRulesOf(5, history);
        }
    }

    @Checks("merge")
    static class VisibleLongRuns {
        @Property(tries = LONG_RUNS, generation = GenerationMode.EXHAUSTIVE)
        @Check(rules = "V1")
        void keepsAValueInLongRuns(@ForAll @IntRange(min = 1, max = LONG_RUNS) int run) {
            judgeLongRun("visible", run);
        }
    }

    @Checks("merge")
    static class HiddenLongRuns {
        @Property(tries = LONG_RUNS, generation = GenerationMode.EXHAUSTIVE)
        @Check(rules = "V1")
        void keepsAValueInTheSameRuns(@ForAll @IntRange(min = 1, max = LONG_RUNS) int run) {
            judgeLongRun("hidden", run);
        }
    }

    private static void judgeLongRun(String part, int run) {
        SharedRuns.judge(part, "long run " + run, () -> {
            mergeWithItself(10);
            return Set.of();
        });
    }

    private static void mergeWithItself(int times) {
        Register register = Subject.make(Register.class, "rare");
        register.write(Context.empty(), Bytes.utf8("kept"));
        for (int count = 0; count < times; count++) {
            register.merge(register.state());
        }
        Demands.demandEqual(
                "V1", "the values", List.of(Bytes.utf8("kept")), register.read().values());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                IF_RARE + "living.clear();",
                IF_RARE + "throw new IllegalStateException();",
                "class Count { static int merges; } if (++Count.merges == 3) living.clear();"
            })
    @Tag("weekly")
    void addingOrRemovingACheckGivesTheWholeGrade(String inMerge) throws Ungradable {
        SubjectSources sources = with(inMerge);
        Whole without = whole(sources);
        Whole added = whole(sources, Generated.class);

        assertThat(update(sources, without, added)).contains(text(added.report()));
        assertThat(update(sources, added, without)).contains(text(without.report()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"while (known != null) {}", "System.out.println(replica);", "merge(other);", "System.nanoTime();"
            })
    void nothingIsReusedIfAHiddenCheckMayAffectOthers(String inMerge) throws Ungradable {
        SubjectSources sources = with(IF_RARE + inMerge);
        Whole without = whole(sources);
        Whole added = whole(sources, Generated.class);

        assertThat(update(sources, without, without)).isPresent();
        assertThat(update(sources, without, added)).isEmpty();
        assertThat(update(sources, added, without)).isEmpty();
    }

    @Test
    void nothingIsReusedNearALimitOrWithAnEssentialHiddenCheck() throws Ungradable {
        SubjectSources sources = with("");
        Whole without = whole(sources);

        assertThat(update(sources, new Whole(without.grader(), without.report(), 0.9), without))
                .isEmpty();
        assertThat(update(sources, without, whole(sources, Essential.class))).isEmpty();
    }

    @Test
    @Tag("weekly")
    void aRunThatHiddenChecksPlayAgainCostsASlowSubmissionNoPoints() throws Ungradable {
        List<Class<?>> visible = new ArrayList<>(CheckCatalogue.shownClasses(LAB));
        visible.add(VisibleLongRuns.class);
        CheckCatalogue catalogue = new CheckCatalogue(LAB, visible, List.of(HiddenLongRuns.class));

        // Together, the long runs take 60 % of a grade's steps.
        Whole slow = whole(with(IF_RARE + "for (int step = 0; step < 6_000_000; step++) {}"), catalogue);

        assertThat(slow.share()).isGreaterThan(1);
        assertThat(slow.report().allChecks().map(CheckReport::outcome)).containsOnly(Outcome.PASSED);
    }

    @ParameterizedTest
    @CsvSource({"versions, 4", "swim, 66"})
    @Tag("weekly")
    void everyUpdateOfAMutantIsItsWholeGrade(String lab, int stride) throws Ungradable {
        List<KnownMutant> mutants =
                KnownMutants.of(Labs.of(lab), subjects.mutants().list());
        int updated = 0;
        for (int index = 0; index < mutants.size(); index += stride) {
            SubjectSources sources = subjects.mutant(mutants.get(index)).sources();
            Whole added = whole(sources, lab.equals("swim") ? SharedHistories.class : Generated.class);
            Optional<String> update = update(sources, whole(sources), added);
            if (update.isPresent()) {
                assertThat(update).as(sources.name()).contains(text(added.report()));
                updated++;
            }
        }

        assertThat(updated).isGreaterThan(mutants.size() / stride / 2);
    }

    private record Whole(Grader grader, GradeReport report, double share) {}

    private Whole whole(SubjectSources sources, Class<?>... hidden) throws Ungradable {
        Lab lab = sources.lab();
        return whole(sources, new CheckCatalogue(lab, CheckCatalogue.shownClasses(lab), List.of(hidden)));
    }

    private Whole whole(SubjectSources sources, CheckCatalogue catalogue) throws Ungradable {
        Grader grader = new Grader(catalogue, SuiteSettings.explaining());
        try (LoadedSubject subject = subjects.load(sources)) {
            return new Whole(
                    grader,
                    grader.grade(subject, SEED, Optional.empty()),
                    subject.budget().shareUsed());
        }
    }

    private Optional<String> update(SubjectSources sources, Whole from, Whole to) throws Ungradable {
        return new HiddenRegrade(to.grader(), from.report(), from.share())
                .update(subjects, sources, SEED)
                .map(HiddenRegradeTest::text);
    }

    private static String text(GradeReport report) {
        return WireText.of(report);
    }

    private SubjectSources with(String inMerge) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(LAB).sources().files());
        assertThat(files.get("VersionedRegister.java")).contains(MERGE);
        files.replaceAll((name, text) -> text.replace(MERGE, MERGE + inMerge));
        return new SubjectSources("ada", LAB, files);
    }
}
