package gossipkit.grading.instructor.publish;

import static gossipkit.grading.instructor.publish.Contents.README;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.imported.FileRole;
import gossipkit.grading.core.imported.ProjectFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.ProjectJar;
import gossipkit.grading.core.owntests.PublicMutants;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.mutation.GradedMutants;
import gossipkit.grading.report.text.MarkdownText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Hands out an imported lab in the instructor's own project layout. Each file's role decides if it is secret. */
record ProjectForm(Lab lab) implements HandoutForm {

    @Override
    public Optional<String> problemOfStarter(GradeReport report) {
        return report.isPerfect() ? Optional.of("it gets all points") : Optional.empty();
    }

    /** A teacher's starter may lack a class, or not compile. */
    @Override
    public boolean accepts(Ungradable starter) {
        return starter.verdict().hasScore();
    }

    @Override
    public Optional<ProjectFiles> standalone(KitFolder kit, boolean isOnlyLab, Optional<ProjectPlace> oldPlace)
            throws IOException {
        return Optional.of(new ProjectFiles(kit, lab, isOnlyLab, oldPlace));
    }

    /** For a handout that already has this lab in the kit's modules: adds the given files and tests to read. */
    @Override
    public void addToModules(Path root, HandoutFiles files) throws IOException {
        ProjectFolder project = new ProjectFolder(root);
        SortedMap<String, byte[]> given = ProjectContent.read(project, FileRole.GIVEN);
        given.putAll(ProjectContent.read(project, FileRole.TESTS));
        new LeakSearch(project).requireNoneIn(given);
        String instructions = given.containsKey(README)
                ? TextFile.decode(given.remove(README))
                : "# " + MarkdownText.escape(lab.title());
        given.forEach((path, content) ->
                files.ofTeachers().put((path.endsWith(".java") ? "tests/" : "exercise/") + lab + "/" + path, content));
        String notice = Resource.text(ProjectForm.class, "project/imported-anew.txt");
        files.add("exercise/" + lab + "/" + README, instructions.strip() + notice.replace("{lab}", lab.id()));
    }

    @Override
    public SortedMap<String, byte[]> graderEntries(KitFolder kit, boolean withHidden) throws IOException {
        // Mutants grade a tests-only lab, so none of its packages needs the teacher's tests.
        SortedMap<String, byte[]> entries = withHidden && !lab.isTestsOnly()
                ? lab.project().entries()
                : new PublicProject(lab).entries(new LeakSearch(new ProjectFolder(kit.rootOf(lab))));
        if (lab.isTestsOnly()) {
            entries.put(
                    ProjectJar.rootOf(lab.id()) + ProjectJar.Folder.INDEX.path(false) + PublicMutants.FILE,
                    Json.MAPPER.writeValueAsBytes(new GradedMutants(kit, lab).published(withHidden)));
        }
        return entries;
    }

    /** Empty: a project's names and lines may also occur in the kit's public files, and would be false alarms. */
    @Override
    public List<Path> secretSources(KitFolder kit) {
        return List.of();
    }

    /** Exempts the project, whose classes may be named like those of a built-in reference. */
    @Override
    public void exemptFromSearch(Set<String> paths) {
        paths.removeIf(path -> path.contains(ProjectJar.rootOf(lab.id())));
    }

    /** In a handout that has this lab in the kit's modules, learners' code needs the given types that it got there. */
    @Override
    public boolean keeps(String path) {
        return path.matches("exercise/src/main/(resources|java/gossipkit/" + lab + ")/.*");
    }
}
