package gossipkit.grading.cli;

import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.MisplacedCode;
import gossipkit.grading.core.search.OwnTests;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.StarterTodo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which labs the learner has begun, by comparing the sources with the starters. It compiles nothing. */
public record StarterChanges(KitFolder kit) {

    /** Where a handout keeps the checksums of its starters. */
    public static final String FILE = "grading/starters.properties";

    private static final String FIRST_STUB = compact(List.of("Exception(\"" + StarterTodo.markOf("1") + ":"));

    /** Writes {@link #FILE} into a handout that nobody has worked in, for the starters as they are there. */
    public void writeChecksums(Collection<Lab> labs) throws IOException {
        StringBuilder text = new StringBuilder("# Checksums of the starters. They tell which labs you have begun.\n");
        // An update finds the labs in this order: those in the kit's modules, and then the projects.
        for (Lab lab : labs.stream()
                .sorted(Comparator.comparing(one -> kit.project(one).isPresent()))
                .toList()) {
            Path starter = kit.root()
                    .resolve(kit.project(lab).map(ProjectPlace::sources).orElse(KitFolder.placeOf(lab)));
            String checksum = lab.isTestsOnly() ? checksumOfTests(lab) : checksum(sources(lab, starter));
            text.append(lab.id()).append('=').append(checksum).append('\n');
        }
        Files.writeString(kit.root().resolve(FILE), text);
    }

    /** In a handout, compares checksums. Elsewhere, a lab is begun when nothing throws the TODO of task 1 any more. */
    public boolean isBegun(Lab lab) {
        if (lab.isTestsOnly()) {
            // Callers look for code, and this lab has none: see hasWork.
            return false;
        } else if (new MisplacedCode(kit, lab).exists()) {
            return true;
        }
        try {
            List<String> sources = sources(lab, kit.exercise(lab));
            return handedOut(lab)
                    .map(starter -> !starter.equals(checksum(sources)))
                    .orElseGet(() -> !compact(sources).contains(FIRST_STUB));
        } catch (IOException unreadable) {
            // Grading that lab names the cause.
            return false;
        }
    }

    /** Whether the learner has begun the lab's code or, in a tests-only lab of a handout, its tests. */
    boolean hasWork(Lab lab) {
        if (!lab.isTestsOnly()) {
            return isBegun(lab);
        }
        try {
            return kit.isLearners() && !handedOut(lab).equals(Optional.of(checksumOfTests(lab)));
        } catch (IOException unreadable) {
            // Grading that lab names the cause.
            return true;
        }
    }

    /** A checksum of the code or tests that {@code grade} finds of that lab. Comments and layout do not change it. */
    String checksumOfWork(Lab lab) throws IOException {
        if (lab.isTestsOnly()) {
            return checksumOfTests(lab);
        }
        Path folder = kit.exercise(lab);
        if (!Files.isDirectory(folder) && !new MisplacedCode(kit, lab).exists()) {
            return checksum(List.of());
        }
        try {
            return new Subjects(kit).starter(lab).sources().codeHash();
        } catch (Ungradable why) {
            // The reason may name the folder, which differs between two copies of the same work.
            return why.verdict() + checksum(Files.isDirectory(folder) ? sources(lab, folder) : List.of());
        }
    }

    /** Covers what a batch would grade, or why it would grade nothing. */
    private String checksumOfTests(Lab lab) {
        try {
            SubjectSources tests = OwnTests.inHandout(kit, lab);
            List<String> texts = new ArrayList<>(tests.withoutData().files().values());
            tests.data().values().forEach(rows -> texts.add(TextFile.decode(rows)));
            return checksum(texts);
        } catch (Ungradable why) {
            return new Sha256().add(why.reason()).hex();
        }
    }

    /** The line that leads from the report of an untouched starter to the lab's guide, or else to its instructions. */
    String pointer(GradeReport report) {
        // The guide shows reports that a short lab does not give.
        return Stream.of("GUIDE.md", "README.md")
                .skip(report.lab().marking().isShort() ? 1 : 0)
                .map(page -> "exercise/" + report.lab() + "/" + page)
                .filter(page -> Files.exists(kit.root().resolve(page)))
                .findFirst()
                .filter(page -> report.score().tenths() == 0 && !isBegun(report.lab()))
                .map(page -> "\n  New to this lab? Start with " + page + "\n")
                .orElse("");
    }

    /** The checksum of the lab's starter. */
    private Optional<String> handedOut(Lab lab) throws IOException {
        Path file = kit.root().resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        return Optional.ofNullable(Resource.properties(TextFile.contentOf(file)).getProperty(lab.id()));
    }

    /** Joins the sources without white space, which git and editors change on their own. */
    private static String compact(List<String> sources) {
        return sources.stream().map(text -> text.replaceAll("\\s", "")).sorted().collect(Collectors.joining());
    }

    private List<String> sources(Lab lab, Path folder) throws IOException {
        Optional<ProjectPlace> project = kit.project(lab);
        List<Path> files = project.isEmpty()
                ? PathOrder.list(folder, StarterChanges::isSource)
                : CourseFolder.files(folder).stream()
                        .filter(file ->
                                isSource(file) && !project.get().given().contains(PathOrder.nameIn(kit.root(), file)))
                        .toList();
        List<String> sources = new ArrayList<>();
        for (Path file : files) {
            sources.add(TextFile.contentOf(file));
        }
        return sources;
    }

    private static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".java") && !name.startsWith(".") && Files.isRegularFile(file);
    }

    private static String checksum(List<String> sources) {
        List<String> withoutComments = sources.stream()
                .map(text -> String.join("", JavaLexer.tokens(text)))
                .toList();
        return new Sha256().add(compact(withoutComments)).hex();
    }
}
