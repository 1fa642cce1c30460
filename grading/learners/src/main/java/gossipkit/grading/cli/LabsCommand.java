package gossipkit.grading.cli;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import gossipkit.grading.push.Push;
import gossipkit.grading.report.text.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kit labs}. */
@Command(
        name = "labs",
        description = "List the labs of this kit, with your last score in each.",
        exitCodeList = {"0:done", "2:wrong usage", "4:the grader itself failed"})
final class LabsCommand extends Subcommand {

    @Option(names = "--begun", description = "Print only the names of the labs that you have begun, for a script.")
    private boolean begun;

    /** The workflows add this to {@code --begun}: the three components of a {@link Push}. */
    @Option(names = "--push", arity = "3", hidden = true)
    private List<String> push = List.of();

    @Override
    protected ExitStatus execute() {
        if (begun) {
            begunLabs().forEach(terminal::println);
            return ExitStatus.OK;
        }
        Labs.flagship().terms().course().ifPresent(name -> terminal.println(name + "\n"));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("lab", "hours", "last score", "about", "")));
        for (Lab lab : Labs.all()) {
            rows.add(List.of(
                    lab.id(),
                    lab.hoursInCourse().text(),
                    LastScores.of(equipment.kit()).find(lab).orElse("-"),
                    lab.title()
                            + lab.terms()
                                    .deadline()
                                    .map(time -> " (due " + time + ")")
                                    .orElse(""),
                    instructions(lab)));
        }
        terminal.print(new Columns(Set.of()).text(rows));
        return ExitStatus.OK;
    }

    private List<Lab> begunLabs() {
        List<Lab> labs = Labs.all().stream()
                .filter(new StarterChanges(equipment.kit())::hasWork)
                .toList();
        return push.isEmpty()
                ? labs
                : new WorkflowLabs(equipment.kit(), new Push(push.get(0), push.get(1), push.get(2)), terminal::notice)
                        .among(labs, Instant.now());
    }

    private String instructions(Lab lab) {
        KitFolder kit = equipment.kit();
        if (ActiveCourse.owns(lab.id())) {
            return kit.startingPoint(lab).toString();
        }
        return kit.project(lab).map(ProjectPlace::folder).orElse("exercise/" + lab + "/README.md");
    }
}
