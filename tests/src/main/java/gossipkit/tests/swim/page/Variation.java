package gossipkit.tests.swim.page;

import gossipkit.tests.Needs;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What differs between the runs of one try of a property.
 *
 * @param carrier the kind of message that brings the claims of {@link Scene#hear}
 * @param past that of the {@link Scene#memberWithPast}
 */
record Variation(Kind carrier, Past past, Set<Circumstance> company) {

    static final Variation PLAIN = new Variation(Kind.GOSSIP, Past.ALIVE, Set.of());

    static Variation in(Set<Circumstance> company) {
        return new Variation(PLAIN.carrier, PLAIN.past, company);
    }

    /** What a report says of a failure that the plain run does not have. */
    List<Needs> notes() {
        List<Needs> notes = new ArrayList<>();
        if (past != PLAIN.past) {
            notes.add(new Needs(past.words));
        }
        if (carrier != PLAIN.carrier) {
            notes.add(new Needs("claims that come in " + carrier.words));
        }
        company.forEach(circumstance -> notes.add(circumstance.asNote()));
        return notes;
    }
}
