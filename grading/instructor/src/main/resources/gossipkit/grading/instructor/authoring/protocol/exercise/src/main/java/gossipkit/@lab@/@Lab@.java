package gossipkit.@lab@;

import gossipkit.net.Address;
import java.util.List;

/** One member of a group that watches a river. It sends nothing itself: it returns actions for its host. */
public interface @Lab@ {

    /**
     * Its own gauge shows a level.
     *
     * @param level in centimetres, more than 0
     * @return the messages that pass it on, if it is news (N1)
     */
    List<Action> read(long level);

    /**
     * Another member tells it of a level. Messages come in any order, and maybe more than once.
     *
     * @return the messages that pass it on, if it is news (N1)
     */
    List<Action> handleMessage(Address from, Level message);

    /** The highest level that it has heard of, in centimetres; 0 if there was none yet (H1). */
    long highest();
}
