package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Outcome;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** What a check gains by saying that it is built in. The checks here are never run. */
class BuiltInChecksTest {

    private static final Lab LAB = Labs.of("versions");

    @Checks(value = "delete", builtIn = true)
    public static class OfTheKit {

        @Property
        @Check(rules = "V1", direct = true)
        void marked(@ForAll("own") int number) {}

        @Property
        @Check(rules = "V1")
        void unmarked(@ForAll("own") int number) {}
    }

    @Checks("delete")
    public static class OfATeacher {

        @Property
        @Check(rules = "V1", direct = true)
        void copied(@ForAll("own") int number) {}

        @Property
        @Check(rules = "V1")
        void simple(@ForAll int number) {}
    }

    @Test
    void eachBuiltInCheckIsCalledDirectlySoThatItsTokenHasItsArguments() {
        List<CheckInfo> builtIn = Labs.all().stream()
                .flatMap(Lab::withEachSetOfChecks)
                .map(CheckCatalogue::of)
                .flatMap(catalogue -> Stream.concat(catalogue.checks().stream(), catalogue.guarantees().stream()))
                .filter(CheckInfo::isBuiltIn)
                .toList();

        assertThat(builtIn).isNotEmpty().noneMatch(CheckInfo::isPlain);
    }

    @Test
    void aPropertyWithItsOwnGeneratorNeedsJqwikUnlessItIsBuiltInAndMarked() {
        assertThat(check("marked").isPlain()).isFalse();
        assertThat(check("unmarked").isPlain()).isTrue();
        assertThat(check("copied").isPlain()).isTrue();
    }

    @Test
    void anExceptionIsTheKitsFaultInABuiltInCheckButAFailureInATeachers() {
        NoSuchElementException thrown = new NoSuchElementException();

        assertThat(TestFailure.ofTry(thrown, check("marked"), /* subjectWasCalled= */ true)
                        .fault())
                .hasValue(thrown);
        assertThat(TestFailure.ofTry(thrown, check("simple"), /* subjectWasCalled= */ true)
                        .outcome())
                .isEqualTo(Outcome.FAILED);
    }

    private static CheckInfo check(String name) {
        return new CheckCatalogue(LAB, List.of(OfTheKit.class, OfATeacher.class), List.of())
                .check("delete." + name)
                .orElseThrow();
    }
}
