package gossipkit.grading.mutation;

/** A mutant with its points, its verdict, and the check that kills it. */
public record ExplainedMutant(MutantResult result, MutantVerdict verdict) {

    /** The mutant's id. */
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

    /** How many more checks kill it, if one does. */
    public String otherKillersText() {
        int others = result.killedBy().size() - 1;
        return others == 0 ? "no other check" : others + (others == 1 ? " other check" : " other checks");
    }
}
