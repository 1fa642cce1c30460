package gossipkit.grading.bench;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Copies of subjects, as submissions. */
final class SubjectCopy {

    private static final Subjects SUBJECTS = new Subjects();

    private SubjectCopy() {}

    /** The arguments that name swim's mutants, without those of the bonus. */
    static List<String> mutantsOfSwim() {
        return KnownMutants.ofGradedTasks(Swim.LAB, new KnownMutants(KitFolder.find()).list()).stream()
                .map(KnownMutant::argument)
                .toList();
    }

    /** Writes the sources of a subject into a new folder, and returns it. */
    static Path submission(String subject, Path folder) throws IOException, Ungradable {
        Files.createDirectories(folder);
        for (Map.Entry<String, String> file : SUBJECTS.find(subject).files().entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        return folder;
    }

    /** Writes the sources of a subject, without its bonus, over a starter. */
    static void asLearners(String subject, Path starter) throws IOException, Ungradable {
        for (Map.Entry<String, String> file :
                SUBJECTS.find(subject).base().files().entrySet()) {
            Files.writeString(
                    starter.resolve(file.getKey()),
                    file.getValue().replace("gossipkit.solution", "gossipkit.exercise"));
        }
    }
}
