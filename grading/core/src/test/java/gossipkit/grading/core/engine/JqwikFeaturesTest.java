package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.jqwik.ContractSpecimens;
import gossipkit.grading.core.engine.jqwik.StateSpecimens;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The package {@code jqwik} has a property for each feature of jqwik's user guide. Plain jqwik is their oracle. */
@Tag("ci")
class JqwikFeaturesTest {

    private static final long SEED = 1;
    private static final Lab LAB = Labs.of("versions");
    private static final List<Class<?>> SPECIMENS = ReflectionSupport.findAllClassesInPackage(
            "gossipkit.grading.core.engine.jqwik", type -> type.isAnnotationPresent(Checks.class), name -> true);

    private final CheckCatalogue catalogue = new CheckCatalogue(LAB, SPECIMENS, List.of());
    private final Subjects subjects = new Subjects();

    /** The reference with one more statement at the start of {@code write}. */
    enum Code {
        CORRECT(""),
        NEVER_REPLACES("seen = new VersionedRegister(replica).read().context();"),
        DROPS_SOME_VALUES("if (value.toString().hashCode() % 7 == 0) { return seen; }"),
        THROWS("if (!living.isEmpty()) { throw new IllegalStateException(); }");

        private final String statement;

        Code(String statement) {
            this.statement = statement;
        }

        SubjectSources sources() throws Ungradable {
            String head = "write(Context seen, Bytes value) {";
            SortedMap<String, String> files =
                    new TreeMap<>(new Subjects().reference(LAB).sources().files());
            files.replaceAll((name, text) -> text.replace(head, head + statement));
            return new SubjectSources(name(), LAB, files);
        }
    }

    @AfterEach
    void unbind() {
        Subject.bind(null, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"CORRECT", "NEVER_REPLACES"})
    void theKitAgreesWithPlainJqwikAndEachFailureReplays(Code code) throws Exception {
        assertAgreesAndReplays(code);
    }

    @ParameterizedTest
    @EnumSource(names = {"DROPS_SOME_VALUES", "THROWS"})
    @Tag("weekly")
    void theKitAgreesOnRareBugsAndExceptionsToo(Code code) throws Exception {
        assertAgreesAndReplays(code);
    }

    private void assertAgreesAndReplays(Code code) throws Exception {
        List<String> expected = passedUnderPlainJqwik(code);
        List<String> found = new ArrayList<>();
        Replay replay = new Replay(catalogue, new KillSwitch(KillSwitch.limit()));

        try (LoadedSubject subject = subjects.load(code.sources())) {
            Suite suite = new Suite(catalogue, SuiteSettings.explaining());
            for (CheckResult result :
                    suite.run(subject, SEED, catalogue.checks(), Progress.NONE).checks()) {
                if (result.outcome() != Outcome.NOT_RUN) {
                    found.add(outcome(result.check().method(), result.passed()));
                }
                if (result.outcome() != Outcome.NOT_RUN && !result.passed()) {
                    CheckResult again = replay.run(
                            subject, Token.parse(result.token().orElseThrow().toString()));
                    assertThat(again.failure().map(Failure::found))
                            .as(result.check().id())
                            .isEqualTo(result.failure().map(Failure::found));
                    assertThat(CheckReport.of(result).diagram())
                            .as(result.check().id())
                            .isPresent();
                }
            }
        }

        assertThat(found).hasSizeGreaterThan(150).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(found.stream().anyMatch(line -> line.endsWith(" fails"))).isEqualTo(code != Code.CORRECT);
    }

    @Test
    void eachUseOfAContractHasAnIdOfItsOwnAndASingleUseKeepsItsId() {
        assertThat(catalogue.checks())
                .map(CheckInfo::id)
                .contains(
                        "overwrite.contract-in-contract-specimens",
                        "overwrite.outer-deeper-contract",
                        "overwrite.inherited-inherited-group-in-layout-specimens-with-one",
                        "overwrite.of-abstract-class-in-layout-specimens-with-two");
        assertThat(new CheckCatalogue(LAB, List.of(ContractSpecimens.class), List.of()).checks())
                .map(CheckInfo::id)
                .containsExactly("overwrite.contract");
    }

    @Test
    @Tag("weekly")
    void aGradeIsTheSameLocallyAndInTheSandboxAndAssertionsBlameTheirRule() throws Ungradable {
        SubjectSources wrong = Code.NEVER_REPLACES.sources();
        try (IsolatedSubjects sandbox = IsolatedSubjects.start()) {
            List<CheckReport> local = failures(subjects.load(wrong));

            assertThat(failures(sandbox.loadUnguarded(wrong)))
                    .map(WireText::of)
                    .containsExactlyElementsOf(local.stream().map(WireText::of).toList());
            assertThat(local)
                    .map(check -> check.message().orElseThrow().found())
                    .noneMatch(text -> text.contains("following actions"));
            assertThat(local)
                    .filteredOn(check -> check.outcome() == Outcome.FAILED)
                    .filteredOn(check ->
                            check.message().orElseThrow().failure().rule().isEmpty())
                    .map(CheckReport::id)
                    .containsOnly(
                            "overwrite.no-such-element",
                            "overwrite.index-out-of-bounds",
                            "overwrite.checked-exception");
        }
    }

    private List<CheckReport> failures(LoadedSubject subject) {
        try (subject) {
            return new Grader(catalogue, SuiteSettings.explaining())
                    .grade(subject, SEED, LAB.item("overwrite"))
                    .failures();
        }
    }

    private static String outcome(Method check, boolean passed) {
        return check.getDeclaringClass().getName() + "." + check.getName() + (passed ? " passes" : " fails");
    }

    /** The outcome of each property that is not skipped. A contract has one for each use. */
    private List<String> passedUnderPlainJqwik(Code code) throws Exception {
        Map<String, byte[]> classes =
                subjects.compileWithoutGate(code.sources()).classes();
        ClassLoader loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) {
                return defineClass(name, classes.get(name), 0, classes.get(name).length);
            }
        };
        Class<?> register = loader.loadClass("gossipkit.solution.versions.VersionedRegister");
        Subject.bind((type, arguments) -> ReflectionSupport.newInstance(register, arguments), SEED);
        StateSpecimens.forgetCalls();
        List<String> passed = new ArrayList<>();
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.getSource().orElse(null) instanceof MethodSource method) {
                    passed.add(outcome(
                            method.getJavaMethod(), result.getStatus() == TestExecutionResult.Status.SUCCESSFUL));
                }
            }
        };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(SPECIMENS.stream()
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .configurationParameters(
                                        Map.of("jqwik.database", "", "jqwik.reporting.usejunitplatform", "true"))
                                .build(),
                        listener);
        return passed;
    }
}
