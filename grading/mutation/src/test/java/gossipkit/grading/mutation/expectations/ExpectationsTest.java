package gossipkit.grading.mutation.expectations;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.expectations.Expectations.Result;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The weekly tests apply {@link Expectations} to all mutants. This is a quick sample, which shows that it can fail. */
class ExpectationsTest {

    private static final String DEATH = "merge(suspicion.as(MemberState.DEAD), out);";

    private final Lab lab = Labs.of("swim");
    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            merge(suspicion.as(MemberState.DEAD), out); others.forget(suspicion.id()); | M6
            merge(suspicion.as(MemberState.LEFT), out);                                | T3
            """)
    void aWrongEndOfASuspicionExpectsTheDeath(String instead, String rule) throws Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(subjects.reference(lab).sources().base().files());
        files.put("Membership.java", files.get("Membership.java").replace(DEATH, instead));
        LoadedSubject mutant = subjects.load(new SubjectSources("mutant", lab, files));
        CheckCatalogue checks = CheckCatalogue.of(lab);

        CheckResult result = new Suite(checks, SuiteSettings.explaining())
                .run(
                        mutant,
                        1,
                        List.of(checks.check("dead_transition.death-comes-when-the-timer-fires")
                                .orElseThrow()),
                        Progress.NONE)
                .checks()
                .get(0);

        Failure failure = result.failure().orElseThrow();
        String expected = failure.expected().orElseThrow();
        Token run = result.token().orElseThrow();
        Expectations expectations = new Expectations(lab, subjects);
        assertThat(failure.rule()).contains(rule);
        assertThat(expectations.judge(expected, run, mutant)).as(expected).isEqualTo(Result.CONFIRMED);
        assertThat(expectations.judge(expected.replace("DEAD@", "SUSPECT@"), run, mutant))
                .isEqualTo(Result.UNTRUE);
    }
}
