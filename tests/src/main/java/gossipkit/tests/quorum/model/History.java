package gossipkit.tests.quorum.model;

import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.tests.quorum.model.Call.Arrival;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * All that happens to one member. Its clock starts at the epoch.
 *
 * @param own the member's certificate
 */
public record History(Group group, Certificate own, List<Call> calls) {

    public static final String USUAL_GROUP = "bank";

    /** The limits of a group, unless a history is about them. */
    public static final int USUAL_MAX_BROADCASTS = 100;

    public static final int USUAL_MAX_PAYLOAD = 16;

    /** Only the histories of the task "flood" have messages with a higher number. */
    public static final int LOW_NUMBER_MAX = 7;

    /** Copies the list. */
    public History {
        calls = List.copyOf(calls);
    }

    History with(List<Call> others) {
        return new History(group, own, others);
    }

    History without(Predicate<Call> dropped) {
        return with(calls.stream().filter(dropped.negate()).toList());
    }

    History withoutArrivals(Predicate<Arrival> dropped) {
        return without(call -> call instanceof Arrival arrival && dropped.test(arrival));
    }

    /** This history without the messages to which the rules give that standing. */
    History without(MessageValidity standing) {
        Model model = new Model(group, own);
        List<Call> kept = new ArrayList<>();
        for (Call call : calls) {
            if (model.expect(call).standing() != standing) {
                kept.add(call);
            }
        }
        return with(kept);
    }

    History changing(UnaryOperator<Arrival> change) {
        return with(calls.stream()
                .map(call -> call instanceof Arrival arrival ? change.apply(arrival) : call)
                .toList());
    }

    /** Changes the member's own certificate too. */
    History changingCertificates(UnaryOperator<Certificate> change) {
        History changed = changing(arrival -> arrival.showing(change.apply(arrival.certificate())));
        return new History(group, change.apply(own), changed.calls);
    }

    Stream<Arrival> arrivals() {
        return calls.stream().filter(Arrival.class::isInstance).map(Arrival.class::cast);
    }

    /** Empty if the member is only constructed. */
    Optional<Call> lastCall() {
        return calls.isEmpty() ? Optional.empty() : Optional.of(calls.get(calls.size() - 1));
    }

    /** The last call, if it is a message. */
    Optional<Arrival> lastArrival() {
        return lastCall().filter(Arrival.class::isInstance).map(Arrival.class::cast);
    }

    boolean endsWith(Kind kind) {
        return lastArrival().filter(last -> last.kind() == kind).isPresent();
    }
}
