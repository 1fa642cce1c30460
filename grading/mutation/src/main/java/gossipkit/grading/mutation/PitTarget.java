package gossipkit.grading.mutation;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A correct implementation that PIT mutates: the reference of a lab, or one of its variants.
 *
 * @param sources the source files; for a variant, their name is that of the variant's folder
 * @param root the folder with the modules of its lab
 */
public record PitTarget(boolean isReference, SubjectSources sources, Path root) {

    private static final String EXCLUSIONS = "equivalent-mutations.txt";

    public static PitTarget reference(Lab lab, KitFolder kit) {
        return Ungradable.orFault(() -> new PitTarget(
                true,
                lab.isImported()
                        ? new Subjects(kit).reference(lab).sources()
                        : new Subjects(kit).find(kit.solution(lab)),
                kit.rootOf(lab)));
    }

    /** An imported lab's weights are edited often. With the outcome of each test, no edit runs a mutant again. */
    static boolean needsAllOutcomes(Lab lab) {
        return lab.isImported();
    }

    public static List<PitTarget> variants(Lab lab, KitFolder kit) {
        return Samples.variants(lab, kit, new Subjects(kit)).stream()
                .map(sources -> new PitTarget(false, sources, kit.rootOf(lab)))
                .toList();
    }

    Lab lab() {
        return sources.lab();
    }

    /** A name for messages and cache files, unique within the lab. */
    String name() {
        return isReference ? "reference" : "variant " + sources.name();
    }

    /** The exclusions of this target; none if it has no such file. */
    public EquivalentMutations exclusions(KitFolder kit) {

        List<String> lines =
                textOf(root.resolve(folder()).resolve(EXCLUSIONS)).lines().toList();
        return EquivalentMutations.parse(lines, instructions(kit))
                .without(entry -> isReference && isOfAnotherLab(entry.name(), kit));
    }

    /** The text that exclusions may quote. In an imported lab, that is any text file or Java file of the project. */
    private String instructions(KitFolder kit) {
        Stream<Path> pages = lab().isImported()
                ? CourseFolder.files(root.resolve("project")).stream()
                        .filter(file -> file.toString().matches("(?is).*\\.(md|txt|html?|adoc|rst|tex|java)"))
                : Stream.of("README.md", "BONUS.md").map(kit.instructions(lab())::resolve);
        return pages.map(PitTarget::textOf).collect(Collectors.joining("\n"));
    }

    /** The kit's references share one exclusions file. If two labs have the class, the mutated line decides. */
    private boolean isOfAnotherLab(String entry, KitFolder kit) {
        // An entry reads: Class.method | mutator | mutated line
        String file = entry.replaceFirst("[^\\w/].*", "") + ".java";
        String line = entry.replaceFirst("(.*? \\| ){2}", "");
        String ownSource = sources.files().getOrDefault(file, "");
        return !ownSource.contains(line)
                && Labs.allWhole().stream()
                        .filter(other -> kit.rootOf(other).equals(root))
                        .map(other -> textOf(kit.solution(other).resolve(file)))
                        .anyMatch(text -> ownSource.isEmpty() ? !text.isEmpty() : text.contains(line));
    }

    private static String textOf(Path file) {
        return Files.exists(file) ? TextFile.read(file) : "";
    }

    /** The path of the exclusions file for messages, relative to the kit or, for a course's lab, to the course. */
    public String exclusionsFile() {
        return displayPath(folder() + "/" + EXCLUSIONS);
    }

    /** The file that its author edits, for a name among the sources. An imported reference is mutated as a copy. */
    public Path file(String name, KitFolder kit) {
        if (!isReference) {
            return root.resolve(folder()).resolve(name);
        }
        return lab().isImported() ? new ProjectFolder(root).sources().origin(name) : kit.sourceOfReference(lab(), name);
    }

    /** The command-line argument that names this target, relative to the kit's or the course's folder. */
    String argument() {
        return isReference ? Subject.Reference.argumentFor(lab()) : displayPath(folder());
    }

    private String folder() {
        String ofReference = lab().isImported() ? "mutants" : "solution";
        return isReference ? ofReference : "mutants/variants/" + lab() + "/" + sources.name();
    }

    private String displayPath(String path) {
        return ActiveCourse.owns(lab().id()) ? "labs/" + lab() + "/" + path : path;
    }
}
