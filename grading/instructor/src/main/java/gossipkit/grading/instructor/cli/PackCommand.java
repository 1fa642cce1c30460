package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.instructor.card.Card;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kit pack}. */
@Command(
        name = "pack",
        description = {
            "Print the exercise card: JSON that describes one lab to a learning platform.",
            "kit verify --pack FILE checks that the card is true."
        },
        exitCodeList = {"0:done", "2:wrong usage, or a handout: it has no mutants", "4:the grader itself failed"})
final class PackCommand extends Subcommand {

    @Mixin
    private Options.WhichLab lab;

    @Option(names = "--out", paramLabel = "FILE", description = "Write it to that file instead.")
    private Path out;

    @Override
    protected ExitStatus execute() {
        lab.whole().requireCodeFor("pack");
        String card = JsonText.of(
                Card.of(equipment.kit(), lab.whole(), equipment.mutants().get()));
        outputFile(out).ifPresentOrElse(file -> file.write(card), () -> terminal.print(card));
        return ExitStatus.OK;
    }
}
