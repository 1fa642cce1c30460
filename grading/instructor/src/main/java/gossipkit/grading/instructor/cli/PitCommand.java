package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.instructor.mutation.PitFindings;
import gossipkit.grading.instructor.mutation.PitLookup;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kit pit}: the last step of {@code mvn -Pmutation verify}. */
@Command(name = "pit", hidden = true, description = "Run PIT where there are no current results, for kit report.")
final class PitCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Option(names = "--lab", defaultValue = "*", paramLabel = "LAB", description = "The lab, or * for all.")
    private String lab;

    PitCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        KitFolder kit = equipment.kit();
        PrintWriter err = spec.commandLine().getErr();
        PrintWriter out = spec.commandLine().getOut();
        PitLookup pit = new PitLookup(kit, List.of(), err::println);
        List<Lab> chosen = lab.equals("*") ? Labs.all() : List.of(Labs.of(lab));
        List<CheckCatalogue> labs = chosen.stream().map(equipment.checks()).toList();
        try (ProgressLine progress = new ProgressLine(err, "PIT")) {
            pit.update(labs, progress::show);
        }
        for (CheckCatalogue checks : labs) {
            PitFindings found = pit.find(checks);
            out.println(checks.lab() + ": PIT on the reference "
                    + found.reference().text() + ", on the variants " + found.variantsText());
            found.problems().forEach(out::println);
            out.flush();
        }
        return ExitStatus.OK.code();
    }
}
