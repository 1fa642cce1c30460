package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.publish.Card;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kit pack}. */
@Command(
        name = "pack",
        description = {
            "Print the exercise card: JSON that describes one lab to a learning platform.",
            "kit verify --pack FILE checks that the card is true."
        },
        exitCodeList = {"0:done", "2:wrong usage, or a handout: it has no mutants", "4:the grader itself failed"})
final class PackCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Mixin
    private Options.WhichLab lab;

    @Option(names = "--out", paramLabel = "FILE", description = "Write it to that file instead.")
    private Path out;

    PackCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        String card = JsonText.of(
                Card.of(equipment.kit(), lab.one(), equipment.mutants().get()));
        if (out == null) {
            spec.commandLine().getOut().print(card);
            spec.commandLine().getOut().flush();
        } else {
            OutputFolder.writeFile(out, card);
        }
        return ExitStatus.OK.code();
    }
}
