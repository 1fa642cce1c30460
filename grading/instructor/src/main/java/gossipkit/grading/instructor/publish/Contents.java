package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.Starters;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.Role;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.report.text.MarkdownText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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

    static final String JARS = "grading/jars/";

    static final String POM_BESIDE_PROJECT = "labs.xml";

    private static final String README = "README.md";
    private static final String CONTAINER = ".devcontainer/devcontainer.json";

    /** What a handout of projects alone does not need of those files. */
    private static final Pattern OF_MODULES =
            Pattern.compile("\\.gitattributes|\\.mvn/.*|(.*/)?pom\\.xml|(exercise|grading/src)/.*");

    /** Only a handout of a course has this file. */
    static final String COURSE_MARK = JARS + "course.txt";

    /** The version of the JDK in pages, launchers, the pom and the dev container. */
    private static final Pattern JDK =
            Pattern.compile("(?<=JDK, |JDK \\(|compiler\\.release>|<version>\\[|devcontainers/java:)17\\b");

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final BuiltGrader grader;
    private final Optional<SourceJars> attached;

    /** What teachers have written. It is laid over the rest, as it is. */
    private final SortedMap<String, byte[]> ofTeachers;

    /**
     * Those of a kit.
     *
     * @param kit its root
     * @param named what is handed out
     * @param projects those of them that are not in the kit's modules
     */
    Contents(Path kit, List<Lab> named, Projects projects) throws IOException {
        List<Lab> inModules =
                named.stream().filter(lab -> !projects.byLab().containsKey(lab)).toList();
        // The order in which an update finds them again.
        List<Lab> labs = Stream.concat(inModules.stream(), projects.byLab().keySet().stream())
                .toList();
        grader = new BuiltGrader(
                new KitFolder(kit), labs, inModules.isEmpty() ? BuiltGrader.Use.PROJECTS : BuiltGrader.Use.HANDOUT);
        ofTeachers = projects.files();
        for (String file : FILES) {
            add(kit, kit.resolve(file));
        }
        addAll(kit.resolve(OVERLAY), kit.resolve(OVERLAY));
        if (inModules.isEmpty()) {
            attached = Optional.empty();
            files.keySet().removeIf(OF_MODULES.asMatchPredicate());
            add(README, "# " + MarkdownText.escape(projects.title()) + "\n\n" + projects.overview());
            add(CONTAINER, text(CONTAINER).replace("Gossip Kit", "Java"));
        } else {
            attached = Optional.of(new SourceJars(kit, inModules, grader.version()));
            addModules(kit, inModules);
            makeRoomFor(projects);
        }
        List<Lab> imported = labs.stream().filter(Lab::isProject).toList();
        if (!imported.isEmpty()) {
            add(KitFolder.GRADING_PAGE, Projects.gradingPage(imported));
            files.put("grading/LICENSE", files.remove("LICENSE"));
        }
        add(Starters.FILE, new Starters(new KitFolder(kit)).checksums(labs, projects.starters()));
        ActiveCourse.folder()
                .ifPresent(course ->
                        add(COURSE_MARK, "These jars have the settings of a course. An update needs --course.\n"));
        askForJdk(labs.stream().mapToInt(lab -> lab.java().number()).max().orElseThrow());
    }

    private void addModules(Path kit, List<Lab> labs) throws IOException {
        for (String folder : SHARED) {
            addAll(kit, kit.resolve(folder));
        }
        for (Lab lab : labs) {
            addLab(new KitFolder(kit).rootOf(lab), lab);
        }
        files.keySet().removeIf(Contents::isHidden);
        // In the kit's own build, its modules have its own version; here, that of the jars.
        add("pom.xml", text("pom.xml").replace("${project.version}", grader.version()));
        add(README, Overview.fill(text(README), labs, files));
        if (!ofTeachers.isEmpty()) {
            add(
                    README,
                    text(README)
                            .replace(
                                    "[MIT](LICENSE)",
                                    "[MIT](grading/LICENSE), except for your instructor's own labs."));
        }
    }

    /** If a project is the root of the handout, the kit's first page and pom get other names. */
    private void makeRoomFor(Projects projects) {
        if (!projects.byLab().isEmpty()) {
            add(
                    README,
                    text(README)
                            .replace(
                                    "\n## Start\n",
                                    "\nThese labs are projects of their own:\n\n" + projects.overview()
                                            + "\n## Start\n"));
        }
        if (ofTeachers.containsKey("pom.xml")) {
            files.put(POM_BESIDE_PROJECT, files.remove("pom.xml"));
            for (String module : List.of("exercise/pom.xml", "grading/pom.xml")) {
                add(
                        module,
                        text(module)
                                .replace(
                                        "</parent>",
                                        "  <relativePath>../" + POM_BESIDE_PROJECT + "</relativePath>\n  </parent>"));
            }
            files.keySet().removeIf(path -> path.equals(".gitattributes") || path.equals(".mvn/maven.config"));
            add(
                    ofTeachers.containsKey(README) ? "LABS.md" : README,
                    text(README)
                            .replace(
                                    "`mvn test",
                                    "`mvn -f " + POM_BESIDE_PROJECT + " -Dsurefire.failIfNoSpecifiedTests=false test"));
        }
    }

    /** All labs of a handout are one Maven module, so they share one JDK. */
    private void askForJdk(int version) {
        for (String path : List.copyOf(files.keySet())) {
            if (path.endsWith(".md")
                    || path.startsWith(".devcontainer/")
                    || FILES.contains(path)
                    || path.endsWith(".xml")) {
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
        if (attached.isPresent()) {
            attached.get().files().forEach((path, content) -> all.put(JARS + path, content));
        }
        ofTeachers.keySet().forEach(path -> all.keySet().removeIf(path::equalsIgnoreCase));
        all.putAll(ofTeachers);
        return all;
    }

    /** All that could tell a secret: those files, and what is in the kit's own jars. */
    SortedMap<String, byte[]> readable() {
        SortedMap<String, byte[]> all = new TreeMap<>(files);
        grader.classes().forEach((path, content) -> all.put(JARS + path, content));
        attached.ifPresent(jars -> jars.sources().forEach((path, content) -> all.put(JARS + path, content)));
        // A teacher may well have a class that is named like one of a reference.
        Labs.all().stream()
                .filter(Lab::isProject)
                .forEach(lab -> all.keySet().removeIf(path -> path.contains(ProjectJar.rootOf(lab.id()))));
        return all;
    }

    private void addLab(Path root, Lab lab) throws IOException {
        if (lab.isProject()) {
            addImportedAnew(new ProjectFolder(root), lab);
        } else if (ActiveCourse.owns(lab.id())) {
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

    /** Learners keep their classes in the kit's package. They get the given files and the tests to read. */
    private void addImportedAnew(ProjectFolder project, Lab lab) throws IOException {
        SortedMap<String, byte[]> given = ProjectFiles.read(project, Role.GIVEN);
        given.putAll(ProjectFiles.read(project, Role.TESTS));
        new PrivateTypes(project).requireNoneIn(given);
        String instructions = given.containsKey(README)
                ? TextFile.decode(given.remove(README))
                : "# " + MarkdownText.escape(lab.title());
        given.forEach((path, content) -> ofTeachers.put(
                path.endsWith(".java") ? "tests/" + lab + "/" + path : "exercise/" + lab + "/" + path, content));
        add(
                "exercise/" + lab + "/" + README,
                instructions.strip()
                        + Resource.text(Contents.class, "project/imported-anew.txt")
                                .replace("{lab}", lab.id()));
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
