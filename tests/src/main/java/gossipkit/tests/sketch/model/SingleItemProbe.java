package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Hasher;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Sketch;
import gossipkit.sketch.SketchSettings;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.Subject;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Diagnoses a failure in "sketch" by adding one item to a new sketch of the subject. This separates a bug in computing
 * the item's bits, register or rank (rules F1, H1, H2) from a bug in updating them.
 */
record SingleItemProbe(SketchSettings settings, Hasher hasher, Bytes item) {

    /** Returns a failure of rule F1 or F2 if the item alone gives a wrong filter. */
    Optional<RuleBroken> wrongPositions() {
        SketchContents correct = SketchContents.of(settings, hasher, List.of(item));
        Filter found = sketchWithItem().filter();
        if (correct.matches(found)) {
            return Optional.empty();
        }
        String rule =
                correct.fits(found) ? clauseForBits(correct.bits(), SketchContents.bitsOf(found)) : "F2.shape-and-salt";
        String notes = Texts.positions(settings.shape(), hash());
        return Optional.of(Differences.between(rule, callText("filter"), correct.filter(), found, Map.of(), notes));
    }

    /** Returns a failure of rule H1, H2 or H3 if the item alone gives wrong registers. */
    Optional<RuleBroken> wrongRank() {
        SketchContents correct = SketchContents.of(settings, hasher, List.of(item));
        Registers found = sketchWithItem().registers();
        if (correct.matches(found)) {
            return Optional.empty();
        }
        String rule = correct.fits(found) ? clauseForRanks(found.ranks().toArray()) : "H3.zero-at-first";
        String notes = Texts.rank(settings.precision(), hash());
        return Optional.of(
                Differences.between(rule, callText("registers"), correct.registers(), found, Map.of(), notes));
    }

    /** Whether all positions of the item are set in the bits (rules F3 and D3). */
    boolean isIn(BitSet bits) {
        return SketchContents.positions(settings.shape(), hash()).stream().allMatch(bits::get);
    }

    /** Draws the item's positions above the bits. Marks the clear positions, or all if none is clear. */
    String diagramAbove(String label, BitSet bits) {
        BitSet own = SketchContents.of(settings, hasher, List.of(item)).bits();
        boolean allAreSet = isIn(bits);
        return Texts.positions(settings.shape(), hash())
                + RowDiagram.ofBits(settings.shape().bits())
                        .row("item", own)
                        .row(label, bits)
                        .marking(bit -> own.get(bit) && (allAreSet || !bits.get(bit)));
    }

    private String clauseForBits(BitSet correct, BitSet found) {
        if (found.isEmpty()) {
            return "F2.add-sets-the-positions";
        } else if (!found.get(SketchContents.positions(settings.shape(), hash()).get(0))) {
            return "F1.start";
        }
        boolean nested = correct.stream().allMatch(found::get) || found.stream().allMatch(correct::get);
        return nested ? "F1.k-positions" : "F1.step";
    }

    private String clauseForRanks(byte[] found) {
        int own = SketchContents.register(settings.precision(), hash());
        long others = IntStream.range(0, found.length)
                .filter(register -> register != own && found[register] != 0)
                .count();
        if (others > 0) {
            return others == 1 ? "H1" : "H3.zero-at-first";
        }
        return Differences.clauseOfRank(
                settings.precision(), SketchContents.rank(settings.precision(), hash()), found[own]);
    }

    private String callText(String view) {
        return view + "() after only add(" + Texts.item(item) + ")";
    }

    private Hash hash() {
        return hasher.hash(settings.salt(), item);
    }

    private Sketch sketchWithItem() {
        Sketch sketch = Subject.make(Sketch.class, settings, hasher);
        sketch.add(item);
        return sketch;
    }
}
