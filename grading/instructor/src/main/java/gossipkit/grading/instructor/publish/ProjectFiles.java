package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** An imported project as a handout has it: its {@link ProjectContent}, checked for leaks, and a working pom. */
final class ProjectFiles {

    private static final String POM = "pom.xml";

    private final SortedMap<String, byte[]> files = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final ProjectPlace place;

    /** A handout's only lab can be its root. If the handout is updated, the project stays in {@code oldPlace}. */
    ProjectFiles(KitFolder kit, Lab lab, boolean isOnlyLab, Optional<ProjectPlace> oldPlace) throws IOException {
        ProjectFolder project = new ProjectFolder(kit.rootOf(lab));
        ProjectContent content = new ProjectContent(project, kit.exercise(lab), oldPlace);
        new LeakSearch(project).requireNoneIn(content.byTeachersPaths());
        ProjectLayout layout = content.layout();
        files.putAll(content.files());
        boolean fitsRoot = isOnlyLab && files.keySet().stream().noneMatch(path -> path.matches("(?i)grading/.*"));
        String folder = oldPlace.map(ProjectPlace::folder).orElse(fitsRoot ? "" : "labs/" + lab + "/");
        addPom(new ProjectPom(lab, layout, folder), project);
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

    /** Keeps the project's own pom if learners get all that it needs, and otherwise adds the generated one. */
    private void addPom(ProjectPom generated, ProjectFolder project) {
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
                project.isCode(path) ? TextFile.decode(content).getBytes(StandardCharsets.UTF_8) : content);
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
