package gossipkit.grading.endtoend.manual;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.engine.Grader;
import gossipkit.grading.core.engine.SuiteSettings;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.ItemReport;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * No check needs a later task than its own. The proof is the reference as its author would have it after each task:
 * {@code mutants/stages} takes the last task away, then the one before it, and so on.
 */
@Tag("slow")
class StagesTest {

    private static final int TASKS = Swim.LAB.exercise().items().size();

    private final Subjects subjects = new Subjects();
    private final Grader grader = new Grader(CheckCatalogue.of(Swim.LAB), SuiteSettings.explaining());

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9})
    @Tag("exhaustive")
    void whatIsDoneHasFullPointsAndWhatIsNotWrittenBreaksNoRule(int tasksDone) throws IOException, Ungradable {
        GradeReport report = grader.grade(referenceAfter(tasksDone), tasksDone, Optional.empty());

        assertThat(report.items().subList(0, tasksDone))
                .allSatisfy(
                        item -> assertThat(item.failures()).as(item.item().id()).isEmpty());
        assertThat(report.items().subList(tasksDone, TASKS))
                .flatExtracting(ItemReport::failures)
                .filteredOn(check -> check.outcome() == Outcome.FAILED)
                .allSatisfy(check -> assertThat(check.message().orElseThrow().text())
                        .as(check.id())
                        .doesNotContain("UnsupportedOperationException"));
    }

    private LoadedSubject referenceAfter(int tasksDone) throws IOException, Ungradable {
        Map<String, String> files =
                new TreeMap<>(subjects.find("solution").base().files());
        for (int task = TASKS; task > tasksDone; task--) {
            String diff = Files.readString(
                    KitFolder.find().root().resolve("mutants/stages/swim/without-task-" + task + ".diff"));
            for (String file : diff.split("(?m)^(?=\\+\\+\\+ )")) {
                SourceEdit edit = SourceEdit.read(file);
                String name = edit.path().orElseThrow();
                assertThat(files).containsKey(name);
                files.put(name, edit.apply(files.get(name)));
            }
        }
        return subjects.load(subjects.compile(Swim.sources("the reference after task " + tasksDone, files)));
    }
}
