package gossipkit.grading.instructor.review;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.core.engine.UnjudgedRuleFinder;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.WorkerPool;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.authoring.Finding;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.mutation.Samples;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Looks for false alarms: the reference and each correct variant must pass all checks with every seed, far
 * below the limits of steps.
 */
public final class Soak {

    /** What is said of a seed with which nothing failed. */
    private static final String PASSED = "passed";

    /** A right solution must fit so many times into each limit of steps. */
    private static final int HEADROOM = 5;

    private static final int FAILURES_SHOWN_MAX = 10;
    /** More seeds than that are shared among the cores. */
    private static final int SEEDS_HERE_MAX = 50;

    private final Subjects subjects;
    private final Grader grader;
    private final Lab lab;
    private final long firstSeed;
    private final int seeds;

    /** @param grader of the lab; need not explain failures */
    public Soak(Subjects subjects, Grader grader, long firstSeed, int seeds) {
        this.subjects = subjects;
        this.grader = grader;
        this.lab = grader.lab();
        this.firstSeed = firstSeed;
        this.seeds = seeds;
    }

    Finding reference(Consumer<String> doing) {
        UnjudgedRuleFinder unjudged = new UnjudgedRuleFinder(lab);
        List<String> failures = unjudged.watch(() -> failures(Optional.empty(), doing));
        if (seeds > SEEDS_HERE_MAX) {
            // Those grades ran in other JVMs, unwatched.
            unjudged.watch(() -> new Soak(subjects, grader, firstSeed, 1).failures(Optional.empty(), doing));
        }
        if (failures.isEmpty() && !unjudged.problems().isEmpty()) {
            return new Finding(
                    "the model judges each rule that a check names", false, String.join("; ", unjudged.problems()));
        }
        String bonus = lab.bonus().isPresent() ? " and bonus 100.0" : "";
        return finding("the reference gets 100.0" + bonus, failures, "no failures")
                .blaming(
                        editedReference(),
                        "it or a check is wrong; run "
                                + KitCommand.of("grade", subjects.reference(lab).argument(), "--seed", "N"));
    }

    /** The folder in which an author edits the reference. */
    private Path editedReference() {
        if (ActiveCourse.changesReference(lab.id())) {
            return ActiveCourse.folder().orElseThrow().references().resolve(lab.id());
        }
        return ActiveCourse.reference(lab.id()).isPresent()
                ? subjects.kit().rootOf(lab).resolve("project")
                : subjects.kit().solution(lab);
    }

    Finding variants(Consumer<String> doing) {
        List<SubjectSources> variants = Samples.variants(lab, subjects.kit(), subjects);
        List<String> failures = new ArrayList<>();
        for (SubjectSources variant : variants) {
            String name = variant.name();
            failures(Optional.of(name), what -> doing.accept(name + ", " + what))
                    .forEach(failure -> failures.add(name + ", " + failure));
        }
        return finding("other correct implementations get 100.0", failures, variants.size() + " of them")
                .blaming(subjects.kit().variants(lab), "a variant is wrong, or a check demands more than the rules");
    }

    private List<String> failures(Optional<String> variant, Consumer<String> doing) {
        Progress progress = (done, total) -> doing.accept("seed " + done + " of " + total);
        List<String> lines = new ArrayList<>();
        if (seeds > SEEDS_HERE_MAX) {
            lines.addAll(inWorkers(variant, progress));
        } else {
            here(variant, line -> {
                lines.add(line);
                progress.ended(lines.size(), seeds);
            });
        }
        return lines.stream().filter(line -> !line.equals(PASSED)).toList();
    }

    private Finding finding(String promise, List<String> failures, String ifNone) {
        String some = failures.stream().limit(FAILURES_SHOWN_MAX).collect(Collectors.joining("; "));
        return new Finding(
                promise + " with " + seeds + (seeds == 1 ? " seed" : " seeds"),
                failures.isEmpty(),
                failures.isEmpty() ? ifNone : failures.size() + " failed, " + some);
    }

