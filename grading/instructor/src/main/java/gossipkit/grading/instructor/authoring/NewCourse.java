package gossipkit.grading.instructor.authoring;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the folder for {@code kit course new}: default settings, with comments on what can be changed. */
public final class NewCourse {

    private NewCourse() {}

    /** @throws UsageError if the folder is in use, lies inside the kit, or cannot be written */
    public static void write(CourseFolder course, KitFolder kit) {
        Path root = course.root();
        if (root.toAbsolutePath().normalize().startsWith(kit.root())) {
            throw new UsageError(root + " is inside the kit, which an upgrade replaces: name a folder outside it");
        }
        if (Files.exists(course.settings())) {
            throw new UsageError(root + " is a course already");
        }
        if (Files.isRegularFile(root) || !CourseFolder.withoutNotes(root).isEmpty()) {
            throw new UsageError(root + " is not empty: name a new folder");
        }
        List<String> builtInLabs = Labs.namesOfKit();
        String labs = Labs.all().stream()
                .filter(lab -> builtInLabs.contains(lab.id()))
                .map(lab -> settingsSectionOf(Labs.defaults(lab.id())))
                .collect(Collectors.joining());
        // Editors get a copy, because the kit has another path on each machine and after each upgrade.
        String schema = TextFile.read(kit.root().resolve("grading/schemas/course.schema.json"));
        OutputFolder.writeFile(root.resolve(".course.schema.json"), schema);
        OutputFolder.writeFile(course.checks().resolve("README.md"), template("checks.md"));
        OutputFolder.writeFile(course.visibleChecks().resolve("README.md"), template("visible-checks.md"));
        OutputFolder.writeFile(course.mutants().resolve("README.md"), template("mutants.md"));
        OutputFolder.writeFile(course.settings(), template(CourseFolder.SETTINGS) + labs);
    }

    private static String template(String name) {
        return Resource.text(NewCourse.class, "course/" + name).replace("\r\n", "\n");
    }

    private static String settingsSectionOf(Lab lab) {
        String points = lab.items().stream()
                .map(item -> "      # " + item.id() + ": " + item.points() + (item.bonus() ? "  # bonus" : "") + "\n")
                .collect(Collectors.joining());
        String byPage = lab.page().isPresent() ? "\n    # rules: page" : "";
        return "\n  " + lab + ":\n    # deadline: 2027-03-01 23:59 CET\n    # passMark: " + lab.passMark() + byPage
                + "\n    points:\n" + points;
    }
}
