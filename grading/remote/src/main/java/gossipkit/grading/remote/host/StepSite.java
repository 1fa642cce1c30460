package gossipkit.grading.remote.host;

/**
 * Packs the place of a step into an int: a hash of the method, the number of the loop's bytecode label, and the loop's
 * first line. The label tells loops on one line apart. At the entry of a method, label and line are 0.
 */
final class StepSite {

    private static final int LINE_BITS = 16;
    private static final int LABEL_BITS = 4;
    private static final int LOOP_BITS = LINE_BITS + LABEL_BITS;

    private StepSite() {}

    /** Ignores the package, so that moving a class does not change its sites. */
    static int ofMethod(String owner, String name, int indexInClass) {
        return (owner.substring(owner.lastIndexOf('/') + 1) + name + indexInClass).hashCode() << LOOP_BITS;
    }

    static int ofLoop(int entrySite, int label, int line) {
        return entrySite | label % (1 << LABEL_BITS) << LINE_BITS | line;
    }

    static int methodOf(int site) {
        return site >>> LOOP_BITS << LOOP_BITS;
    }

    static int lineOf(int site) {
        return site & (1 << LINE_BITS) - 1;
    }
}
