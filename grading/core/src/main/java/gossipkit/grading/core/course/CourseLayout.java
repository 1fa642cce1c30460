package gossipkit.grading.core.course;

import gossipkit.grading.core.base.LabName;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.SourceVersion;

/** Validates a course folder. It refuses files that the kit would ignore, such as a misplaced hidden check. */
public final class CourseLayout {

    private static final List<String> TOP_LEVEL_NAMES = List.of(
            CourseFolder.SETTINGS, "checks", "visible-checks", "reference", "mutants", "labs", CourseFolder.BASELINE);

    /** Folder and package names that the kit uses itself, so no lab may have them. */
    public static final List<String> SHARED = List.of(
            "drafts exercise grading mutants net protocol purity sim simulation solution story tests viva".split(" "));

    private final CourseFolder course;
    private final List<String> kitLabs;

    CourseLayout(CourseFolder course, List<String> kitLabs) {
        this.course = course;
        this.kitLabs = kitLabs;
    }

    /** @throws UsageError for the first file or folder that is out of place */
    void check() {
        requireCourse();
        requireOnly(course.root(), TOP_LEVEL_NAMES);
        foldersIn(course.labs(), "labs/NAME").forEach(this::checkOwnLab);
        checkByLab(course.checks(), ".java", "a hidden check");
        course.ownLabs().forEach(this::refuseVisibleChecks);
        checkByLab(course.visibleChecks(), ".java", "a visible check");
        course.ownLabs().forEach(this::refuseReference);
        checkByLab(course.references(), ".java", "a file of the reference");
        checkByLab(course.mutants(), ".diff", "a mutant");
    }

    void requireCourse() {
        Path root = course.root();
        if (!Files.isDirectory(root)) {
            throw new UsageError(
                    Files.exists(root)
                            ? root + " is a file: a course is the folder that holds " + CourseFolder.SETTINGS
                            : "there is no course " + root + ": kit course new DIR writes one");
        }
        if (!Files.isRegularFile(course.settings())) {
            throw new UsageError(CourseFolder.entries(root).stream()
                    .filter(file -> nameOf(file).matches("(?i)course\\..*"))
                    .findFirst()
                    .map(file -> file + ": rename it to " + CourseFolder.SETTINGS)
                    .orElse(root + " is not a course: it has no " + CourseFolder.SETTINGS
                            + ". kit course new DIR writes one"));
        }
    }

    private static void requireOnly(Path folder, List<String> known) {
        for (Path entry : CourseFolder.withoutNotes(folder)) {
            if (!known.contains(nameOf(entry))) {
                throw new UsageError(entry + ": the kit would not use this"
                        + NearestNames.orAll(nameOf(entry), known, "this folder may hold")
                        + " Keep other files outside the course");
            }
        }
    }

    private static List<Path> foldersIn(Path parent, String expectedPath) {
        if (Files.exists(parent) && !Files.isDirectory(parent)) {
            throw new UsageError(parent + " must be a folder");
        }
        List<Path> folders = CourseFolder.withoutNotes(parent);
        for (Path folder : folders) {
            if (!Files.isDirectory(folder)) {
                throw new UsageError(folder + ": move it into the folder of its lab, " + expectedPath);
            }
        }
        return folders;
    }

    private void checkByLab(Path parent, String extension, String what) {
        List<String> labs = new ArrayList<>(kitLabs);
        labs.addAll(course.ownLabs());
        for (Path lab : foldersIn(parent, nameOf(parent) + "/LAB")) {
            if (lab.equals(course.drafts())) {
                continue;
            }
            if (!labs.contains(nameOf(lab))) {
                throw new UsageError(lab + ": there is no lab \"" + nameOf(lab) + "\""
                        + NearestNames.orAll(nameOf(lab), labs, "the labs are"));
            }
            for (Path file : CourseFolder.withoutNotes(lab)) {
                if (!Files.isRegularFile(file) || !nameOf(file).endsWith(extension)) {
                    throw new UsageError(file + ": the kit would not use this. The name of " + what + " ends in "
                            + extension + ", and the file lies directly in " + PathOrder.nameIn(course.root(), lab));
                }
            }
        }
    }

    private void refuseVisibleChecks(String ownLab) {
        Path folder = course.visibleChecks().resolve(ownLab);
        if (Files.exists(folder)) {
            throw new UsageError(folder + ": visible-checks is only for the kit's labs. Move these checks into "
                    + "labs/" + ownLab + "/tests/src/main/java/gossipkit/tests/" + ownLab
                    + ". If the lab is imported, add them to your project instead, and import it with --update"
                    + ". Then delete this folder");
        }
    }

    private void refuseReference(String ownLab) {
        Path folder = course.references().resolve(ownLab);
        if (Files.exists(folder)) {
            throw new UsageError(folder + ": reference is only for the kit's labs. Edit the reference in labs/" + ownLab
                    + ", and delete this folder");
        }
    }

    private void checkOwnLab(Path folder) {
        String lab = nameOf(folder);
        if (course.namesPackages(lab) && (!lab.matches("[a-z]+") || SourceVersion.isKeyword(lab))) {
            throw new UsageError(folder + ": unless a lab is imported, its name has only the letters a to z,"
                    + " and is no keyword of Java");
        } else if (!lab.matches(LabName.REGEX)) {
            throw new UsageError(folder + " cannot be the name of a lab: " + LabName.RULE);
        }
        if (kitLabs.contains(lab) || SHARED.contains(lab)) {
            throw new UsageError(folder + ": the kit uses the name " + lab + " itself. Give your lab another name");
        }
        requireOnly(folder, course.namesIn(lab));
        Path card = course.card(lab);
        if (!Files.isRegularFile(card)) {
            throw new UsageError(folder + " is not a lab: there is no " + PathOrder.nameIn(folder, card));
        }
        requireOwnPackages(folder, "exercise", List.of("gossipkit/" + lab, "gossipkit/exercise/" + lab));
        for (String module : List.of("tests", "solution", "mutants")) {
            requireOwnPackages(folder, module, List.of("gossipkit/" + module + "/" + lab));
        }
    }

    /** The kit's own classes would shadow a class that a lab puts into one of the kit's packages. */
    private static void requireOwnPackages(Path lab, String module, List<String> packages) {
        for (String kind : List.of("java", "resources")) {
            Path top = lab.resolve(module + "/src/main/" + kind);
            for (Path file : CourseFolder.files(top.resolve("gossipkit"))) {
                if (packages.stream().map(top::resolve).noneMatch(file::startsWith)) {
                    throw new UsageError(file + ": the kit would not use this. The files of this lab belong in "
                            + String.join(" or ", packages));
                }
            }
        }
    }

    private static String nameOf(Path file) {
        return file.getFileName().toString();
    }
}
