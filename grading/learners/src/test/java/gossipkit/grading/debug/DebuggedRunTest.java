package gossipkit.grading.debug;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subjects;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DebuggedRunTest {

    @ParameterizedTest
    @CsvSource({
        "versions, answer.a-client-goes-on-at-another-replica, 2, state",
        "versions, answer.a-client-goes-on-at-another-replica, 4, write",
        "repair, descent.every-sync-begins-with-the-root, 1, sync"
    })
    void itStopsInTheCallThatTheDiagramNumbers(String lab, String check, int number, String method) throws Exception {
        Subjects subjects = new Subjects();
        DebuggedRun run = new DebuggedRun(
                subjects::load, subjects.compile(subjects.find("solution:" + lab)), CheckCatalogue.of(Labs.of(lab)));

        assertThat(run.stopIn(new Token(check, 1, SampleJson.write(List.of())), number))
                .map(StackTraceElement::getMethodName)
                .contains(method);
    }
}
