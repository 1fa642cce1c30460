package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.swim.AutoTuneChecks;
import gossipkit.tests.swim.PingAckChecks;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checks of the bonus meet the subject's advanced members, wherever these run. */
@Tag("ci")
class BonusSuiteTest {

    private static final Subjects HERE = new Subjects();
    private static final IsolatedSubjects THERE = IsolatedSubjects.start();

    private static final CheckCatalogue MIXED = Swim.checks(PingAckChecks.class, AutoTuneChecks.class);

    @AfterAll
    static void close() {
        THERE.close();
    }

    private static Map<String, CheckResult> run(CheckCatalogue checks, LoadedSubject subject) {
        try (subject) {
            return new Suite(checks, SuiteSettings.outcomesOnly())
                    .run(subject, 1, checks.checks(), Progress.NONE).checks().stream()
                            .collect(Collectors.toMap(result -> result.check().id(), Function.identity()));
        }
    }

    private static List<CheckResult> notPassed(Map<String, CheckResult> results, boolean bonus) {
        return results.values().stream()
                .filter(result -> result.check().item().bonus() == bonus)
                .filter(result -> result.outcome() != Outcome.PASSED)
                .toList();
    }

    /** The reference, but one line of its bonus reads otherwise. */
    private static LoadedSubject referenceBut(String instead, String of) throws Ungradable {
        SubjectSources sources = HERE.find("solution");
        TreeMap<String, String> files = new TreeMap<>(sources.files());
        String text = files.get(Swim.BONUS_FILE);
        assertThat(text).contains(of);
        files.put(Swim.BONUS_FILE, text.replace(of, of + " " + instead));
        return THERE.load(Swim.sources("almost", files));
    }

    @ParameterizedTest
    @Tag("weekly")
    @CsvSource(
            delimiter = '|',
            value = {
                "public void autoTune() {       | while (clusterSize() >= 0) { }                     | TIMED_OUT",
                "public GossipConfig config() { | if (true) { return null; }                        | CRASHED",
                "public GossipConfig config() { | if (true) { return GossipConfig.defaults()"
                        + ".withProbeInterval(java.time.Duration.ofSeconds(Long.MAX_VALUE)); }              | FAILED",
            })
    void aHostileBonusFailsAndTheBasePasses(String method, String first, Outcome outcome) throws Ungradable {
        Map<String, CheckResult> results = run(MIXED, referenceBut(first, method));

        assertThat(notPassed(results, false)).isEmpty();
        assertThat(notPassed(results, true)).extracting(CheckResult::outcome).contains(outcome);
    }
}
