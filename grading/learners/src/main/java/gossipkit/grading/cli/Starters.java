package gossipkit.grading.cli;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.remote.host.StarterTodo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which labs the learner has begun, without compiling them.
 *
 * @param kit the learner's repository
 */
public record Starters(KitFolder kit) {

    /** Where a handout keeps the {@link #checksums} of its starters. */
    public static final String FILE = "grading/starters.properties";

    private static final String FIRST_STUB = code(List.of("Exception(\"" + StarterTodo.markOf("1") + ":"));

    /**
     * The content of {@link #FILE} for the sources as they are now.
     *
     * @param projects the sources of the starter of each lab that is handed out as a project
     */
    public String checksums(Collection<Lab> labs, Map<Lab, List<String>> projects) throws IOException {
        StringBuilder text = new StringBuilder("# Checksums of the starters. They tell which labs you have begun.\n");
        for (Lab lab : labs) {
            String code = projects.containsKey(lab) ? code(projects.get(lab)) : code(lab);
            text.append(lab.id()).append('=').append(checksum(code)).append('\n');
        }
        return text.toString();
    }

    /** Only a handout has checksums. Elsewhere, a lab is begun when no stub of its first task is left. */
    public boolean isBegun(Lab lab) {
        try {
            String code = code(lab);
            return handedOut(lab)
                    .map(starter -> !starter.equals(checksum(code)))
                    .orElseGet(() -> !code.contains(FIRST_STUB));
        } catch (IOException unreadable) {
            // Grading that lab names the cause.
            return false;
        }
    }

    /** The line that leads from the report of an untouched starter to the lab's guide, or else to its instructions. */
    String pointer(GradeReport report) {
        return Stream.of("GUIDE.md", "README.md")
                .map(page -> "exercise/" + report.lab() + "/" + page)
                .filter(page -> Files.exists(kit.root().resolve(page)))
                .findFirst()
                .filter(page -> report.score().tenths() == 0 && !isBegun(report.lab()))
                .map(page -> "\n  New to this lab? Start with " + page + "\n")
                .orElse("");
    }

    private Optional<String> handedOut(Lab lab) throws IOException {
        Path file = kit.root().resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties checksums = Resource.properties(TextFile.contentOf(file));
        return Optional.ofNullable(checksums.getProperty(lab.id()));
    }

    private static String code(List<String> sources) {
        return sources.stream().map(text -> text.replaceAll("\\s", "")).sorted().collect(Collectors.joining());
    }

    /** Without white space, which git and editors change on their own. */
    private String code(Lab lab) throws IOException {
        Optional<ProjectPlace> project = kit.project(lab);
        if (project.isPresent()) {
            return code(CourseFolder.files(kit.exercise(lab)).stream()
                    .filter(file ->
                            isSource(file) && !project.get().given().contains(PathOrder.nameIn(kit.root(), file)))
                    .map(TextFile::read)
                    .toList());
        }
        StringBuilder code = new StringBuilder();
        for (Path file : PathOrder.list(kit.exercise(lab), Starters::isSource)) {
            code.append(TextFile.contentOf(file));
        }
        // One character for each byte of UTF-8, as in the checksums of earlier releases.
        byte[] bytes = code.toString().replaceAll("\\s", "").getBytes(StandardCharsets.UTF_8);
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".java") && !name.startsWith(".") && Files.isRegularFile(file);
    }

    private static String checksum(String code) {
        return new Sha256().add(code).hex();
    }
}
