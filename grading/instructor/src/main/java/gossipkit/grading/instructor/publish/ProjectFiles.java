package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.imported.PublicText;
import gossipkit.grading.core.imported.Role;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.References;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The teacher's project as learners get it: the starter, the given files, the visible tests, and a pom that runs them. */
final class ProjectFiles {

    private static final String POM = "pom.xml";

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedMap<String, byte[]> starter = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final ProjectPlace place;

    /**
     * @param alone whether the handout has no other lab, so that the project can be its root
     * @param earlier its place in the handout that is updated
     */
    ProjectFiles(KitFolder kit, Lab lab, boolean alone, Optional<ProjectPlace> earlier) throws IOException {
        ProjectFolder project = new ProjectFolder(kit.rootOf(lab));
        SortedMap<String, byte[]> given = read(project, Role.GIVEN);
        SortedMap<String, byte[]> tests = read(project, Role.TESTS);
        given.putAll(tests);
        SortedMap<String, byte[]> begun = starterFiles(project, kit.exercise(lab));
        Set<String> testFiles = new HashSet<>(tests.keySet());
        Set<String> edited = new HashSet<>(begun.keySet());
        edited.removeIf(path -> project.hasNamedStarter() && !path.endsWith(".java"));
        begun.keySet().stream().filter(path -> isOfTests(path, begun.get(path))).forEach(testFiles::add);
        for (String path : List.copyOf(given.keySet())) {
            project.copyInStarter(path)
                    .map(file -> PathOrder.nameIn(kit.exercise(lab), file))
                    .ifPresent(copy -> {
                        given.remove(path);
                        edited.remove(copy);
                        if (tests.containsKey(path)) {
                            testFiles.add(copy);
                        }
                    });
        }
        if (!project.hasNamedStarter()) {
            begun.keySet().removeAll(given.keySet());
            edited.removeAll(given.keySet());
        }
        SortedMap<String, byte[]> all = new TreeMap<>(given);
        all.putAll(begun);
        new LeakSearch(project).requireNoneIn(all);
        boolean isBesideSolution = project.roles().entrySet().stream()
                .anyMatch(file -> file.getValue() == Role.LEARNER && StarterFolder.isInVersion(file.getKey()));
        ProjectLayout layout = new ProjectLayout(
                all,
                testFiles,
                Optional.of(new ProjectLayout.NamedStarter(begun.keySet(), isBesideSolution))
                        .filter(any -> project.hasNamedStarter()),
                earlier);
        all.forEach((path, content) -> {
            String target = layout.pathOf(path);
            (edited.contains(path) ? starter : files).put(target, all.getOrDefault(target, content));
        });
        starter.keySet().removeAll(files.keySet());
        files.putAll(starter);
        boolean fitsRoot = alone && files.keySet().stream().noneMatch(path -> path.matches("(?i)grading/.*"));
        String folder = earlier.map(ProjectPlace::folder).orElse(fitsRoot ? "" : "labs/" + lab + "/");
        addPom(new ProjectPom(lab, layout, folder));
        PublicProject.hiddenTasks(lab)
                .forEach(task -> notes.add("only hidden tests earn the points of the task " + task
                        + ", so the score that learners see leaves it out"));
        place = new ProjectPlace(
                folder,
                folder + layout.sources(),
                folder + layout.tests(),
                lab.java().number(),
                files.keySet().stream()
                        .filter(path -> !starter.containsKey(path))
                        .map(folder::concat)
                        .toList());
    }

    private static SortedMap<String, byte[]> starterFiles(ProjectFolder project, Path folder) throws IOException {
        SortedMap<String, Path> found = project.hasNamedStarter() ? StarterFolder.filesIn(folder) : new TreeMap<>();
        CourseFolder.files(folder).forEach(file -> found.put(PathOrder.nameIn(folder, file), file));
        SortedMap<String, byte[]> contents = new TreeMap<>();
        for (String path : found.keySet()) {
            contents.put(path, Files.readAllBytes(found.get(path)));
        }
        return contents;
    }

    private static boolean isOfTests(String path, byte[] content) {
        return path.endsWith(".java")
                && (path.matches("(src/)?tests?/.*") || new References(TextFile.decode(content)).mayDeclareTests());
    }

    /** The files with that role, without the parts that are private. */
    static SortedMap<String, byte[]> read(ProjectFolder project, Role role) throws IOException {
        SortedMap<String, byte[]> found = new TreeMap<>();
        for (String path : project.roles().keySet()) {
            if (project.roles().get(path) == role) {
                found.put(path, visibleContent(project, path));
            }
        }
        return found;
    }

    private static byte[] visibleContent(ProjectFolder project, String path) throws IOException {
        Path file = project.project().resolve(path);
        byte[] content = Files.readAllBytes(file);
        if (!path.endsWith(".java") && !path.endsWith(".md")) {
            return project.isCutPage(path) ? PublicText.of(path, content) : content;
        }
        String text = ProjectSources.text(file);
        String visible = path.endsWith(".md") ? Cuts.cut(path, text) : project.visibleText(path);
        byte[] cut = visible.equals(text) ? content : visible.getBytes(StandardCharsets.UTF_8);
        return project.isCutPage(path) ? PublicText.of(path, cut) : cut;
    }

    private void addPom(ProjectPom generated) {
        if (files.containsKey(POM)) {
            Optional<String> missing = ProjectPom.missing(TextFile.decode(files.get(POM)), files.keySet());
            if (missing.isEmpty()) {
                return;
            }
            notes.add("your pom.xml needs " + missing.get() + ", which learners do not get. They get a generated one");
        }
        files.put(POM, generated.text().getBytes(StandardCharsets.UTF_8));
        // The generated pom compiles UTF-8.
        files.replaceAll((path, content) ->
                path.endsWith(".java") ? TextFile.decode(content).getBytes(StandardCharsets.UTF_8) : content);
    }

    /** By path from the folder of its {@link #place}. */
    SortedMap<String, byte[]> files() {
        return files;
    }

    /** The sources that learners edit. */
    List<String> starter() {
        return starter.keySet().stream()
                .filter(path -> path.endsWith(".java") && (place.folder() + path).startsWith(place.sources()))
                .map(path -> TextFile.decode(starter.get(path)))
                .toList();
    }

    ProjectPlace place() {
        return place;
    }

    /** What the teacher should know. */
    List<String> notes() {
        return notes;
    }
}
