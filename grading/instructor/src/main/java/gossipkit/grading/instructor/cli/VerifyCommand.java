package gossipkit.grading.instructor.cli;

import com.fasterxml.jackson.databind.JsonNode;
import gossipkit.grading.cli.Equipment;
import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Terminal;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.publish.Card;
import gossipkit.grading.instructor.publish.CardVerification;
import gossipkit.grading.instructor.review.LabReview;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code kit verify}. */
@Command(
        name = "verify",
        description =
                "Check the labs: the reference gets 100 points, each mutant is caught, the instructions fit, and more.",
        exitCodeList = {"0:everything is ok", "1:something is BROKEN", "2:wrong usage", "4:the grader itself failed"})
final class VerifyCommand implements Callable<Integer> {

    private static final String FLAW_INDENT = " ".repeat(10);

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--seeds",
            paramLabel = "K",
            description =
                    "Number of seeds for grading the reference and each correct variant (default 20; with --quick, 1)."
                            + " Each mutant is graded with a fifth of them, at most 50.")
    private Optional<Integer> seeds = Optional.empty();

    @Option(
            names = "--quick",
            description = "Only the references, starters and classic mistakes, and the sandbox: under a minute.")
    private boolean quick;

    @Mixin
    private Options.WhichLab lab;

    @Option(
            names = "--pack",
            paramLabel = "FILE",
            description = "Instead, check that an exercise card from kit pack is true.")
    private Path card;

    VerifyCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        if (seeds.orElse(1) < 1) {
            throw new UsageError("--seeds must be at least 1: " + seeds.get());
        }
        return (card == null ? verifyKit() : verifyCard()) ? ExitStatus.OK.code() : ExitStatus.BELOW.code();
    }

    private boolean verifyKit() {
        boolean kept = true;
        for (Lab one : lab.all()) {
            spec.commandLine().getOut().println(one + ": " + one.title());
            kept &= verify(one);
        }
        try (IsolatedSubjects isolated = equipment.isolated().get()) {
            spec.commandLine()
                    .getOut()
                    .println("On this machine, submissions run in a separate process "
                            + isolated.box().text());
        }
        return kept;
    }

    private boolean verify(Lab one) {
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), one.id())) {
            LabReview review = new LabReview(equipment, one, showAfter(progress), progress::show);
            return quick ? review.runQuickly(seeds.orElse(1)) : review.run(seeds.orElse(20));
        }
    }

    private boolean verifyCard() {
        JsonNode document = Card.read(card);
        CardVerification verification = new CardVerification(
                equipment.kit(), equipment.mutants().get(), equipment.outcomes(Card.labOf(document)));
        try (ProgressLine progress = new ProgressLine(spec.commandLine().getErr(), "mutants")) {
            return verification.run(document, showAfter(progress), progress);
        }
    }

    private Consumer<Finding> showAfter(ProgressLine progress) {
        return finding -> {
            progress.close();
            show(finding);
        };
    }

    private void show(Finding finding) {
        Paint paint = Terminal.paint(spec);
        String mark =
                finding.isAdvice() ? paint.weak("advice") : finding.kept() ? paint.good("ok    ") : paint.bad("BROKEN");
        spec.commandLine().getOut().println(mark + "  " + finding.promise() + ": " + finding.detail());
        finding.flaws()
                .forEach(flaw -> spec.commandLine()
                        .getOut()
                        .println(FLAW_INDENT + flaw.describe(equipment.kit().root())));
        spec.commandLine().getOut().flush();
    }
}
