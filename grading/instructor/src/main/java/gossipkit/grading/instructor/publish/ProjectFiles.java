package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.importer.building.BuildTool;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.commons.io.FilenameUtils;

/** An imported project as a handout has it: its {@link ProjectContent}, checked for leaks, and a working pom. */
final class ProjectFiles {

    private static final String POM = "pom.xml";

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final ProjectPlace place;
    private final BuildTool tool;

    /** A handout's only lab can be its root. If the handout is updated, the project stays in {@code oldPlace}. */
    ProjectFiles(KitFolder kit, Lab lab, boolean isOnlyLab, Optional<ProjectPlace> oldPlace) throws IOException {
        ProjectFolder project = new ProjectFolder(kit.rootOf(lab));
        ProjectContent content = new ProjectContent(project, kit.exercise(lab), oldPlace);
        new LeakSearch(project).requireNoneIn(content.byTeachersPaths());
        ProjectLayout layout = content.layout();
        files.putAll(content.files());
        boolean fitsRoot = isOnlyLab && files.keySet().stream().noneMatch(path -> path.matches("(?i)grading/.*"));
        String folder = oldPlace.map(ProjectPlace::folder).orElse(fitsRoot ? "" : "labs/" + lab + "/");
        content.whyPomIsReplaced().ifPresent(notes::add);
        tool = content.ownBuild().orElse(BuildTool.MAVEN);
        // An update must not take away the pom with which learners have built a Gradle project so far.
        boolean hadPom =
                oldPlace.filter(old -> old.given().contains(folder + POM)).isPresent();
        if (content.ownBuild().isEmpty() || hadPom && !files.containsKey(POM)) {
            addPom(new ProjectPom(lab, layout, folder), project);
        }
        addGitSettings(kit);
        String ownTests = layout.tests() + lab.project().outline().mainFolder();
        if (lab.isTestsOnly() && files.keySet().stream().noneMatch(path -> path.startsWith(ownTests))) {
            // git keeps no empty folder.
            files.put(ownTests + ".gitkeep", new byte[0]);
        }
        PublicProject.hiddenTasks(lab).stream()
                .filter(task -> !lab.isTestsOnly())
                .forEach(task -> notes.add("only hidden tests earn the points of the task " + task
                        + ", so the score that learners see leaves it out"));
        place = new ProjectPlace(
                folder,
                folder + layout.sources(),
                folder + layout.tests(),
                lab.java().number(),
                files.keySet().stream()
                        .filter(path -> !content.starter().containsKey(path))
                        .map(folder::concat)
                        .toList(),
                layout.followsStarter());
    }

    private void addPom(ProjectPom generated, ProjectFolder project) {
        // The teacher's settings for Maven belong to the pom that this one replaces.
        files.keySet().removeIf(path -> path.startsWith(".mvn/"));
        files.putAll(MavenWrapper.files());
        files.put(POM, generated.text().getBytes(StandardCharsets.UTF_8));
        // The generated pom compiles UTF-8.
        files.replaceAll((path, content) ->
                project.isCode(path) ? TextFile.decode(content).getBytes(StandardCharsets.UTF_8) : content);
    }

    /** A starter's own settings stay. */
    private void addGitSettings(KitFolder kit) throws IOException {
        if (WrapperScripts.areAmong(files.keySet())) {
            files.putIfAbsent(".gitattributes", WrapperScripts.attributes().getBytes(StandardCharsets.UTF_8));
        }
        List<String> gradleScripts = BuildTool.GRADLE.scriptsAmong(files.keySet());
        if (!gradleScripts.isEmpty()) {
            String ignored = gradleScripts.stream()
                    .map(script -> "/" + FilenameUtils.getPath(script) + "build/\n")
                    .collect(Collectors.joining("", ".gradle/\n.kotlin/\n", ""));
            byte[] ofKit = PortableFiles.read(kit.root().resolve(Contents.OVERLAY + "/.gitignore"));
            files.putIfAbsent(".gitignore", (TextFile.decode(ofKit) + ignored).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** What learners type in the project's folder to run its tests. */
    String testCommand() {
        return tool.testCommand(files.keySet());
    }

    /** All files, by their paths relative to the project's folder in the handout. */
    SortedMap<String, byte[]> files() {
        return files;
    }

    ProjectPlace place() {
        return place;
    }

    /** Messages for the instructor who writes the handout. */
    List<String> notes() {
        return notes;
    }
}
