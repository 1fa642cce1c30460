package gossipkit.grading.endtoend.subjects;

import static org.assertj.core.api.Assertions.assertThatCode;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.mutants.FilePatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A diff can fit an edited reference and yet not compile: a new statement may follow the diff's {@code throw}. */
@Tag("weekly")
class EditedReferenceTest {

    private final Subjects subjects = new Subjects();

    @ParameterizedTest
    @MethodSource("gossipkit.grading.core.fixtures.Checkout#chosenLabs")
    void eachStageCompiles(Lab lab) throws IOException, Ungradable {
        for (int done = 1; done < lab.exercise().items().size(); done++) {
            assertCompiles(EditedReference.afterTask(lab, done));
        }
    }

    /** One small lab, unless {@code -Dlab} names the lab whose reference has changed. */
    static Stream<Lab> labs() {
        return Checkout.chosenLabsOr("versions");
    }

    @ParameterizedTest
    @MethodSource("labs")
    void eachDiffOfTheKitsTestsCompiles(Lab lab) throws IOException, Ungradable {
        SubjectSources reference = subjects.reference(lab).sources();
        for (String folder : List.of("grading/src/test/resources/", "grading/catalogue/src/test/resources/")) {
            for (Map.Entry<String, Path> file :
                    CodeSources.filesIn(Checkout.path(folder)).entrySet()) {
                if (file.getKey().matches("[^/]+/" + lab + "/[^/]+\\.diff")) {
                    String diff = Files.readString(file.getValue());
                    assertCompiles(new SubjectSources(
                            folder + file.getKey(), lab, FilePatch.applyAll(diff, reference.files())));
                }
            }
        }
    }

    private void assertCompiles(SubjectSources sources) {
        assertThatCode(() -> subjects.compile(sources)).as(sources.name()).doesNotThrowAnyException();
    }
}
