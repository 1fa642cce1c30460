package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.imported.CheckLimits;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.remote.testrunner.CallLimits;
import gossipkit.grading.report.text.MarkdownText;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The imported labs that a handout has as standalone projects, and the pages that the kit adds for them. */
final class HandoutProjects {

    private static final String ATTRIBUTES = "* text=auto eol=lf\n*.cmd text eol=crlf\n*.jar binary\n";

    private final Map<Lab, ProjectFiles> projects = new LinkedHashMap<>();

    /** A lab that the earlier handout has in the kit's modules stays there, even if it was imported anew. */
    HandoutProjects(KitFolder kit, List<Lab> labs, Optional<HandoutRepository> earlier) throws IOException {
        for (Lab lab : labs) {
            Optional<ProjectPlace> place =
                    earlier.map(handout -> handout.places().get(lab.id()));
            boolean isNew =
                    earlier.filter(handout -> handout.labs().contains(lab)).isEmpty();
            if (isNew || place.isPresent()) {
                HandoutForm.of(lab)
                        .standalone(kit, labs.size() == 1, place)
                        .ifPresent(files -> projects.put(lab, files));
            }
            if (place.isPresent() && !projects.containsKey(lab)) {
                String why = "it has the lab " + lab + " as a project, and this course has another lab of that name";
                throw earlier.orElseThrow().refusal(why);
            }
        }
    }

    Map<Lab, ProjectFiles> byLab() {
        return projects;
    }

    /** The paths in the handout of the files that learners edit. */
    List<String> edited() {
        return projects.values().stream()
                .flatMap(project -> project.files().keySet().stream()
                        .map(project.place().folder()::concat)
                        .filter(path -> !project.place().given().contains(path)))
                .toList();
    }

    /** The projects' files and libraries, and the list of their locations, by path in the handout. */
    SortedMap<String, byte[]> files() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        ObjectNode places = Json.MAPPER.createObjectNode();
        projects.forEach((lab, project) -> {
            places.putPOJO(lab.id(), project.place());
            if (!project.place().folder().isEmpty()) {
                // The kit's rule for line ends must not change the data of tests.
                files.put("labs/.gitattributes", "* !text !eol\n".getBytes(StandardCharsets.UTF_8));
            }
            project.files().forEach((path, content) -> files.put(project.place().folder() + path, content));
            lab.project().entries().forEach((path, content) -> {
                if (PublicProject.isLibrary(path)) {
                    files.put(Contents.JARS + Project.pathInHandout(path), content);
                }
            });
        });
        if (!projects.isEmpty()) {
            files.put(ProjectPlace.FILE, JsonText.of(places).getBytes(StandardCharsets.UTF_8));
            files.put("grading/.gitattributes", ATTRIBUTES.getBytes(StandardCharsets.UTF_8));
        }
        return files;
    }

    /** The name of the only lab, or else of the course. */
    String title() {
        Lab first = projects.keySet().iterator().next();
        return projects.size() == 1 ? first.title() : first.terms().course().orElse("Labs");
    }

    /** For the first page: a table of the labs. */
    String overview() {
        StringBuilder text = new StringBuilder("| lab | title | instructions | your code |\n|---|---|---|---|\n");
        projects.forEach((lab, project) -> {
            String pages = project.files().keySet().stream()
                    .filter(path ->
                            path.matches("(?i)(\\.?docs/)?[^/]+\\.(md|pdf|html?|adoc|rst|docx?|odt)|readme[^/]*"))
                    .map(path -> link(project.place().folder() + path))
                    .collect(Collectors.joining(", "));
            text.append("| `%s` | %s | %s | %s |\n"
                    .formatted(
                            lab,
                            MarkdownText.escape(lab.title()),
                            pages,
                            link(
                                    lab.isTestsOnly()
                                            ? project.place().tests()
                                            : project.place().sources())));
        });
        return text + "\n[How your work is graded](" + KitFolder.GRADING_PAGE + ") has the commands and the points.\n";
    }

    private static String link(String path) {
        String target = path.isEmpty() ? "./" : path;
        return "[" + MarkdownText.escape(target) + "]("
                + URLEncoder.encode(target, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("%2F", "/") + ")";
    }

    String gradingPage(List<Lab> labs) {
        Optional<Lab> withCode = labs.stream().filter(lab -> !lab.isTestsOnly()).findFirst();
        return Resource.text(
                        HandoutProjects.class, withCode.isPresent() ? "project/README.md" : "project/tests-only.md")
                .replace("{lab}", withCode.orElse(labs.get(0)).id())
                .replace("{labs}", labs.stream().map(this::sectionOf).collect(Collectors.joining("\n")));
    }

    /** For a lab in the kit's modules, the first page has the command. */
    private String testsWithoutGrader(Lab lab) {
        if (!projects.containsKey(lab)) {
            return "";
        }
        String folder = projects.get(lab).place().folder();
        String command = projects.get(lab).testCommand();
        return "To run the tests without the grader, as your editor does, type `" + command + "`"
                + (folder.isEmpty() ? "" : " in `" + folder + "`")
                + (command.startsWith("./") ? " (on Windows, `" + command.replace('/', '\\') + "`)" : "") + ".\n\n";
    }

    private String sectionOf(Lab lab) {
        CheckCatalogue checks = CheckCatalogue.of(lab);
        StringBuilder text = new StringBuilder("## " + MarkdownText.escape(lab.title()) + " (`" + lab + "`)\n\n");
        text.append(testsWithoutGrader(lab));
        text.append(new CourseInstructions(lab).terms());
        text.append("To pass, you need " + lab.passMark() + " % of the points.");
        if (lab.isTestsOnly()) {
            return text
                    + Resource.text(HandoutProjects.class, "project/tests-only.txt")
                            .replace("{lab}", lab.id());
        } else if (checks.checks().stream().anyMatch(CheckInfo::hidden)) {
            text.append(
                    " Only your instructor has the hidden tests, so your grade may differ from the score that you see.");
        }
        text.append("\n\n| task | name | points | visible tests | hidden tests |\n|---|---|---|---|---|\n");
        for (Item task : lab.items()) {
            long hidden = checks.of(task).stream().filter(CheckInfo::hidden).count();
            text.append("| %s | `%s` | %s | %s | %s |\n"
                    .formatted(
                            task.task(),
                            task.id(),
                            task.points(),
                            checks.of(task).size() - hidden,
                            hidden));
        }
        return text + "\n" + limits(lab);
    }

    private static String limits(Lab lab) {
        CallLimits limits = CheckLimits.withoutTimeout(lab);
        Duration computingOfTest = CheckLimits.computing(lab, true);
        return String.format(
                Locale.ROOT,
                Resource.text(HandoutProjects.class, "project/limits.txt"),
                limits.steps(),
                limits.calls(),
                computingOfTest.toSeconds(),
                CheckLimits.computing(lab, false).toSeconds(),
                CheckLimits.computingOfTask(lab.limitFactor(), computingOfTest).toSeconds());
    }
}
