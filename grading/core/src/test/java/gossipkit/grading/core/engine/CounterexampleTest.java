package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Bytes;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.tests.Subject;
import gossipkit.versions.Context;
import gossipkit.versions.Register;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Reporter;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.state.Action;
import net.jqwik.api.state.ActionChain;
import net.jqwik.api.state.Transformer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a report shows of an author's property that fails. All these checks fail on the reference. */
class CounterexampleTest {

    private static final Lab LAB = Labs.of("versions");

    private static GradeReport report;

    /** Properties that the kit calls directly. */
    @Checks("delete")
    public static class Scalars {

        @Property(tries = 20)
        @Check(rules = "V1")
        void byAssertj(@ForAll @AlphaChars String text, @ForAll int unused) {
            assertThat(stored(text)).as("the values").isEmpty();
        }

        @Property(tries = 20)
        @Check(rules = "V1")
        void byJunit(@ForAll @AlphaChars String text) {
            System.out.println("before");
            List<Bytes> values = stored(text);
            System.out.println("after");
            assertEquals(List.of(), values);
        }
    }

    /** Properties that need jqwik's engine. */
    @Checks("delete")
    public static class Generated {

        @Property(tries = 20)
        @Check(rules = "V1")
        void changesItsArgument(@ForAll @Size(min = 2) List<Integer> numbers) {
            numbers.clear();
            assertThat(stored("x")).isEmpty();
        }

        @Property(tries = 20)
        @Check(rules = "V1")
        void reports(Reporter before, @ForAll int number, Reporter after) {
            assertThat(stored("x")).isEmpty();
        }

        @Property(tries = 20)
        @Check(rules = "V1")
        void chain(@ForAll("writes") ActionChain<Register> steps) {
            steps.withInvariant(register -> assertThat(register.read().values()).hasSizeLessThan(2))
                    .run();
        }

        @Provide
        Arbitrary<ActionChain<Register>> writes() {
            Action.Independent<Register> write = () -> Arbitraries.just(Transformer.mutate(
                    "write blindly",
                    register -> register.write(
                            Context.empty(),
                            Bytes.utf8("" + register.read().values().size()))));
            return ActionChain.startWith(() -> Subject.make(Register.class, "a"))
                    .withAction(write);
        }
    }

    /** A check of which learners see only the outcome. */
    @Checks("delete")
    public static class Hidden {

        @Property(tries = 20)
        @Check(rules = "V1")
        void secret(@ForAll int number) {
            assertThat(stored("x")).isEmpty();
        }
    }

    private static List<Bytes> stored(String text) {
        Register register = Subject.make(Register.class, "a");
        register.write(Context.empty(), Bytes.utf8(text));
        return register.read().values();
    }

    @BeforeAll
    static void gradeTheReference() throws Ungradable {
        CheckCatalogue checks = new CheckCatalogue(LAB, List.of(Scalars.class, Generated.class), List.of(Hidden.class));
        try (LoadedSubject subject = new Subjects().load("solution:versions")) {
            report = new Grader(checks, SuiteSettings.explaining()).grade(subject, 1, LAB.item("delete"));
        }
    }

    private static CheckReport check(String name) {
        return report.allChecks()
                .filter(check -> check.id().equals("delete." + name))
                .findFirst()
                .orElseThrow();
    }

    private static Message message(String name) {
        return check(name).message().orElseThrow();
    }

    private static String diagram(String name) {
        return check(name).diagram().orElseThrow().text(200);
    }

    @Test
    void theShrunkArgumentsAreShownByNameAsTheyWereGenerated() {
        assertThat(message("by-assertj").parts()).contains(new Message.Part("given", "text = \"\", unused = 0"));
        assertThat(message("changes-its-argument").counterexample()).hasValue("numbers = [0, 0]");
    }

    @Test
    void whatJqwikInjectsIsNoArgument() {
        assertThat(message("reports").counterexample()).hasValue("number = 0");
    }

    @Test
    void aChainShowsItsSteps() {
        assertThat(message("chain").counterexample()).hasValue("steps = [write blindly; write blindly]");
    }

    @Test
    void aHiddenCheckShowsNoArguments() {
        assertThat(message("secret").counterexample()).isEmpty();
    }

    @Test
    void anEmptyValueIsVisibleInMessagesAndCalls() {
        assertThat(message("by-assertj").found()).startsWith("[\"\"]");
        assertThat(message("by-junit").found()).startsWith("[\"\"]");
        assertThat(diagram("by-junit")).contains("write({}, \"\")");
    }

    @Test
    void whatACheckPrintsIsNotTheLearners() {
        assertThat(diagram("by-junit"))
                .containsSubsequence("the check printed: before", "write(", "the check printed: after");
        assertThat(report.printed()).isEmpty();
    }
}
