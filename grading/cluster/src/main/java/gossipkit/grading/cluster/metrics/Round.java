package gossipkit.grading.cluster.metrics;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;

/**
 * One probe interval of a run.
 *
 * @param number from 1
 * @param endMillis when it ended, in virtual milliseconds since the start of the run
 * @param up how many members ran then and had not left
 * @param informed how many of them were right about everybody; or knew the rumour, in a run of one
 * @param sent messages sent in it
 * @param lost messages lost in it
 * @param bytesBetweenSites sent in it from one data centre to another
 * @param happened what was done to members and network in it, in order
 * @param doubts who was not believed alive at its end by all, most doubted first
 */
public record Round(
        @JsonProperty("round") int number,
        long endMillis,
        int up,
        int informed,
        long sent,
        long lost,
        @JsonIgnore long bytesBetweenSites,
        List<Happening> happened,
        List<Doubt> doubts) {

    /**
     * What is believed of a member that not all are right about, or that runs and is suspected or declared dead.
     *
     * @param member its name
     * @param suspecting how many suspect it
     * @param burying how many believe it dead
     */
    public record Doubt(String member, int suspecting, int burying) {}
}
