package gossipkit.grading.endtoend.labs;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.compiler.Ungated;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.purity.Gate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * None of the kit's own implementations uses anything that is forbidden. The flagship's mutants pass the gate where
 * they are graded, in {@code VerificationTest}.
 */
class GateTest {

    private static final KitFolder KIT = KitFolder.find();

    private final Subjects subjects = new Subjects(KIT);

    static Stream<String> implementations() {
        List<String> rightOnes = List.of(
                "solution",
                "exercise",
                KIT.variants(Swim.LAB).resolve("all-timers").toString(),
                KIT.variants(Swim.LAB).resolve("generous").toString(),
                KIT.variants(Swim.LAB).resolve("one-class").toString());
        return Stream.concat(
                rightOnes.stream(),
                new KnownMutants(KIT)
                        .list().stream()
                                .filter(mutant -> !mutant.lab().equals(Swim.LAB))
                                .map(KnownMutant::id)
                                .map(id -> "mutant:" + id));
    }

    @ParameterizedTest
    @MethodSource("implementations")
    @Tag("weekly")
    void nothingInItIsForbidden(String implementation) throws Ungradable {
        CompiledSubject compiled = Ungated.compile(subjects.find(implementation));

        assertThat(new Gate(compiled.lab().vocabulary(), List.of(), Error.class).violations(compiled.classes()))
                .isEmpty();
    }
}
