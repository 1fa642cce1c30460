package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.Starters;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What goes to learners: the files that are named here, and no others. Of the grader they get the source of the checks,
 * to read, and everything else built.
 */
final class Contents {

    private static final List<String> FILES = List.of(
            ".gitattributes", ".gitignore", "LICENSE", "pom.xml", KitCommand.SCRIPT, KitCommand.SCRIPT + ".cmd");
    /** Of each lab, by its name. */
    private static final List<String> FOLDERS = List.of(
            "exercise/%s",
            "exercise/src/main/java/gossipkit/exercise/%s",
            "exercise/src/main/java/gossipkit/%s",
            "tests/src/main/java/gossipkit/tests/%s");
    /** The same of a course's own lab, whose packages may have any name. */
    private static final List<String> OF_OWN_LAB = List.of("exercise/%s", "exercise/src/main", "tests/src/main/java");

    /** What labs share. */
    private static final List<String> SHARED = List.of("exercise/docs", "exercise/src/main/java/gossipkit/net");
    /** What lies here is laid over the rest. */
    private static final String OVERLAY = "grading/src/handout";

    private static final String JARS = "grading/jars/";

    /** Only a handout of a course has this file. */
    static final String COURSE_MARK = JARS + "course.txt";

    /** The version of the JDK in pages, launchers, the pom and the dev container. */
    private static final Pattern JDK =
            Pattern.compile("(?<=JDK, |JDK \\(|compiler\\.release>|<version>\\[|devcontainers/java:)17\\b");

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final BuiltGrader grader;
    private final SourceJars attached;

    /**
     * Those of a kit.
     *
     * @param kit its root
     * @param labs what is handed out
     */
    Contents(Path kit, Collection<Lab> labs) throws IOException {
        grader = new BuiltGrader(new KitFolder(kit), labs, BuiltGrader.Use.HANDOUT);
        attached = new SourceJars(kit, labs, grader.version());
        for (String file : FILES) {
            add(kit, kit.resolve(file));
        }
        for (String folder : SHARED) {
            addAll(kit, kit.resolve(folder));
        }
        for (Lab lab : labs) {
            addLab(new KitFolder(kit).rootOf(lab), lab);
        }
        files.keySet().removeIf(Contents::isHidden);
        add(Starters.FILE, new Starters(new KitFolder(kit)).checksums(labs));
        ActiveCourse.folder()
                .ifPresent(course ->
                        add(COURSE_MARK, "These jars have the settings of a course. An update needs --course.\n"));
        Path overlay = kit.resolve(OVERLAY);
        addAll(overlay, overlay);
        // In the kit's own build, its modules have its own version; here, that of the jars.
        add("pom.xml", text("pom.xml").replace("${project.version}", grader.version()));
        add("README.md", Overview.fill(text("README.md"), labs, files));
        askForJdk(labs.stream().mapToInt(lab -> lab.java().number()).max().orElseThrow());
    }

    /** All labs of a handout are one Maven module, so they share one JDK. */
    private void askForJdk(int version) {
        for (String path : List.copyOf(files.keySet())) {
            if (path.endsWith(".md") || path.startsWith(".devcontainer/") || FILES.contains(path)) {
                add(path, JDK.matcher(text(path)).replaceAll(Integer.toString(version)));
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
        return path.matches("(.*/)?gossipkit/tests/[a-z]+/(hidden|viva)/.*");
    }

    /** The content of each file, by its path in the handout with {@code /} between its parts. */
    SortedMap<String, byte[]> files() throws IOException {
        SortedMap<String, byte[]> all = new TreeMap<>(files);
        grader.files().forEach((path, content) -> all.put(JARS + path, content));
        attached.files().forEach((path, content) -> all.put(JARS + path, content));
        return all;
    }

    /** All that could tell a secret: those files, and what is in the kit's own jars. */
    SortedMap<String, byte[]> readable() {
        SortedMap<String, byte[]> all = new TreeMap<>(files);
        grader.classes().forEach((path, content) -> all.put(JARS + path, content));
        attached.sources().forEach((path, content) -> all.put(JARS + path, content));
        return all;
    }

    private void addLab(Path root, Lab lab) throws IOException {
        if (ActiveCourse.owns(lab.id())) {
            for (String folder : OF_OWN_LAB) {
                for (Path file : CourseFolder.files(root.resolve(folder.formatted(lab)))) {
                    add(root, file);
                }
            }
        } else {
            for (String folder : FOLDERS) {
                addAll(root, root.resolve(folder.formatted(lab)));
            }
        }
        TaskTests.of(lab).forEach(this::add);
        CourseInstructions instructions = new CourseInstructions(lab, Labs.whole(lab.id()));
        for (String path : List.copyOf(files.keySet())) {
            if (path.matches("exercise/" + lab + "/[^/]*\\.md")) {
                add(
                        path,
                        instructions.page(path.substring(path.lastIndexOf('/') + 1), MovedPages.redirect(text(path))));
            }
        }
    }

    private void addAll(Path root, Path folder) throws IOException {
        for (Path file : PortableFiles.in(folder).values()) {
            add(root, file);
        }
    }

    private void add(Path root, Path file) throws IOException {
        String path = PathOrder.withSlashes(root.relativize(file));
        byte[] content = PortableFiles.read(file);
        if (path.endsWith(".md") || path.endsWith(".xml")) {
            add(path, Cuts.cut(path, new String(content, StandardCharsets.UTF_8)));
        } else {
            files.put(path, content);
        }
    }

    private void add(String path, String text) {
        files.put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private String text(String path) {
        return new String(files.get(path), StandardCharsets.UTF_8);
    }
}
