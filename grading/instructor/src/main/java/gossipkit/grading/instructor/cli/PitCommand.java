package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.mutation.PitFindings;
import gossipkit.grading.mutation.PitLookup;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code kit pit}: runs PIT on references and variants, as the last step of {@code mvn -Pmutation verify}. */
@Command(name = "pit", hidden = true, description = "Run PIT where there are no current results, for kit report.")
final class PitCommand extends Subcommand {

    @Option(names = "--lab", defaultValue = "*", paramLabel = "LAB", description = "The lab, or * for all.")
    private String lab;

    @Override
    protected ExitStatus execute() {
        KitFolder kit = equipment.kit();
        PitLookup pit = new PitLookup(kit, List.of(), terminal.err()::println);
        List<Lab> chosen = lab.equals("*") ? Labs.allWhole() : List.of(Labs.whole(lab));
        List<CheckCatalogue> labs = chosen.stream().map(equipment.checks()).toList();
        try (ProgressLine progress = terminal.progress("PIT on references")) {
            pit.updateReferences(labs, new PitProgress(progress));
        }
        try (ProgressLine progress = terminal.progress("PIT on variants")) {
            pit.updateVariants(labs, new PitProgress(progress));
        }
        for (CheckCatalogue checks : labs) {
            PitFindings found = pit.find(checks);
            terminal.println(checks.lab() + ": PIT on the reference "
                    + found.reference().text() + ", on the variants " + found.variantsText());
            found.problems().forEach(terminal::println);
        }
        return ExitStatus.OK;
    }
}
