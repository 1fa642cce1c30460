package gossipkit.grading.core.engine;

import gossipkit.grading.core.result.CheckResult;

/** Told about each check that has ended. */
@FunctionalInterface
public interface Progress {

    /** Nobody listens. */
    Progress NONE = (done, total) -> {};

    /**
     * @param done how many checks have ended
     * @param total of how many
     */
    void ended(int done, int total);

    /** An ordinary test has its result, or a property has failed. The report may show a shorter run of that failure. */
    default void tested(CheckResult result) {
        // Most listeners only count.
    }

    /** This listener, for some of the checks: so many come before them, and so many after. */
    default Progress between(int before, int after) {
        return new Progress() {
            @Override
            public void ended(int done, int total) {
                Progress.this.ended(before + done, before + total + after);
            }

            @Override
            public void tested(CheckResult result) {
                Progress.this.tested(result);
            }
        };
    }
}
