package gossipkit.@lab@;

/** One member of a group that watches a river, and gossips about how high the water was. */
public interface @Lab@ {

    /**
     * Hears of a water level: from its own gauge or from another member, in any order, and maybe more than once.
     *
     * @param level in centimetres, more than 0
     * @return whether this is news (N1). Only news is passed on
     */
    boolean hear(long level);

    /** The highest level that it has heard of, in centimetres; 0 if there was none yet (H1). */
    long highest();
}
