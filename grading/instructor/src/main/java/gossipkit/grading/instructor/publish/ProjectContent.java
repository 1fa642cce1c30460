package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.PrivateTextFilter;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.imported.ProjectSources;
import gossipkit.grading.core.imported.StarterFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.TypeReferences;
import gossipkit.grading.importer.building.BuildTool;
import gossipkit.grading.importer.building.HandoutDraft;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the files of an imported project that learners get: the starter, given files and visible tests. A named
 * starter is a folder that the teacher chose as the starter at the import, which makes all of it public.
 */
public final class ProjectContent {

    private final SortedMap<String, byte[]> byTeachersPath = new TreeMap<>();
    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final SortedMap<String, byte[]> starter = new TreeMap<>();
    private final ProjectLayout layout;

    /** @param earlierPlace the project's place in the handout that is updated; empty for a new handout */
    ProjectContent(ProjectFolder project, Path starterFolder, Optional<ProjectPlace> earlierPlace) throws IOException {
        SortedMap<String, byte[]> given = read(project, FileRole.GIVEN);
        SortedMap<String, byte[]> tests = read(project, FileRole.TESTS);
        given.putAll(tests);
        SortedMap<String, byte[]> fromStarter = starterFiles(project, starterFolder);
        Set<String> testFiles = new HashSet<>(tests.keySet());
        Set<String> learnersEdit = new HashSet<>(fromStarter.keySet());
        learnersEdit.removeIf(path -> project.hasNamedStarter() && !project.isCode(path));
        fromStarter.keySet().stream()
                .filter(path -> project.isCode(path) && isTestSource(path, fromStarter.get(path)))
                .forEach(testFiles::add);
        // If the starter has a copy of a given file, learners get that copy, and do not edit it.
        for (String path : List.copyOf(given.keySet())) {
            project.copyInStarter(path)
                    .map(file -> PathOrder.nameIn(starterFolder, file))
                    .ifPresent(copy -> {
                        given.remove(path);
                        learnersEdit.remove(copy);
                        if (tests.containsKey(path)) {
                            testFiles.add(copy);
                        }
                    });
        }
        if (!project.hasNamedStarter()) {
            fromStarter.keySet().removeAll(given.keySet());
            learnersEdit.removeAll(given.keySet());
        }
        if (project.isTestsOnly()) {
            // Learners must test the code that the mutants are made from, also after the teacher has changed it.
            for (String path : read(project, FileRole.LEARNER).keySet()) {
                String target = project.copyInStarter(path)
                        .map(file -> PathOrder.nameIn(starterFolder, file))
                        .orElse(path);
                fromStarter.put(target, Files.readAllBytes(project.project().resolve(path)));
                learnersEdit.remove(target);
            }
        }
        byTeachersPath.putAll(given);
        byTeachersPath.putAll(fromStarter);
        SortedMap<String, byte[]> withoutJavaData = new TreeMap<>(byTeachersPath);
        withoutJavaData.keySet().removeIf(path -> path.endsWith(".java") && !project.isCode(path));
        layout = new ProjectLayout(
                withoutJavaData,
                testFiles,
                Optional.of(new ProjectLayout.NamedStarter(fromStarter.keySet(), project.texts(FileRole.LEARNER)))
                        .filter(any -> project.hasNamedStarter()),
                earlierPlace);
        byTeachersPath.forEach((path, content) -> {
            String target = layout.pathOf(path);
            (learnersEdit.contains(path) ? starter : files).put(target, byTeachersPath.getOrDefault(target, content));
        });
        starter.keySet().removeAll(files.keySet());
        files.putAll(starter);
        files.replaceAll(WrapperScripts::withLineEnds);
    }

    /** The project of the imported lab in that folder, as a new handout would have it. */
    public static HandoutDraft ofNewHandout(Path lab) throws IOException {
        ProjectContent content = new ProjectContent(new ProjectFolder(lab), lab.resolve("starter"), Optional.empty());
        SortedMap<String, byte[]> files = new TreeMap<>(content.files);
        if (content.whyPomIsReplaced().isPresent()) {
            files.remove("pom.xml");
        }
        return new HandoutDraft(files, content.layout.sources(), content.ownBuild(), content.whyPomIsReplaced());
    }

    /** The tool of the teacher's build, if learners can use that. Maven comes first in a project that has both. */
    Optional<BuildTool> ownBuild() {
        if (BuildTool.MAVEN.builds(files.keySet())) {
            return whyPomIsReplaced().isEmpty() ? Optional.of(BuildTool.MAVEN) : Optional.empty();
        }
        // A build beside folders such as "solution" and "starter" expects its sources in them. One inside does not.
        boolean findsSources = layout.keepsPaths() || !BuildTool.GRADLE.builds(byTeachersPath.keySet());
        return findsSources && BuildTool.GRADLE.builds(files.keySet())
                ? Optional.of(BuildTool.GRADLE)
                : Optional.empty();
    }

    Optional<String> whyPomIsReplaced() {
        return Optional.ofNullable(files.get("pom.xml"))
                .flatMap(pom -> ProjectPom.missing(TextFile.decode(pom), files.keySet()))
                .map(missing ->
                        "your pom.xml needs " + missing + ", which learners do not get. They get a generated one");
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

    private static boolean isTestSource(String path, byte[] content) {
        return path.matches("(src/)?tests?/.*") || new TypeReferences(TextFile.decode(content)).mayDeclareTests();
    }

    /** The files with that role, without the parts that are private. */
    static SortedMap<String, byte[]> read(ProjectFolder project, FileRole role) throws IOException {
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
        if (!project.isCode(path) && !path.endsWith(".md")) {
            return project.isCutPage(path) ? PrivateTextFilter.of(path, content) : content;
        }
        String text = ProjectSources.text(file);
        String visible = path.endsWith(".md") ? Cuts.cut(path, text) : project.visibleText(path);
        byte[] cut = visible.equals(text) ? content : visible.getBytes(StandardCharsets.UTF_8);
        return project.isCutPage(path) ? PrivateTextFilter.of(path, cut) : cut;
    }

    SortedMap<String, byte[]> byTeachersPaths() {
        return byTeachersPath;
    }

    /** All files, by the learners' paths. */
    SortedMap<String, byte[]> files() {
        return files;
    }

    /** The files that learners edit. */
    SortedMap<String, byte[]> starter() {
        return starter;
    }

    ProjectLayout layout() {
        return layout;
    }
}
