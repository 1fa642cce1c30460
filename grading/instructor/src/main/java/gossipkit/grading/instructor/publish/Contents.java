package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.ThisJava.ArgumentFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.text.MarkdownText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What goes to learners: the files that are named here, and no others. Of the grader they get the source of the checks,
 * to read, and everything else built.
 */
final class Contents {

    private static final List<String> FILES =
            List.of(".gitattributes", ".gitignore", "LICENSE", KitCommand.SCRIPT, KitCommand.SCRIPT + ".cmd");
    /** What lies here is laid over the rest. */
    static final String OVERLAY = "grading/src/handout";

    static final String JARS = "grading/jars/";

    static final String README = "README.md";
    private static final String CONTAINER = ".devcontainer/devcontainer.json";

    /** What a handout of projects alone does not need of those files. */
    private static final Pattern OF_MODULES =
            Pattern.compile("\\.gitattributes|\\.mvn/.*|(.*/)?pom\\.xml|(exercise|grading/src)/.*");

    /** Only a handout of a course has this file. */
    static final String COURSE_MARK = JARS + "course.txt";

    /** Has the version of the kit that wrote or last updated the handout. */
    static final String VERSION_FILE = JARS + "version.txt";

    /** The Java release that a pom compiles for. */
    private static final Pattern RELEASE = Pattern.compile("(?<=compiler\\.release>)\\d+");

    private final HandoutFiles files;
    private final BuiltGrader grader;
    private final Optional<SourceJars> attached;

    /**
     * @param named what is handed out
     * @param projects those of them that are not in the kit's modules
     */
    Contents(KitFolder kit, List<Lab> named, HandoutProjects projects) throws IOException {
        List<Lab> inModules =
                named.stream().filter(lab -> !projects.byLab().containsKey(lab)).toList();
        // The order in which an update finds them again.
        List<Lab> labs = Stream.concat(inModules.stream(), projects.byLab().keySet().stream())
                .toList();
        grader = new BuiltGrader(kit, labs, inModules.isEmpty() ? BuiltGrader.Use.PROJECTS : BuiltGrader.Use.HANDOUT);
        files = new HandoutFiles(new TreeMap<>(), projects.files());
        Path root = kit.root();
        for (String file : FILES) {
            files.add(root, root.resolve(file));
        }
        for (ArgumentFile flags : ArgumentFile.values()) {
            files.add(flags.path(), flags.text());
        }
        files.addAll(root.resolve(OVERLAY), root.resolve(OVERLAY));
        files.replace(CONTAINER, "{name}", inModules.isEmpty() ? "Java" : "Gossip Kit");
        if (inModules.isEmpty()) {
            attached = Optional.empty();
            files.ofKit().keySet().removeIf(OF_MODULES.asMatchPredicate());
            files.add(README, "# " + MarkdownText.escape(projects.title()) + "\n\n" + projects.overview());
        } else {
            attached = Optional.of(new SourceJars(kit, inModules, grader.version()));
            new HandoutModules(kit, files).add(inModules, grader.version());
            new Overview(files).write(inModules, projects);
        }
        List<Lab> onGradingPage = labs.stream()
                .filter(lab -> KitFolder.page(lab, "GRADING.md").equals(KitFolder.GRADING_PAGE))
                .toList();
        if (!onGradingPage.isEmpty()) {
            files.add(KitFolder.GRADING_PAGE, projects.gradingPage(onGradingPage));
            files.ofKit().put("grading/LICENSE", files.ofKit().remove("LICENSE"));
        }
        files.add(VERSION_FILE, KitVersion.text() + "\n");
        if (ActiveCourse.folder().isPresent()) {
            files.add(COURSE_MARK, "These jars have the settings of a course. An update needs --course.\n");
        }
        compileFor(labs.stream().mapToInt(lab -> lab.java().number()).max().orElseThrow());
    }

    /** All labs of a handout are one Maven module, so they share one release. */
    private void compileFor(int release) {
        for (String path : List.copyOf(files.ofKit().keySet())) {
            if (path.endsWith(".xml")) {
                files.add(path, RELEASE.matcher(files.text(path)).replaceAll(Integer.toString(release)));
            }
        }
    }

    /** @throws UsageError if this kit was handed out itself */
    static void requireIn(Path kit) {
        Path overlay = kit.resolve(OVERLAY);
        if (!Files.isDirectory(overlay)) {
            throw new UsageError("this kit has no files for a handout: there is no folder " + overlay);
        }
    }

    /** Whether that source or class stays with the instructor: hidden checks, and the scenes of a viva. */
    static boolean isHidden(String path) {
        return path.matches("(.*/)?gossipkit/tests/[^/]+/(hidden|viva)/.*");
    }

    /** The content of each file, by its path in the handout with {@code /} between its parts. */
    SortedMap<String, byte[]> files() throws IOException {
        SortedMap<String, byte[]> all = new TreeMap<>(files.ofKit());
        grader.files().forEach((path, content) -> all.put(JARS + path, content));
        if (attached.isPresent()) {
            attached.get().files().forEach((path, content) -> all.put(JARS + path, content));
        }
        files.ofTeachers().keySet().forEach(path -> all.keySet().removeIf(path::equalsIgnoreCase));
        all.putAll(files.ofTeachers());
        return all;
    }

    /** All that could tell a secret: those files, and what is in the kit's own jars. */
    SortedMap<String, byte[]> readable() {
        SortedMap<String, byte[]> all = new TreeMap<>(files.ofKit());
        grader.classes().forEach((path, content) -> all.put(JARS + path, content));
        attached.ifPresent(jars -> jars.sources().forEach((path, content) -> all.put(JARS + path, content)));
        Labs.all().forEach(lab -> HandoutForm.of(lab).exemptFromSearch(all.keySet()));
        return all;
    }
}
