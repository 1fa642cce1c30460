package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.swim.ClassicMistakeChecks;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reference of swim passes the properties of {@link ClassicMistakeChecks}, and each classic mutant fails its own. */
class ClassicMutantsTest {

    private static final long SEED = 1;

    private final Subjects subjects = new Subjects();
    private final CheckCatalogue catalogue = CheckCatalogue.of(Labs.of("swim"));

    @Test
    void theReferencePassesAllFiveProperties() throws Ungradable {
        assertThat(run("solution:swim", check -> check.type() == ClassicMistakeChecks.class))
                .hasSize(5)
                .allMatch(CheckReport::passed);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            no-indirect-probe,   aSilentMemberIsProbedThroughOthers, P4, 0
            no-incarnation-bump, aRefutationOutbidsTheSuspicion,     S1, 0
            no-suspect-state,    nobodyGoesFromAliveStraightToDead,  T1, DEAD
            unbounded-fanout,    aTickStaysWithinTheFanout,          G3, 2
            unbounded-piggyback, aMessageStaysWithinMaxPiggyback,    G1, 2
            """)
    void eachMutantFailsItsOwnPropertyInASmallRun(String mutant, String property, String rule, String found)
            throws Ungradable {
        List<CheckReport> reports = run("mutant:" + mutant, check -> check.type() == ClassicMistakeChecks.class);

        assertThat(reports)
                .filteredOn(report -> !report.passed())
                .singleElement()
                .satisfies(report -> {
                    Failure failure = report.message().orElseThrow().failure();
                    assertThat(report.id()).endsWith(CheckInfo.kebab(property));
                    assertThat(failure.rule()).contains(rule);
                    assertThat(failure.expected()).isPresent();
                    assertThat(failure.found()).isEqualTo(found);
                    assertThat(report.diagram()).isPresent();
                    assertThat(report.hints()).hasSize(3);
                });
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            no-indirect-probe,   indirect_probe
            no-incarnation-bump, refutation
            no-suspect-state,    suspicion_timeout
            unbounded-fanout,    fanout_limit
            unbounded-piggyback, fanout_limit
            """)
    void eachMutantLosesItsTask(String mutant, String task) throws Ungradable {
        assertThat(run(
                        "mutant:" + mutant,
                        check -> check.essential() && check.item().id().equals(task)))
                .anyMatch(report -> !report.passed());
    }

    private List<CheckReport> run(String subject, Predicate<CheckInfo> chosen) throws Ungradable {
        List<CheckInfo> checks = catalogue.base().stream().filter(chosen).toList();
        try (LoadedSubject loaded = subjects.load(subject)) {
            return new Suite(catalogue, SuiteSettings.explaining())
                    .run(loaded, SEED, checks, Progress.NONE).checks().stream()
                            .map(CheckReport::of)
                            .toList();
        }
    }
}
