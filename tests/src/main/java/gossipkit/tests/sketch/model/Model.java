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

    private Step lastStep;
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
        lastStep = step;
        rows.clear();
        if (step.action() == Action.ADD) {
            sketch.add(step.item());
            expectMerged("item", SketchContents.of(settings, hasher, List.of(step.item())));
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

    private void expectMerged(String label, SketchContents more) {
        rows.put("before", expected);
        rows.put(label, more);
        expected = expected.plus(more);
    }

    private void ask(Bytes item) {
        SingleItemProbe probe = new SingleItemProbe(settings, hasher, item);
        boolean correct = probe.isIn(expected.bits());
        if (sketch.mightContain(item) != correct) {
            String why =
                    correct ? "true, since all its positions are set" : "false, since one of its positions is clear";
            findings.accept(
                    Task.FILTER,
                    () -> probe.wrongPositions()
                            .orElseGet(() -> new RuleBroken(
                                    correct ? "F3.true-if-all-are-set" : "F3.false-if-one-is-clear",
                                    "mightContain(" + Texts.item(item) + "): " + why,
                                    !correct + probe.diagramAbove("filter", expected.bits()))));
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
            expectMerged("given", given);
        }
    }

    private void estimate() {
        long found = sketch.estimate();
        ExpectedEstimate estimate = new ExpectedEstimate(expected);
        if (!estimate.allows(found)) {
            findings.accept(Task.ESTIMATE, () -> estimate.broken(found));
        }
    }

    /** Compares {@code filter()} with the expected bits, and blames any difference on the last step's call. */
    void lookAtFilter() {
        Filter found = sketch.filter();
        if (!expected.matches(found)) {
            String ofMerge = Differences.clauseOfMerge(expected.filter(), found);
            String clause = clauseOfChange("F2.add-sets-the-positions", "F2.only-add-and-merge", ofMerge);
            reportChange(
                    Task.FILTER,
                    SingleItemProbe::wrongPositions,
                    () -> Differences.between(clause, callText("filter"), expected.filter(), found, rows, ""));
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
                    () -> Differences.between(clause, callText("registers"), expected.registers(), found, rows, ""));
            expected = expected.with(found);
        }
    }

    private Optional<RuleBroken> diagnoseAdd(Function<SingleItemProbe, Optional<RuleBroken>> examine) {
        return lastStep.action() == Action.ADD
                ? examine.apply(new SingleItemProbe(settings, hasher, lastStep.item()))
                : Optional.empty();
    }

    /** Blames MERGE after a merge, else {@code ofView} (FILTER or REGISTERS). Retries a wrong add on a new sketch. */
    private void reportChange(
            Task ofView, Function<SingleItemProbe, Optional<RuleBroken>> examine, Supplier<RuleBroken> difference) {
        Task blamed = lastStep.task() == Task.MERGE ? Task.MERGE : ofView;
        findings.accept(blamed, () -> diagnoseAdd(examine).orElseGet(difference));
    }

    private String clauseOfChange(String ofAdd, String ofOtherCall, String ofMerge) {
        if (lastStep.task() != Task.MERGE) {
            return lastStep.action() == Action.ADD ? ofAdd : ofOtherCall;
        }
        return hasMerged() ? ofMerge : "M3.a-refusal-changes-nothing";
    }

    private boolean hasMerged() {
        return lastStep.task() == Task.MERGE && lastStep.settings().equals(settings);
    }

    private String callText(String view) {
        String when = switch (lastStep.action()) {
            case BEGIN -> "of a new sketch";
            case ADD -> "after add(" + Texts.item(lastStep.item()) + ")";
            default -> hasMerged() ? "after the merge" : "unchanged by the call before";
        };
        return view + "() " + when;
    }
}
