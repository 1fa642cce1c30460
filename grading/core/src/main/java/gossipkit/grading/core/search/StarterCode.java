package gossipkit.grading.core.search;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.SourceNormalizer;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.remote.host.StarterTodo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Recognises a lab's untouched starter, whatever its comments, layout, package and imports are.
 *
 * @param hashes one for each class that learners get to edit, and for each given test, also as earlier handouts had them
 */
public record StarterCode(List<String> hashes) {

    /** In a handout, learners edit the starter, and a package has none. So their graders have its {@link #text}. */
    public static StarterCode of(KitFolder kit, Lab lab) {
        String resource = "/" + pathInJar(lab);
        if (StarterCode.class.getResource(resource) != null) {
            return new StarterCode(
                    Resource.text(StarterCode.class, resource).lines().toList());
        }
        List<String> sources = new ArrayList<>(sourcesIn(kit.exercise(lab)));
        sources.addAll(lab.project().tests(false).values());
        // Somebody may have begun to solve a built-in lab in the kit's own folder.
        boolean isStarter = ActiveCourse.owns(lab.id()) || sources.stream().anyMatch(text -> isStub(text, lab));
        Stream<String> current = isStarter ? sources.stream().map(StarterCode::hash) : Stream.empty();
        return new StarterCode(Stream.concat(current, handedOut(lab).stream())
                .distinct()
                .sorted()
                .toList());
    }

    /** Recognises a copy of other sources, such as the reference, in the same way. */
    public static Predicate<SubjectSources> copyOf(Path folder) {
        return new StarterCode(sourcesIn(folder).stream().map(StarterCode::hash).toList())::matches;
    }

    /** Learners keep the starter that they got, so the course must still know it after the instructor edits it. */
    public static void recordHandout(KitFolder kit, Lab lab) {
        StarterCode starter = of(kit, lab);
        if (!starter.hashes.equals(handedOut(lab))) {
            recordOf(lab).ifPresent(file -> OutputFolder.writeFile(file, starter.text() + "\n"));
        }
    }

    private static List<String> handedOut(Lab lab) {
        return recordOf(lab).filter(Files::exists).stream()
                .flatMap(file -> contentOf(file).lines())
                .toList();
    }

    private static Optional<Path> recordOf(Lab lab) {
        return ActiveCourse.folder()
                .filter(course -> ActiveCourse.owns(lab.id()))
                .map(course -> course.handedOutStarters(lab.id()));
    }

    public static String pathInJar(Lab lab) {
        return "META-INF/gossipkit/starters/" + lab + ".txt";
    }

    public String text() {
        return String.join("\n", hashes);
    }

    /** Whether each file that counts is one of the starter's. The bonus and copies of given files do not count. */
    public boolean matches(SubjectSources sources) {
        LabKind kind = LabKind.of(sources.lab());
        return sources.base().files().entrySet().stream()
                .filter(file -> !kind.isGiven(SourceOutline.of(file.getKey(), file.getValue())))
                .allMatch(file -> has(file.getValue()));
    }

    boolean has(String source) {
        return hashes.contains(hash(source));
    }

    /** The files of those sources for their report, which tells by them whether it is on the starter. */
    public Optional<FileSelection> selectionOf(SubjectSources sources) {
        return sources.selection().map(files -> matches(sources) ? files.asStarter() : files);
    }

    private static List<String> sourcesIn(Path folder) {
        return CourseFolder.files(folder).stream()
                .filter(file -> file.toString().endsWith(".java"))
                .map(StarterCode::contentOf)
                .toList();
    }

    private static String contentOf(Path file) {
        try {
            return TextFile.contentOf(file);
        } catch (IOException e) {
            throw new GraderFault("the starter's file " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static boolean isStub(String source, Lab lab) {
        return StarterTodo.isThrownIn(source, "1")
                && SourceOutline.of(source).stubs() >= LabKind.of(lab).methodsToWrite(lab.exercise());
    }

    private static String hash(String source) {
        String withoutPackage = JavaLexer.replaceDeclarations(source, "package", any -> true, "");
        String types = JavaLexer.replaceDeclarations(withoutPackage, "import", any -> true, "");
        return new Sha256().add(SourceNormalizer.ofJava(types)).hex();
    }
}
