package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.instructor.batch.ResultsFormat;
import gossipkit.grading.instructor.clones.Look;
import gossipkit.grading.instructor.collect.Deliveries;
import gossipkit.grading.instructor.collect.Returner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit return}. */
@Command(
        name = "return",
        description = {
            "Push each report to the branch " + Look.FEEDBACK + " of the repository that collect has fetched.",
            "It has your comments, but no final mark, no reason from --adjust, and nothing of hidden checks or a hidden"
                    + " seed. It uses git as collect does. The exit code is 1 if a report was not returned."
        })
final class ReturnCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "The results folder of a batch.")
    private Path results;

    @Option(names = "--dry-run", description = "Only list which report would go where.")
    private boolean dryRun;

    @Override
    protected ExitStatus execute() throws InterruptedException, IOException {
        ResultsFormat.requireKnown(results);
        Deliveries deliveries = Deliveries.read(results);
        deliveries.skipped().forEach(why -> terminal.notice("skipped: " + why));
        boolean isComplete = dryRun ? list(deliveries) : push(deliveries);
        return isComplete && deliveries.skipped().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private boolean list(Deliveries deliveries) {
        deliveries.reports().forEach(report -> terminal.println(report.folderIn(results) + " -> " + report.url()));
        terminal.println("reports for the branch " + Look.FEEDBACK + ": "
                + deliveries.reports().size() + ". Nothing was pushed");
        return true;
    }

    private boolean push(Deliveries deliveries) throws InterruptedException, IOException {
        List<Returner.Result> all;
        try (ProgressLine progress = terminal.progress("returned")) {
            all = new Returner(results, deliveries).run(progress);
        }
        List<String> failures = all.stream()
                .flatMap(result ->
                        result instanceof Returner.Result.Failed(String message) ? Stream.of(message) : Stream.empty())
                .toList();
        failures.forEach(terminal::notice);
        int skipped = deliveries.skipped().size();
        terminal.println("reports: " + Collections.frequency(all, Returner.Result.Delivered.PUSHED) + " pushed, "
                + Collections.frequency(all, Returner.Result.Delivered.UNCHANGED) + " unchanged, " + failures.size()
                + " failed"
                + (skipped == 0 ? "" : ", " + skipped + " skipped"));
        return failures.isEmpty();
    }
}
