package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckResult;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.SampleJson;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.Ungradable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives early feedback by trying the runs that are most likely to fail before a grade starts: earlier failures, then
 * the task's essential checks and those without parameters. They run on a copy of the subject with its own classes,
 * process and budget, so they cannot affect the grade. Hidden checks are left out.
 */
public final class LikelyFailures {

    /** No further run starts after this many calls, since the grade of a correct submission waits for all of them. */
    private static final int CALLS_MAX = 2_000;

    private final Replay replay;
    private final Optional<Item> task;
    private final Suite suite;
    private final long seed;
    private final Set<Attempt> untried = new LinkedHashSet<>();

    /** One run of a check, or all its generated runs if {@code run} is empty. */
    private record Attempt(CheckInfo check, Optional<Token> run) {}

    /**
     * Chooses the runs for a grade with that seed, of one task or else of the whole lab.
     *
     * @param failures earlier failing runs of any age; a run of another seed, task or unknown check is left out
     */
    public LikelyFailures(
            CheckCatalogue catalogue, SuiteSettings settings, long seed, Optional<Item> task, List<Token> failures) {
        this.replay = new Replay(catalogue, new KillSwitch(settings.tryLimit()));
        this.task = task;
        this.suite = new Suite(catalogue, new SuiteSettings(settings.tryLimit(), 0, false));
        this.seed = seed;
        Stream<Attempt> stored = failures.stream()
                .filter(run -> run.seed() == seed)
                .flatMap(run ->
                        catalogue.check(run.checkId()).map(check -> new Attempt(check, Optional.of(run))).stream());
        Stream<Attempt> ofTask = task.map(catalogue::of).orElse(List.of()).stream()
                .map(check -> new Attempt(check, tokenIfParameterless(check)))
                .filter(attempt -> attempt.run().isPresent() || attempt.check().essential());
        Stream.concat(stored, ofTask)
                .filter(attempt -> isWorthTrying(attempt.check()))
                .forEach(untried::add);
    }

    private Optional<Token> tokenIfParameterless(CheckInfo check) {
        return check.method().getParameterCount() == 0
                ? Optional.of(new Token(check.id(), seed, SampleJson.write(List.of())))
                : Optional.empty();
    }

    /** The first result that is worth showing. Bonus checks stay untried until a subject has the bonus. */
    public Optional<CheckResult> first(SubjectOrigin subject) {
        if (untried.isEmpty()) {
            return Optional.empty();
        }
        // The grade's own runs show what the subject prints.
        PrintedOutput discardedOutput = new PrintedOutput();
        try (discardedOutput;
                LoadedSubject copy = subject.loader().load(subject.compiled())) {
            return firstOn(copy);
        } catch (Ungradable | UsageError | GraderFault leftToTheGrade) {
            // A stored run may no longer fit its check. The grade meets any other fault again, and reports it.
            return Optional.empty();
        }
    }

    /** Whether a result is a visible failure. Reaching a TODO counts only if the one graded task needs it. */
    public boolean isWorthShowing(CheckResult result) {
        if (result.passed()
                || result.outcome() == Outcome.NOT_RUN
                || result.check().hidden()
                || result.check().lab().onlySeeksSymptom(result.check().id())) {
            return false;
        }
        return result.failure()
                .flatMap(Failure::todo)
                .map(todo -> task.isPresent()
                        && (todo.isOf(task.get()) || result.check().essential()))
                .orElse(true);
    }

    private Optional<CheckResult> firstOn(LoadedSubject copy) {
        boolean hasBonus = copy.bonus().usable().isPresent();
        List<Attempt> attempts = untried.stream()
                .filter(attempt -> hasBonus || !attempt.check().item().bonus())
                .toList();
        attempts.forEach(untried::remove);
        long before = GuardedObject.calls();
        return attempts.stream()
                .takeWhile(attempt -> GuardedObject.calls() - before < CALLS_MAX)
                .map(attempt -> play(attempt, copy))
                .filter(this::isWorthShowing)
                .findFirst();
    }

    private CheckResult play(Attempt attempt, LoadedSubject copy) {
        if (attempt.run().isPresent()) {
            return replay.run(copy, attempt.run().get());
        }
        return suite.run(copy, seed, List.of(attempt.check()), Progress.NONE)
                .checks()
                .get(0);
    }

    /** Excludes hidden checks. For a single task, also excludes its ordinary tests, which its grade runs first. */
    private boolean isWorthTrying(CheckInfo check) {
        return !check.hidden()
                && task.map(only -> only.equals(check.item()) && !check.isPlain())
                        .orElse(true);
    }
}
