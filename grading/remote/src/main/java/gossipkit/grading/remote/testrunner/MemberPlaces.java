package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.Pipe;
import gossipkit.grading.remote.client.Place;
import gossipkit.grading.remote.client.Recording;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.HashMap;
import java.util.Map;

/**
 * Where the members live that tests make. The place of one that no test can reach any more is given to the next: tests
 * may make thousands, and the grader must forget them as the garbage collector of this process does.
 */
final class MemberPlaces {

    private final Pipe pipe;
    private final ReferenceQueue<StandIn> unreachable = new ReferenceQueue<>();
    private final Map<Reference<?>, Place> taken = new HashMap<>();
    private int made;

    /** @param pipe the way to the process where they live */
    MemberPlaces(Pipe pipe) {
        this.pipe = pipe;
    }

    /** A free place. It is free again when nobody can reach that member. */
    Place takeFor(StandIn member) {
        Place free = taken.remove(unreachable.poll());
        Place place = free == null ? new Place(pipe, made++, Recording.NONE) : free;
        taken.put(new PhantomReference<>(member, unreachable), place);
        return place;
    }
}
