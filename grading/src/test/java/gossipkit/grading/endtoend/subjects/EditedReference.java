package gossipkit.grading.endtoend.subjects;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.mutants.FilePatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A lab's reference, without its bonus, after some diffs. */
public final class EditedReference {

    /** The last task that a pass needs, as each lab's instructions say. */
    private static final Map<String, Integer> LAST_NEEDED_TASK = Map.of(
            "broadcast",
            4,
            "quorum",
            5,
            "repair",
            4,
            "rumour",
            5,
            "seal",
            6,
            "sets",
            6,
            "sketch",
            5,
            "swim",
            7,
            "versions",
            5);

    private static final Subjects SUBJECTS = new Subjects();

    private EditedReference() {}

    /** False for a lab that an author has added to the checkout: it needs neither stages nor an oracle. */
    public static boolean hasStages(Lab lab) {
        return LAST_NEEDED_TASK.containsKey(lab.id());
    }

    /** The reference with only the tasks that a pass needs. */
    public static SubjectSources minimalPass(Lab lab) throws IOException, Ungradable {
        return afterTask(lab, LAST_NEEDED_TASK.get(lab.id()));
    }

    /** The reference as its author would have it after that task. */
    public static SubjectSources afterTask(Lab lab, int tasksDone) throws IOException, Ungradable {
        List<Path> diffs = new ArrayList<>();
        for (int task = lab.exercise().items().size(); task > tasksDone; task--) {
            diffs.add(SUBJECTS.kit().root().resolve("mutants/stages/" + lab + "/without-task-" + task + ".diff"));
        }
        // A task that needs no new code has no diff.
        diffs.removeIf(Files::notExists);
        return with("the reference after task " + tasksDone, lab, diffs);
    }

    /** Applies the diffs in their order. What stands before a diff's first file is ignored. */
    public static SubjectSources with(String name, Lab lab, List<Path> diffs) throws IOException, Ungradable {
        SortedMap<String, String> files =
                new TreeMap<>(SUBJECTS.reference(lab).sources().base().files());
        for (Path diff : diffs) {
            files = FilePatch.applyAll(Files.readString(diff), files);
        }
        return new SubjectSources(name, lab, files);
    }
}
