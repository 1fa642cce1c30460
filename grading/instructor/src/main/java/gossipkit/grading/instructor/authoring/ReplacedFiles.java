package gossipkit.grading.instructor.authoring;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Remembers the files of the kit's references that a course replaces, to show what an upgrade changes in them. */
public record ReplacedFiles(CourseFolder course, KitFolder kit) {

    private static final int CONTEXT_LINES = 2;

    /** Copies each replaced file into the course, unless it has a copy. A course that cannot be written gets none. */
    public void record() {
        for (String lab : CourseFolder.labsIn(course.references())) {
            for (Path replacement : course.referenceSources(lab)) {
                Path ofKit = kit.ownSolution(lab).resolve(replacement.getFileName());
                Path copy = course.originals(lab).resolve(replacement.getFileName());
                if (Files.exists(ofKit) && Files.notExists(copy) && Files.isWritable(course.root())) {
                    OutputFolder.writeFile(copy, TextFile.read(ofKit));
                }
            }
        }
    }

    /** A message with a diff for each replaced file of that lab that the kit has changed since it was copied. */
    public List<String> changesByKit(String lab) {
        List<String> messages = new ArrayList<>();
        for (Path replacement : course.referenceSources(lab)) {
            String name = replacement.getFileName().toString();
            Path copy = course.originals(lab).resolve(name);
            List<String> before = linesOf(copy);
            List<String> now = linesOf(kit.ownSolution(lab).resolve(name));
            if (Files.exists(copy) && !before.equals(now)) {
                List<String> diff = UnifiedDiffUtils.generateUnifiedDiff(
                        name + ", before", name + ", now", before, DiffUtils.diff(before, now), CONTEXT_LINES);
                messages.add("the kit has " + (now.isEmpty() ? "removed" : "changed") + " the file that " + replacement
                        + " replaces:\n" + String.join("\n", diff)
                        + "\nMake this change in your file if it needs it. Then delete " + copy);
            }
        }
        return messages;
    }

    private static List<String> linesOf(Path file) {
        return Files.exists(file) ? TextFile.read(file).lines().toList() : List.of();
    }
}
