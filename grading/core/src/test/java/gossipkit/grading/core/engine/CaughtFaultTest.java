package gossipkit.grading.core.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.lang.reflect.InvocationHandler;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaughtFaultTest {

    @Test
    void aFaultOfTheMachineIsNoScoreEvenWhereACheckExpectsAnException() throws Ungradable {
        try (LoadedSubject reference =
                new Subjects().load(new Subjects().find("solution").base())) {
            Instances failingAtNull = arguments -> {
                InvocationHandler object = reference.instances().make(arguments);
                return (proxy, method, values) -> {
                    if (values != null && Arrays.asList(values).contains(null)) {
                        throw new GraderFault("the machine is out of memory");
                    }
                    return object.invoke(proxy, method, values);
                };
            };
            LoadedSubject subject = new LoadedSubject("right", reference.lab(), failingAtNull);
            CheckCatalogue catalogue = CheckCatalogue.of(reference.lab());
            List<CheckInfo> checks = catalogue
                    .of(reference.lab().item("ping_ack").orElseThrow())
                    .stream()
                    .filter(check -> check.id().contains("null"))
                    .toList();
            Suite suite = new Suite(catalogue, SuiteSettings.outcomesOnly());

            assertThatThrownBy(() -> suite.run(subject, 1, checks, Progress.NONE))
                    .isInstanceOf(GraderFault.class)
                    .hasMessage("the machine is out of memory");
        }
    }
}