    /**
     * Grades with each seed in this JVM.
     *
     * @param variant the name of one of the lab's correct variants; empty for the reference
     * @param lines told {@link #PASSED} or what went wrong, seed by seed
     */
    public void here(Optional<String> variant, Consumer<String> lines) {
        LoadedSubject subject = load(variant);
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            GradeReport report = grader.grade(subject, seed, Optional.empty());
            Optional<String> flaw = passes(variant, report) ? nearLimit(subject.budget()) : Optional.of(told(report));
            lines.accept(
                    flaw.map(text -> report.header().seedText() + ": " + text).orElse(PASSED));
        }
    }

    /** Learners write slower classes than any variant, and must still stay within the limits. */
    static Optional<String> nearLimit(Budget used) {
        return nearLimit("one call", used.stepsOfCallMax(), Limits.STEPS_OF_CALL)
                .or(() -> nearLimit("the grade", used.stepsOfTask(), Limits.STEPS_OF_TASK));
    }

    private static Optional<String> nearLimit(String what, long steps, long limit) {
        return steps * HEADROOM <= limit
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT, "%s took %,d steps, more than a fifth of the limit of %,d", what, steps, limit));
    }

    private LoadedSubject load(Optional<String> variant) {
        return Ungradable.orFault(() -> subjects.load(
                variant.isEmpty()
                        ? subjects.reference(lab).sources()
                        : subjects.find(subjects.kit().variants(lab).resolve(variant.get()))));
    }

    /** A variant need not have the bonus. */
    private static boolean passes(Optional<String> variant, GradeReport report) {
        boolean full = variant.isEmpty() ? report.isPerfect() : report.passed() && report.hasFullScore();
        return full && report.guarantees().stream().allMatch(CheckReport::passed);
    }

    /** Score and bonus, or why there is none, and what failed first. */
    static String told(GradeReport report) {
        String failed = Stream.concat(report.allFailures().stream(), report.guarantees().stream())
                .filter(check -> !check.passed())
                .findFirst()
                .map(check -> ", " + check.id() + " " + check.outcome())
                .orElse("");
        String problem = report.bonusProblem().map(why -> ", " + why).orElse("");
        return report.reason().orElse(report.score() + " and bonus " + report.bonus() + failed + problem);
    }

    /**
     * In one warm JVM for each core: jqwik cannot run concurrently in one JVM.
     *
     * @param progress told about each seed that is done
     * @return what {@link #here} says there
     * @throws GraderFault if a worker died
     */
    private List<String> inWorkers(Optional<String> variant, Progress progress) {
        int workers = Math.min(Runtime.getRuntime().availableProcessors(), seeds);
        AtomicInteger done = new AtomicInteger();
        Runnable oneMore = () -> progress.ended(done.incrementAndGet(), seeds);
        SortedMap<Integer, List<String>> parts = new ConcurrentSkipListMap<>();
        WorkerPool.inParallel(workers, IntStream.range(0, workers).boxed().toList(), worker -> {
            long from = firstSeed + (long) seeds * worker / workers;
            long to = firstSeed + (long) seeds * (worker + 1) / workers;
            parts.put(worker, part(variant, from, Math.toIntExact(to - from), oneMore));
        });
        return parts.values().stream().flatMap(List::stream).toList();
    }

    private List<String> part(Optional<String> variant, long first, int count, Runnable oneMore) {
        List<String> command = new ArrayList<>(
                List.of("soak", lab.id(), Long.toString(first), Integer.toString(count), "--marking=" + lab.marking()));
        variant.ifPresent(name -> command.add("--variant=" + name));
        Program worker = new Program(KitProcess.command(List.of(), command)).showingErrors();
        List<String> lines = new ArrayList<>();
        try {
            worker.relay(StandardCharsets.UTF_8, line -> {
                lines.add(line);
                oneMore.run();
            });
        } catch (IOException e) {
            throw new GraderFault("the soak crashed: " + e.getMessage(), e);
        }
        if (lines.size() != count) {
            throw new GraderFault("a worker graded " + lines.size() + " of " + count + " seeds and ended");
        }
        return lines;
    }
}
