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

    /** An ordinary test has its result. The results of other checks are known only when all of them have ended. */
    default void tested(CheckResult result) {
        // Most listeners only count.
    }

    /** This listener, for checks that are followed by so many more. */
    default Progress followedBy(int more) {
        return new Progress() {
            @Override
            public void ended(int done, int total) {
                Progress.this.ended(done, total + more);
            }

            @Override
            public void tested(CheckResult result) {
                Progress.this.tested(result);
            }
        };
    }
}
