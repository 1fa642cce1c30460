package gossipkit.grading.mutation;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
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
 * @param isReference whether it is the reference
 * @param sources its files; a variant's have the name of their folder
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

    public static List<PitTarget> variants(Lab lab, KitFolder kit) {
        return Samples.variants(lab, kit, new Subjects(kit)).stream()
                .map(sources -> new PitTarget(false, sources, kit.rootOf(lab)))
                .toList();
    }

    Lab lab() {
        return sources.lab();
    }

    /** Unique within its lab. */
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

    /** A teacher's instructions may be any text of the project, also its Javadoc. */
    private String instructions(KitFolder kit) {
        Stream<Path> pages = lab().isProject()
                ? CourseFolder.files(root.resolve("project")).stream()
                        .filter(file -> file.toString().matches("(?is).*\\.(md|txt|html?|adoc|rst|tex|java)"))
                : Stream.of("README.md", "BONUS.md").map(kit.instructions(lab())::resolve);
        return pages.map(PitTarget::textOf).collect(Collectors.joining("\n"));
    }

    /** The kit's references share one file of exclusions. If two have a class of one name, the mutated line decides. */
    private boolean isOfAnotherLab(String entry, KitFolder kit) {
        String file = entry.replaceFirst("[^\\w/].*", "") + ".java";
        String line = entry.replaceFirst("(.*? \\| ){2}", "");
        String own = sources.files().getOrDefault(file, "");
        return !own.contains(line)
                && Labs.allWhole().stream()
                        .filter(other -> kit.rootOf(other).equals(root))
                        .map(other -> textOf(kit.solution(other).resolve(file)))
                        .anyMatch(text -> own.isEmpty() ? !text.isEmpty() : text.contains(line));
    }

    private static String textOf(Path file) {
        return Files.exists(file) ? TextFile.read(file) : "";
    }

    /** The file of its exclusions for a reader: from the folder of the kit, or of the course if the lab is its own. */
    public String exclusionsFile() {
        return shown(folder() + "/" + EXCLUSIONS);
    }

    /** How a command line in that folder names it. */
    String argument() {
        return isReference ? Subject.Reference.argumentFor(lab()) : shown(folder());
    }

    private String folder() {
        String ofReference = lab().isProject() ? "mutants" : "solution";
        return isReference ? ofReference : "mutants/variants/" + lab() + "/" + sources.name();
    }

    private String shown(String path) {
        return ActiveCourse.owns(lab().id()) ? "labs/" + lab() + "/" + path : path;
    }
}
