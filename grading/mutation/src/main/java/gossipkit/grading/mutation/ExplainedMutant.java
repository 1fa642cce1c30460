package gossipkit.grading.mutation;

/** A mutant as the mutation report shows it in detail: its points, whether it would pass, and a check that kills it. */
public record ExplainedMutant(MutantResult result, MutantVerdict verdict) {

    public String id() {
        return result.mutant().id();
    }

    /** The id of the check that is shown, or why there is none. */
    public String killerText() {
        return verdict.killer()
                .map(killer -> killer.check().id())
                .orElse(
                        result.status() == MutantResult.Status.KILLED
                                ? "other checks with each seed"
                                : "no check (" + result.status() + ")");
    }

    /** How many checks besides the shown one kill the mutant, in words. The mutant must have a killer. */
    public String otherKillersText() {
        int others = result.killedBy().size() - 1;
        return others == 0 ? "no other check" : others + (others == 1 ? " other check" : " other checks");
    }
}
