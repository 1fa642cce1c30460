package gossipkit.grading.cli;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Subject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.PrintedText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code kit replay}. */
@Command(
        name = "replay",
        description = "Repeat exactly one run of a check, and draw it.",
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {
            "0:it breaks no rule",
            "1:it fails",
            "2:wrong usage",
            "3:the subject cannot be loaded",
            "4:the grader itself failed"
        })
final class ReplayCommand implements Callable<Integer> {

    private final Equipment equipment;

    @Spec
    private CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description = {
                "The token of a failing run: copy it from the report, after \"kit replay\".",
                "Or the name of a check, as reports show it."
            })
    private String run;

    private Subject subject;
    private Lab lab;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SUBJECT",
            defaultValue = "exercise",
            description = "As for kit grade (default: exercise).")
    private String argument;

    @Option(names = "--html", paramLabel = "FILE", description = "Also write an HTML page of the run, step by step.")
    private Path html;

    @Mixin
    private Options.AnySeed seed;

    @Mixin
    private IsolationOption isolation;

    @Mixin
    private Options.Hint hint;

    ReplayCommand(Equipment equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        subject = equipment.subjects().parse(argument);
        lab = subject.lab();
        IsolationOption.Use<Told> replay = equipment
                .checks()
                .apply(lab)
                .check(run)
                .map(check -> play(check, seed.seed()))
                .orElseGet(() -> repeat(token(), false));
        int hintSteps = hint.steps();
        try {
            Told told = isolation.with(equipment, subject, replay);
            if (html != null) {
                OutputFolder.writeFile(html, ReplayHtml.of(argument, told.result(), told.seedIsHidden(), hintSteps));
            }
            return show(told, hintSteps);
        } catch (Ungradable why) {
            return NotLoaded.tell(spec, why).code();
        }
    }

    private record Told(CheckResult result, String printed, boolean seedIsHidden) {}

    private Token token() {
        if (run.indexOf(Token.SEPARATOR) < 0) {
            throw new UsageError("the lab " + lab + " has no check " + run
                    + "; if it is one of another lab, add that lab's name: kit replay " + run + " LAB");
        }
        return Token.parse(run);
    }

    /** A check without arguments has one run. Of the others, it takes a grade to find one that fails. */
    private IsolationOption.Use<Told> play(CheckInfo check, Seed seed) {
        if (check.method().getParameterCount() == 0) {
            return repeat(new Token(check.id(), seed.value(), SampleJson.write(List.of())), seed.hidden());
        }
        return (subjects, where) -> {
            try (LoadedSubject loaded = subjects.load(subject.sources())) {
                SuiteResult result = equipment.suite(lab).run(loaded, seed.value(), List.of(check), Progress.NONE);
                return new Told(result.checks().get(0), result.printed(), seed.hidden());
            }
        };
    }

    private IsolationOption.Use<Told> repeat(Token token, boolean seedIsHidden) {
        return (subjects, where) -> {
            try (LoadedSubject loaded = subjects.load(subject.sources());
                    PrintedOutput printed = new PrintedOutput()) {
                CheckResult result = equipment.replay(lab).run(loaded, token);
                return new Told(result, printed.text(), seedIsHidden);
            }
        };
    }

    private int show(Told told, int hintSteps) {
        CheckResult result = told.result();
        PrintWriter screen = spec.commandLine().getOut();
        Paint paint = Terminal.paint(spec);
        FailureText text = new FailureText(paint, argument, hintSteps);
        CheckReport full = CheckReport.of(result);
        CheckReport check = told.seedIsHidden() ? full.withoutSeed() : full;
        if (result.passed()) {
            screen.println("  " + check.id() + "  " + paint.good("PASSED") + ": no rule is broken");
            text.drawing(check).forEach(screen::println);
        } else {
            screen.print(text.full(check));
            text.furtherHints(List.of(check)).ifPresent(screen::println);
        }
        screen.print(PrintedText.of(check.showsPrinted() ? "" : told.printed()));
        if (html != null) {
            screen.println("written: " + html);
        }
        screen.flush();
        return (result.passed() ? ExitStatus.OK : ExitStatus.BELOW).code();
    }
}
