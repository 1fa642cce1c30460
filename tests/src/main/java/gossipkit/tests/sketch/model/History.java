package gossipkit.tests.sketch.model;

import gossipkit.sketch.Hasher;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.Referee;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import gossipkit.tests.Trial;
import gossipkit.tests.sketch.model.Step.Action;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Plays steps on one sketch for the checks of one task, and decides whose fault a finding is.
 *
 * <p>If the work of an earlier task goes wrong, that task may have a mistake, or this task may have spoilt the sketch.
 * A control run without this task's calls tells which.
 */
public final class History {

    /** A look at more bytes than this costs as much as a long history. */
    private static final int COSTLY_BYTES = 4_000;

    private final Task task;
    private final List<Step> steps;
    private final SketchSettings settings;
    private final Hasher hasher;

    /** The tasks that go wrong in the control run; null until that is needed. */
    private Set<Task> faulty;

    private History(Task task, List<Step> steps) {
        this.task = task;
        this.steps = steps;
        boolean begins = !steps.isEmpty() && steps.get(0).action() == Action.BEGIN;
        this.settings = begins ? steps.get(0).settings() : Step.SMALL;
        this.hasher = Item.hasherOf(steps.stream()
                .flatMap(step -> Stream.concat(step.items().stream(), step.asked().stream()))
                .toList());
    }

    /**
     * Fails if the model blames that task.
     *
     * @param essential the task's essential check. It must pass if another task is blamed: a class that does nothing
     *     would otherwise pass
     */
    public static void demand(Task task, List<Step> steps, Runnable essential) {
        History history = new History(task, steps);
        SketchSettings settings = history.settings;
        boolean costly = settings.shape().bytes() + (1 << settings.precision()) > COSTLY_BYTES;
        new Trial(List.of(task, steps), steps.size() + (costly ? Trial.LARGE : 0), history::play, essential)
                .demandTask(task.number());
    }

    private void play(Referee referee) {
        referee.begins(task.number());
        Sketch sketch = Transcript.begin(settings, hasher).sketch("a");
        Set<Task> excused = EnumSet.noneOf(Task.class);
        Model model = new Model(sketch, settings, hasher, (blamed, finding) -> {
            if (!excused.contains(blamed)) {
                report(referee, blamed, finding);
                excused.add(blamed);
            }
        });
        Digests digests = new Digests(referee, sketch, settings, hasher);
        boolean looks = task != Task.SIZE || steps.stream().anyMatch(step -> step.action() == Action.ADD);
        referee.play(steps, step -> {
            // If add throws, this task may have caused it, and cannot be judged anyway.
            referee.begins((step.task() == Task.FILTER ? task : step.task()).number());
            model.play(step);
            if (step.task() == Task.DIGEST) {
                digests.play(step);
            }
            if (looks && referee.looks()) {
                look(model, task.compareTo(Task.REGISTERS) >= 0);
            }
        });
    }

    private static void look(Model model, boolean atRegisters) {
        model.lookAtFilter();
        if (atRegisters) {
            model.lookAtRegisters();
        }
    }

    private void report(Referee referee, Task blamed, Supplier<RuleBroken> finding) {
        RuleBroken broken = finding.get();
        if (blamed == task) {
            referee.stop(task.number(), broken);
        } else if (faulty().contains(blamed)) {
            referee.note(blamed.number(), broken);
        } else {
            String found = broken.found() + "\nWithout the calls of task " + task.number() + ", this is right.";
            referee.stop(task.number(), new RuleBroken(task.clauseForSpoiling(blamed), broken.expected(), found));
        }
    }

    private Set<Task> faulty() {
        if (faulty == null) {
            Set<Task> found = EnumSet.noneOf(Task.class);
            Sketch sketch = Subject.make(Sketch.class, settings, hasher);
            Model model = new Model(sketch, settings, hasher, (blamed, finding) -> found.add(blamed));
            for (Step step : steps.stream().flatMap(this::withoutThisTask).toList()) {
                model.play(step);
                look(model, task.compareTo(Task.REGISTERS) > 0);
            }
            faulty = found;
        }
        return faulty;
    }

    /** Adding the items of a merge gives the same sketch, so the control run meets the same cases. */
    private Stream<Step> withoutThisTask(Step step) {
        if (step.task() != task) {
            return Stream.of(step);
        }
        boolean mergesItems =
                step.action() == Action.MERGE_ITEMS && step.settings().equals(settings);
        return mergesItems ? step.items().stream().map(Step::add) : Stream.of(Step.begin(settings));
    }
}
