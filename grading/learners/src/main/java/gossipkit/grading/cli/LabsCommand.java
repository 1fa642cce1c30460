package gossipkit.grading.cli;

import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.report.text.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code kit labs}. */
@Command(
        name = "labs",
        description = "List the labs of this kit, with your last score in each.",
        exitCodeList = {"0:done", "2:wrong usage", "4:the grader itself failed"})
final class LabsCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    LabsCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        Labs.flagship()
                .terms()
                .course()
                .ifPresent(name -> spec.commandLine().getOut().println(name + "\n"));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("lab", "hours", "last score", "about", "")));
        for (Lab lab : Labs.all()) {
            rows.add(List.of(
                    lab.id(),
                    lab.hours().text(),
                    LastScores.of(equipment.kit()).find(lab).orElse("-"),
                    lab.title()
                            + lab.terms()
                                    .deadline()
                                    .map(time -> " (due " + time + ")")
                                    .orElse(""),
                    ActiveCourse.owns(lab.id())
                            ? equipment
                                    .kit()
                                    .instructions(lab)
                                    .resolve("README.md")
                                    .toString()
                            : "exercise/" + lab + "/README.md"));
        }
        spec.commandLine().getOut().print(new Columns(Set.of()).text(rows));
        spec.commandLine().getOut().flush();
        return ExitStatus.OK.code();
    }
}
