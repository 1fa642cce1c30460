package gossipkit.grading.cli;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.Replay;
import gossipkit.grading.core.engine.Suite;
import gossipkit.grading.core.engine.SuiteResult;
import gossipkit.grading.core.explanation.Explainer;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.output.RecordedFile;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.debug.DebugSession;
import gossipkit.grading.debug.DebuggedRun;
import gossipkit.grading.report.html.ReplayPage;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import gossipkit.grading.report.text.PrintedText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit replay}. */
@Command(
        name = "replay",
        description = "Repeat a run of a check, and print its sequence diagram.",
        exitCodeList = {
            "0:it breaks no rule",
            "1:it fails",
            "2:wrong usage",
            "3:the subject cannot be loaded",
            "4:the grader itself failed"
        })
final class ReplayCommand extends Subcommand {

    @Parameters(
            index = "0",
            paramLabel = "RUN",
            description = {
                "last: the failures of the last grade, or of the last failed run of the JUnit tests.",
                "The name of a check: its failure in the last grade, or else a new run.",
                "A token (the long word in a report's replay command): exactly that run."
            })
    private String run;

    private Subject subject;
    private ReplayTarget target;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "SUBJECT",
            description = "As for kit grade (default: your code in the check's lab; for last, what was graded).")
    private Optional<String> argument = Optional.empty();

    @Option(names = "--html", paramLabel = "FILE", description = "Also write an HTML page of the run, step by step.")
    private Path html;

    @Option(
            names = "--debug-port",
            paramLabel = "N",
            description =
                    "After the replay, wait for a debugger on 127.0.0.1:N, and stop it in the failing call. 0 picks a free port.")
    private Optional<Integer> debugPort = Optional.empty();

    @Option(
            names = "--call",
            paramLabel = "N",
            description = "With --debug-port: stop in the call with this number in the diagram.")
    private Optional<Integer> call = Optional.empty();

    @Mixin
    private Options.AnySeed seed;

    @Mixin
    private IsolationOption isolation;

    @Mixin
    private Options.Hint hint;

    @Override
    protected ExitStatus execute() throws Ungradable {
        if (call.isPresent() && debugPort.isEmpty()) {
            throw new UsageError("--call tells a debugger where to stop: add --debug-port 5005");
        }
        Optional<RecordedFile> page = outputFile(html);
        Seed chosen = seed.seed();
        target = ReplayTarget.of(
                new LabChoice(equipment, terminal.err()),
                run,
                argument.map(equipment.subjects()::parse),
                seed.isGiven());
        subject = target.subject();
        int hintSteps = hint.steps(subject.lab());
        Optional<DebugSession> debugger = debugPort.map(port -> debugSession(port, chosen));
        Seed used = target.seed().map(Seed::of).orElse(chosen);
        // A token brings its own seed.
        boolean seedIsHidden = target.check().isPresent() && used.hidden();
        List<Told> runs = isolation.with(equipment, subject, (loader, where) -> {
            try (LoadedSubject loaded = loader.load(subject.sources())) {
                List<Told> played = new ArrayList<>(target.check()
                        .map(check -> play(loaded, check, used.value()))
                        .orElseGet(() -> repeat(loaded, target.tokens())));
                played.set(shownAmong(played), withDetails(loaded, played.get(shownAmong(played))));
                return played;
            }
        });
        Told told = runs.get(shownAmong(runs));
        page.ifPresent(file -> file.write(
                ReplayHtml.of(subject.argument(), told.result(), seedIsHidden, hintSteps, Token.isOld(run))));
        show(told, runs, seedIsHidden, hintSteps);
        debugger.ifPresent(session -> debug(session, told.result()));
        return told.result().passed() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private record Told(CheckResult result, String printed) {}

    private DebugSession debugSession(int port, Seed chosen) {
        if (chosen.hidden()) {
            throw new UsageError("choose either --debug-port or a hidden seed: a debugger can read the seed");
        }
        if (!isolation.runsInsideGrader(subject)) {
            throw new UsageError("--debug-port runs the code without a sandbox: if you trust it, add --isolation none");
        }
        return new DebugSession(port);
    }

    private void debug(DebugSession session, CheckResult result) {
        Token token = result.token()
                .orElseThrow(() -> new UsageError(
                        "nothing to debug: no run of " + result.check().id() + " fails"));
        if (call.isPresent() && result.calls().stream().noneMatch(made -> made.number() == call.get())) {
            throw new UsageError(
                    "this run shows no call " + call.get() + ": choose a number from its diagram, or leave out --call");
        }
        session.run(equipment.kit(), subject, token, call.orElse(DebuggedRun.FAILING_CALL), terminal.out());
    }

    /** A check without arguments has one run. Of the others, it takes a grade to find one that fails. */
    private List<Told> play(LoadedSubject loaded, CheckInfo check, long seed) {
        if (check.isPlain() || check.method().getParameterCount() == 0) {
            return repeat(loaded, List.of(new Token(check.id(), seed, SampleJson.write(List.of()))));
        }
        Suite suite = equipment.suite(subject.lab());
        SuiteResult result = suite.run(loaded, seed, List.of(check), Progress.NONE);
        Explainer explainer =
                new Explainer(equipment.checks().apply(subject.lab()), equipment.settings(), suite.killSwitch());
        return List.of(new Told(explainer.minimised(loaded, result.checks()).get(0), result.printed()));
    }

    private List<Told> repeat(LoadedSubject loaded, List<Token> tokens) {
        Replay replay = equipment.replay(subject.lab());
        List<Told> runs = new ArrayList<>();
        for (Token token : tokens) {
            try (PrintedOutput printed = new PrintedOutput(subject.lab())) {
                runs.add(new Told(replay.withCalls(loaded, replay.run(loaded, token)), printed.text()));
            }
        }
        return runs;
    }

    /** The index of the first run that fails, or else 0. */
    private static int shownAmong(List<Told> runs) {
        return IntStream.range(0, runs.size())
                .filter(index -> !runs.get(index).result().passed())
                .findFirst()
                .orElse(0);
    }

    /** A failure is shown as a report shows its first one. Of a run that passes, only a page shows more. */
    private Told withDetails(LoadedSubject loaded, Told told) {
        return told.result().passed() && html == null
                ? told
                : new Told(equipment.replay(subject.lab()).withStatesAndFields(loaded, told.result()), told.printed());
    }

    private void show(Told told, List<Told> runs, boolean seedIsHidden, int hintSteps) {
        CheckResult result = told.result();
        Paint paint = terminal.fittedPaint();
        FailureText text = new FailureText(paint, subject.argument(), hintSteps);
        CheckReport full = CheckReport.of(result);
        CheckReport check = seedIsHidden ? full.withoutSeed() : target.remembered() ? full.replayedByName() : full;
        subject.lab().terms().heading().ifPresent(terminal::println);
        if (result.passed() && Token.isOld(run)) {
            terminal.println("  " + check.id() + "  " + paint.strong(ReplayPage.NOTHING));
            terminal.println(
                    "  The token is from an earlier release, whose checks were different: the mistake may still be there.");
            terminal.println("  To find out, run " + KitCommand.of("grade", subject.argument()));
        } else if (result.passed()) {
            terminal.println("  " + check.id() + "  " + paint.good("PASSED") + ": " + FailureText.whatHeld(check));
            text.drawing(check).forEach(terminal::println);
        } else {
            terminal.print(terminal.fitted(text.full(check)));
            text.furtherHints(List.of(check)).ifPresent(terminal::println);
        }
        terminal.print(PrintedText.of(check.showsPrinted() ? "" : told.printed()));
        if (runs.size() > 1) {
            terminal.print(terminal.fitted(summary(runs, paint)));
        }
        if (html != null) {
            terminal.println("written: " + html);
        }
    }

    private static String summary(List<Told> runs, Paint paint) {
        long failing = runs.stream().filter(one -> !one.result().passed()).count();
        StringBuilder text = new StringBuilder("\n  Of the " + runs.size() + " failing runs of the last grade, "
                + failing + " still " + (failing == 1 ? "fails" : "fail") + ":\n");
        for (Told one : runs) {
            CheckReport check = CheckReport.of(one.result());
            String outcome = FailureText.word(check);
            text.append(
                    "    " + check.id() + "  " + (check.passed() ? paint.good(outcome) : paint.bad(outcome)) + "\n");
        }
        return text.toString();
    }
}
