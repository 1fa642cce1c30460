package gossipkit.grading.watch;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.grade.Grader;
import gossipkit.grading.core.grade.StepwiseGrader;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Grades once, and again whenever it is told of a save, until the user quits. One thread takes the events and draws,
 * another grades, so that keys are answered at once.
 */
public final class Watch {

    /** What a job may take to let go of the subject; one that hangs does not. */
    private static final Duration FAREWELL = Duration.ofSeconds(1);

    private final WatchedSubject watched;
    private final Supplier<Grader> graders;
    private final long seed;
    private final UnaryOperator<GradeReport> remember;
    private final BlockingQueue<Happened> events = new LinkedBlockingQueue<>();
    private final ExecutorService worker = Executors.newSingleThreadExecutor(work -> new DaemonThread("watch", work));
    private Standing standing = Standing.START;
    private Optional<Job> job = Optional.empty();
    private Thread follower;

    /** An event, with the job that it comes from; null if it comes from outside. */
    private record Happened(Job by, Event event) {

        boolean isOutdated() {
            return by != null && by.abandoned;
        }
    }

    /**
     * @param watched what to grade
     * @param graders gives the same, warm grader until the course's settings change
     * @param seed rules everything that is chosen at random
     * @param remember stores the failures on the screen for {@code kit replay}, and returns the report to show
     */
    public Watch(WatchedSubject watched, Supplier<Grader> graders, long seed, UnaryOperator<GradeReport> remember) {
        this.watched = watched;
        this.graders = graders;
        this.seed = seed;
        this.remember = remember;
    }

    /** Something has happened: for any thread. */
    public void tell(Event event) {
        events.add(new Happened(null, event));
    }

    /** Tells of each change of the sources, on a thread of its own. */
    public void follow(SourceWatch sources) {
        follower = new DaemonThread("watch", () -> tellOfChanges(sources));
        follower.start();
    }

    private void tellOfChanges(SourceWatch sources) {
        try {
            while (true) {
                sources.awaitChange();
                tell(new Event.Saved());
            }
        } catch (InterruptedException quit) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException fault) {
            tell(new Event.Broke(fault));
        }
    }

    /**
     * Returns when the user quits. To be called once, after {@link #follow}.
     *
     * @throws gossipkit.grading.core.base.GraderFault if the grader itself fails
     */
    public void run(Display display) throws InterruptedException {
        start(Plan::all, display);
        for (Event event = next(); !isQuit(event); event = next()) {
            if (event instanceof Event.Broke broke) {
                throw broke.why();
            }
            show(event, display);
            planFor(event, display);
        }
        follower.interrupt();
        job.ifPresent(Job::abandon);
        worker.shutdown();
        worker.awaitTermination(FAREWELL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private Event next() throws InterruptedException {
        Happened happened = events.take();
        return happened.isOutdated() ? next() : happened.event();
    }

    private static boolean isQuit(Event event) {
        return event.equals(new Event.Pressed(Key.QUIT));
    }

    private void planFor(Event event, Display display) {
        if (event instanceof Event.Saved) {
            start(lab -> Plan.afterSave(lab, standing), display);
        } else if (event.equals(new Event.Pressed(Key.ALL))) {
            start(Plan::all, display);
        }
    }

    private void start(Function<Lab, Plan> plan, Display display) {
        job.ifPresent(Job::abandon);
        try {
            Grader grader = graders.get();
            Optional<StepwiseGrader> warm =
                    job.filter(last -> last.grader == grader).map(last -> last.steps);
            if (warm.isEmpty()) {
                show(new Event.CourseRead(grader.lab().terms()), display);
            }
            StepwiseGrader steps = warm.orElseGet(() -> new StepwiseGrader(grader));
            job = Optional.of(new Job(grader, steps, plan.apply(grader.lab())));
            job.ifPresent(worker::execute);
        } catch (UsageError wrong) {
            show(new Event.CourseRefused(wrong.getMessage()), display);
        }
    }

    private void show(Event event, Display display) {
        standing = standing.after(event);
        display.show(event, standing.withReport(remember));
    }

    /** Carries out one plan on the sources as they are now, unless it is abandoned before the end. */
    private final class Job implements Runnable {

        private final Grader grader;
        private final StepwiseGrader steps;
        private final Plan plan;
        private final Set<String> failed = new HashSet<>();
        /** Nobody wants to know any more: it ends after the check that it is at. */
        private volatile boolean abandoned;

        Job(Grader grader, StepwiseGrader steps, Plan plan) {
            this.grader = grader;
            this.steps = steps;
            this.plan = plan;
        }

        void abandon() {
            abandoned = true;
        }

        @Override
        public void run() {
            try {
                carryOut();
            } catch (RuntimeException fault) {
                tell(new Event.Broke(fault));
            }
        }

        private void carryOut() {
            long start = System.nanoTime();
            try (LoadedSubject subject = watched.load()) {
                grade(subject);
            } catch (Ungradable why) {
                refuse(why);
            } catch (UsageError gone) {
                refuse(new Ungradable(Verdict.NOT_FOUND, watched.argument(), gone.getMessage()));
            }
            tell(new Event.Finished(Duration.ofNanos(System.nanoTime() - start)));
        }

        private void refuse(Ungradable why) {
            tell(new Event.Graded(grader.ungradable(why, watched.isolation(), seed, Optional.empty())));
        }

        private void grade(LoadedSubject subject) {
            steps.begin(subject);
            for (Item item : plan.items()) {
                if (grade(subject, item).filter(report -> !isTheEnd(report)).isEmpty()) {
                    return;
                }
            }
            steps.itemToRepeat(subject)
                    .flatMap(item -> steps.gradeNext(subject, seed, item, () -> abandoned))
                    .filter(report -> report.failures().stream().anyMatch(check -> !failed.contains(check.id())))
                    .ifPresent(this::graded);
            if (!grader.lab().guarantees().isEmpty()) {
                grade(subject, Item.GUARANTEES);
            }
        }

        private Optional<GradeReport> grade(LoadedSubject subject, Item item) {
            tell(new Event.Began(item));
            Optional<GradeReport> report = steps.gradeNext(subject, seed, item, () -> abandoned);
            report.ifPresent(this::graded);
            return report;
        }

        private boolean isTheEnd(GradeReport report) {
            return report.verdict() != Verdict.GRADED
                    || plan.endsAt(report.items().get(0));
        }

        private void graded(GradeReport report) {
            watched.graded(report);
            report.failures().forEach(check -> failed.add(check.id()));
            tell(new Event.Graded(report.withFiles(watched.files())));
        }

        private void tell(Event event) {
            events.add(new Happened(this, event));
        }
    }
}
