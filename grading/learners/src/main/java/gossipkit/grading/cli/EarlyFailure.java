package gossipkit.grading.cli;

import gossipkit.grading.core.engine.LikelyFailures;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.AsItIs;
import gossipkit.grading.report.text.FailureText;
import gossipkit.grading.report.text.Paint;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Shows one failure while {@code kit grade} still runs. It prints to standard error, so the report stays the same. */
final class EarlyFailure implements Progress {

    private final Terminal terminal;
    private final ProgressLine line;
    private final CompletableFuture<LikelyFailures> likely;
    private final Predicate<Item> mayBeUnwritten;
    private final int hintSteps;
    private Optional<String> shownCheckId = Optional.empty();

    EarlyFailure(
            Terminal terminal,
            ProgressLine line,
            CompletableFuture<LikelyFailures> likely,
            Predicate<Item> mayBeUnwritten,
            int hintSteps) {
        this.terminal = terminal;
        this.line = line;
        this.likely = likely;
        this.mayBeUnwritten = mayBeUnwritten;
        this.hintSteps = hintSteps;
    }

    /** Loads a subject for its grade, and tries the runs most likely to fail as soon as the code is compiled. */
    LoadedSubject load(SubjectLoader loader, SubjectSources sources) throws Ungradable {
        LoadedSubject loaded = loader.loadLast(sources, this::tryLikelyFailures);
        loaded.origin().ifPresent(this::tryLikelyFailures);
        return loaded;
    }

    private void tryLikelyFailures(SubjectOrigin subject) {
        if (shownCheckId.isEmpty()) {
            AsItIs.resultOf(likely).first(subject).ifPresent(this::show);
        }
    }

    @Override
    public void ended(int done, int total) {
        line.ended(done, total);
    }

    /** Skips tasks that the learner may not have begun. Not every TODO throws, so their failures would mislead. */
    @Override
    public void tested(CheckResult result) {
        if (shownCheckId.isEmpty()
                && AsItIs.resultOf(likely).isWorthShowing(result)
                && !mayBeUnwritten.test(result.check().item())) {
            show(result);
        }
    }

    private void show(CheckResult result) {
        shownCheckId = Optional.of(result.check().id());
        line.close();
        Paint paint = terminal.fittedPaint();
        CheckReport check = CheckReport.of(result).withoutSeed().withoutDiagram();

        terminal.err()
                .append(paint.weak("Found so far (the full report follows):") + "\n")
                .append(terminal.fitted(new FailureText(paint, "", hintSteps).full(check)) + "\n")
                .flush();
    }

    /** Tells the user if the check shown early passes in the grade, as when only an earlier grade's run fails it. */
    void noteIfPassedIn(GradeReport report) {
        line.close();
        report.allChecks()
                .filter(check -> check.passed() && shownCheckId.equals(Optional.of(check.id())))
                .forEach(check -> terminal.notice(check.id()
                        + " failed in the extra run above, but passes in the runs that count for this grade"));
    }
}
