package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.sketch.model.Step.Action;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls one sketch, tracks what it must hold, and reports each broken rule with its task. After a difference, the model
 * adopts the sketch's actual contents. So a merge is compared with the subject's own {@code add}, and an estimate with
 * the subject's own registers.
 */
final class Model {

    private final Sketch sketch;
    private final SketchSettings settings;
    private final Hasher hasher;
    private final BiConsumer<Task, Supplier<RuleBroken>> findings;
    /** The rows of a drawing that explain what the last step has changed. */
    private final Map<String, SketchContents> rows = new LinkedHashMap<>();

    private Step last;
    private SketchContents expected;

    /** @param findings gets each finding as a supplier, because an explanation takes further calls */
    Model(Sketch sketch, SketchSettings settings, Hasher hasher, BiConsumer<Task, Supplier<RuleBroken>> findings) {
        this.sketch = sketch;
        this.settings = settings;
        this.hasher = hasher;
        this.findings = findings;
        this.expected = SketchContents.of(settings, hasher, List.of());
    }

    /** Makes the step's call, unless {@link Digests} handles it. */
    void play(Step step) {
        last = step;
        rows.clear();
        if (step.action() == Action.ADD) {
            sketch.add(step.item());
            absorb("item", SketchContents.of(settings, hasher, List.of(step.item())));
        } else if (step.action() == Action.ASK) {
            ask(step.item());
        } else if (step.task() == Task.SIZE) {
            new Sizing(step.number(), step.rate())
                    .judge(sketch.shapeFor(step.number(), step.rate()))
                    .ifPresent(broken -> findings.accept(Task.SIZE, () -> broken));
        } else if (step.task() == Task.MERGE) {
            merge(step);
        } else if (step.task() == Task.ESTIMATE) {
            estimate();
        }
    }

    private void absorb(String label, SketchContents more) {
        rows.put("before", expected);
        rows.put(label, more);
        expected = expected.plus(more);
    }

    private void ask(Bytes item) {
        SingleItemProbe lone = new SingleItemProbe(settings, hasher, item);
        boolean right = lone.isIn(expected.bits());
        if (sketch.mightContain(item) != right) {
            String why = right ? "true, since all its positions are set" : "false, since one of its positions is clear";
            findings.accept(
                    Task.FILTER,
                    () -> lone.wrongPositions()
                            .orElseGet(() -> new RuleBroken(
                                    right ? "F3.true-if-all-are-set" : "F3.false-if-one-is-clear",
                                    "mightContain(" + Texts.item(item) + "): " + why,
                                    !right + lone.drawnAbove("filter", expected.bits()))));
        }
    }

    private void merge(Step step) {
        SketchContents given = MergeArguments.by(step, hasher);
        boolean fits = step.settings().equals(settings);
        if (sketch.merge(given.filter(), given.registers()) != fits) {
            String notes = "\nown       " + Texts.settings(settings) + "\ngiven     " + Texts.settings(step.settings());
            findings.accept(
                    Task.MERGE,
                    () -> new RuleBroken(
                            fits ? "M3.true-if-it-fits" : "M3.false-if-it-does-not-fit",
                            "merge to return " + fits,
                            !fits + notes));
        }
        if (fits) {
            absorb("given", given);
        }
    }

    private void estimate() {
        long found = sketch.estimate();
        ExpectedEstimate estimate = new ExpectedEstimate(expected);
        if (!estimate.allows(found)) {
            findings.accept(Task.ESTIMATE, () -> estimate.broken(found));
        }
    }

    void lookAtFilter() {
        Filter found = sketch.filter();
        if (!expected.matches(found)) {
            String ofMerge = Differences.clauseOfMerge(expected.filter(), found);
            String clause = clauseOfChange("F2.add-sets-the-positions", "F2.only-add-and-merge", ofMerge);
            reportChange(
                    Task.FILTER,
                    SingleItemProbe::wrongPositions,
                    () -> Differences.between(clause, what("filter"), expected.filter(), found, rows, ""));
            expected = expected.with(found);
        }
    }

    void lookAtRegisters() {
        Registers found = sketch.registers();
        if (!expected.matches(found)) {
            String clause = clauseOfChange("H3.the-higher-rank-stays", "H3.zero-at-first", "M2");
            reportChange(
                    Task.REGISTERS,
                    SingleItemProbe::wrongRank,
                    () -> Differences.between(clause, what("registers"), expected.registers(), found, rows, ""));
            expected = expected.with(found);
        }
    }

    private Optional<RuleBroken> aloneAfterAdd(Function<SingleItemProbe, Optional<RuleBroken>> examine) {
        return last.action() == Action.ADD
                ? examine.apply(new SingleItemProbe(settings, hasher, last.item()))
                : Optional.empty();
    }

    private void reportChange(
            Task ofView, Function<SingleItemProbe, Optional<RuleBroken>> examine, Supplier<RuleBroken> difference) {
        Task blamed = last.task() == Task.MERGE ? Task.MERGE : ofView;
        findings.accept(blamed, () -> aloneAfterAdd(examine).orElseGet(difference));
    }

    private String clauseOfChange(String ofAdd, String ofOtherCall, String ofMerge) {
        if (last.task() != Task.MERGE) {
            return last.action() == Action.ADD ? ofAdd : ofOtherCall;
        }
        return hasMerged() ? ofMerge : "M3.a-refusal-changes-nothing";
    }

    private boolean hasMerged() {
        return last.task() == Task.MERGE && last.settings().equals(settings);
    }

    private String what(String view) {
        String when = switch (last.action()) {
            case BEGIN -> "of a new sketch";
            case ADD -> "after add(" + Texts.item(last.item()) + ")";
            default -> hasMerged() ? "after the merge" : "unchanged by the call before";
        };
        return view + "() " + when;
    }
}
