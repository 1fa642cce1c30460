package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.Options;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.sandbox.IsolatedSubjects;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.card.Card;
import gossipkit.grading.instructor.card.CardVerification;
import gossipkit.grading.instructor.review.LabReview;
import gossipkit.grading.report.text.Paint;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code kit verify}. */
@Command(
        name = "verify",
        description =
                "Check the labs: the reference gets 100 points, each mutant is caught, the instructions match lab.yaml, and more.",
        exitCodeList = {"0:everything is ok", "1:something is BROKEN", "2:wrong usage", "4:the grader itself failed"})
final class VerifyCommand extends Subcommand {

    private static final String FLAW_INDENT = " ".repeat(10);

    @Option(
            names = "--seeds",
            paramLabel = "K",
            description =
                    "Number of seeds for grading the reference and each correct variant (default 20; with --quick, 1)."
                            + " Each mutant is graded with a fifth of them, at most 50.")
    private Optional<Integer> seeds = Optional.empty();

    @Option(
            names = "--quick",
            description =
                    "Check only the references, starters, classic mistakes and the sandbox, but no other correct solution."
                            + " This takes under a minute.")
    private boolean quick;

    @Mixin
    private Options.WhichLab lab;

    @Option(
            names = "--pack",
            paramLabel = "FILE",
            description = "Only check that this exercise card from kit pack is true.")
    private Path card;

    @Override
    protected ExitStatus execute() {
        if (seeds.orElse(1) < 1) {
            throw new UsageError("--seeds must be at least 1: " + seeds.get());
        }
        return (card == null ? verifyKit() : verifyCard()) ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private boolean verifyKit() {
        boolean kept = true;
        for (Lab one : lab.allWhole()) {
            terminal.println(one + ": " + one.title());
            kept &= verify(one);
        }
        try (IsolatedSubjects isolated = equipment.isolated().get()) {
            terminal.println("On this machine, submissions run in a separate process "
                    + isolated.box().text());
        }
        return kept;
    }

    private boolean verify(Lab one) {
        try (ProgressLine progress = terminal.progress(one.id())) {
            LabReview review = new LabReview(equipment, one, showAfter(progress), progress::show);
            return quick ? review.runQuickly(seeds.orElse(1)) : review.run(seeds.orElse(20));
        }
    }

    private boolean verifyCard() {
        JsonNode document = Card.read(card);
        CardVerification verification = new CardVerification(
                equipment.kit(), equipment.mutants().get(), equipment.outcomes(Card.labOf(document)));
        try (ProgressLine progress = terminal.progress("mutants")) {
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
        Paint paint = terminal.paint();
        String mark =
                finding.isAdvice() ? paint.weak("advice") : finding.kept() ? paint.good("ok    ") : paint.bad("BROKEN");
        terminal.println(mark + "  " + finding.promise() + ": " + finding.detail());
        finding.flaws()
                .forEach(flaw -> terminal.println(
                        FLAW_INDENT + flaw.describe(equipment.kit().root())));
    }
}
