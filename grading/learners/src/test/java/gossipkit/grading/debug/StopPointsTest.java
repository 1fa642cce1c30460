package gossipkit.grading.debug;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.SubmissionLoader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("ci")
class StopPointsTest {

    static List<Lab> labs() {
        return Labs.all();
    }

    @ParameterizedTest
    @MethodSource("labs")
    void theJvmAcceptsEachChangedClassOfTheReference(Lab lab) throws Exception {
        Subjects subjects = new Subjects();
        CompiledSubject plain = subjects.compileTogether(subjects.reference(lab).sources());
        CompiledSubject changed = StopPoints.in(plain);
        String main = plain.className(lab.exercise());
        SubmissionLoader loader =
                new SubmissionLoader(changed.classes(), lab.exercise().type());

        assertThat(changed.classes().get(main)).isNotEqualTo(plain.classes().get(main));
        for (String name : changed.classes().keySet()) {
            // Listing the methods links the class, and so verifies it.
            assertThat(Class.forName(name, false, loader).getMethods()).isNotNull();
        }
    }
}
