package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import gossipkit.tests.quorum.model.Mismatch.Fault;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes of the {@link Simplification}s. Each returns the same history if it has nothing to change. */
final class SimplerHistories {

    /** Only the histories of the task "flood" have more slots. */
    private static final int SLOTS_MAX = 16;

    /** Enough to keep a mistake that mixes up slots. */
    private static final int SLOTS_KEPT = 4;

    /** No history revokes it, or one near it. */
    private static final long LASTING_SERIAL = 900_000;

    private SimplerHistories() {}

    /** {@link Instant#MIN} and {@link Instant#MAX} overflow when they are converted to milliseconds. */
    static History withoutExtremeDates(Mismatch mismatch) {
        if (mismatch.aspect() != Aspect.CRASH) {
            return mismatch.history();
        }
        Map<Instant, Instant> tame = Map.of(Instant.MIN, Instant.EPOCH, Instant.MAX, Certificates.DISTANT_EXPIRY);
        return mismatch.history()
                .changingCertificates(old ->
                        Certificates.reissued(old, old.serial(), tame.getOrDefault(old.expires(), old.expires())));
    }

    static History withFewSlots(Mismatch mismatch) {
        History history = mismatch.history();
        List<Slot> slots = new ArrayList<>(history.arrivals().map(Arrival::slot).toList());
        Collections.reverse(slots);
        List<Slot> newestFirst = slots.stream().distinct().toList();
        return newestFirst.size() <= SLOTS_MAX
                ? history
                : history.withoutArrivals(
                        arrival -> !newestFirst.subList(0, SLOTS_KEPT).contains(arrival.slot()));
    }

    /** No message is near a limit, and no limit is larger than it has to be. {@code broadcast} needs the old ones. */
    static History withRoomyLimits(Mismatch mismatch) {
        History history = mismatch.history();
        if (history.lastCall().filter(Broadcast.class::isInstance).isPresent()) {
            return history;
        }
        long number =
                history.arrivals().mapToLong(one -> one.slot().number()).max().orElse(0);
        int size = history.arrivals()
                .mapToInt(one -> one.message().payload().size())
                .max()
                .orElse(0);
        Group old = history.group();
        Group roomy = new Group(
                old.name(),
                old.members(),
                old.faults(),
                (int) Math.max(History.USUAL_MAX_BROADCASTS, Math.min(Integer.MAX_VALUE - 2, number) + 2),
                Math.max(History.USUAL_MAX_PAYLOAD, 2 * size + 1));
        return new History(roomy, history.own(), history.calls());
    }

    static History withLowNumbers(Mismatch mismatch) {
        History history = mismatch.history();
        List<Long> numbers = history.arrivals()
                .map(one -> one.slot().number())
                .distinct()
                .sorted()
                .toList();
        return numbers.stream().allMatch(number -> number <= History.LOW_NUMBER_MAX)
                ? history
                : history.changing(one -> one.in(
                        new Slot(one.slot().origin(), numbers.indexOf(one.slot().number()))));
    }

    /** No certificate lapses with which an earlier vote in the last call's slot was cast. */
    static History withLastingVoters(Mismatch mismatch) {
        History history = mismatch.history();
        Model model = new Model(history.group(), history.own());
        history.calls().forEach(model::expect);
        List<Certificate> lapsed = missingAnswerTo(mismatch).stream()
                .flatMap(last -> history.arrivals().filter(one -> isVoteWith(last, one)))
                .map(Arrival::certificate)
                .filter(model::hasLapsed)
                .toList();
        return history.changing(one -> lapsed.contains(one.certificate()) ? lasting(history, one) : one);
    }

    /** The last sender, and the votes that its message is counted with, show certificates that are far from lapsing. */
    static History withLastingSenders(Mismatch mismatch) {
        History history = mismatch.history();
        if (history.calls().stream().noneMatch(call -> call instanceof Revoke || call instanceof Wait)) {
            return history;
        }
        return missingAnswerTo(mismatch)
                .map(last -> history.changing(
                        one -> one.from().equals(last.from()) || isVoteWith(last, one) ? lasting(history, one) : one))
                .orElse(history);
    }

    private static boolean isVoteWith(Arrival last, Arrival other) {
        return other.kind() != Kind.PROPOSE
                && other.kind() == last.kind()
                && other.slot().equals(last.slot());
    }

    private static Arrival lasting(History history, Arrival arrival) {
        long serial = LASTING_SERIAL + history.group().members().indexOf(arrival.from());
        return arrival.showing(Certificates.reissued(arrival.certificate(), serial, Certificates.DISTANT_EXPIRY));
    }

    private static Optional<Arrival> missingAnswerTo(Mismatch mismatch) {
        return mismatch.history().lastArrival().filter(last -> mismatch.fault() == Fault.MISSING);
    }

    static History withoutTimeAndRevocations(Mismatch mismatch) {
        return mismatch.history()
                .without(call -> call instanceof Revoke || call instanceof Wait)
                .changingCertificates(old -> Certificates.reissued(old, old.serial(), Certificates.USUAL_EXPIRY));
    }

    static History withOneCertificateEach(Mismatch mismatch) {
        if (mismatch.aspect() == Aspect.SENDING) {
            // It would hide that a member sends the certificate that it has received, instead of its own.
            return mismatch.history();
        }
        Certificate own = mismatch.history().own();
        Map<Address, Certificate> first = new HashMap<>(Map.of(own.holder(), own));
        return mismatch.history()
                .changing(one -> one.showing(first.computeIfAbsent(one.from(), from -> one.certificate())));
    }

    /** Each Echo of the member arrives at once. That hides the mistake of counting it when it is sent. */
    static History withOwnEchoes(Mismatch mismatch) {
        History history = mismatch.history();
        boolean awaited = history.endsWith(Kind.ECHO)
                && history.arrivals()
                        .noneMatch(one -> isVoteWith(history.lastArrival().orElseThrow(), one)
                                && one.from().equals(history.own().holder()));
        if (mismatch.aspect() != Aspect.READY || mismatch.fault() != Fault.EXTRA || !awaited) {
            return history;
        }
        List<Call> calls = new ArrayList<>();
        for (Call call : history.calls()) {
            calls.add(call);
            if (call instanceof Arrival one
                    && one.kind() == Kind.PROPOSE
                    && one.from().equals(one.slot().origin())) {
                QuorumMessage own =
                        new QuorumMessage(Kind.ECHO, one.slot(), one.message().payload(), history.own());
                calls.add(new Arrival(history.own().holder(), own));
            }
        }
        return history.with(calls);
    }

    /** A missing step may be waiting for the origin. */
    static History withProposeFirst(Mismatch mismatch) {
        History history = mismatch.history();
        return missingAnswerTo(mismatch)
                .map(last -> {
                    Address origin = last.slot().origin();
                    Certificate good = Certificates.issue(
                            history.group().name(), origin, LASTING_SERIAL, Certificates.USUAL_EXPIRY);
                    Call first = new Arrival(
                            origin,
                            new QuorumMessage(
                                    Kind.PROPOSE, last.slot(), last.message().payload(), good));
                    return history.with(Stream.concat(Stream.of(first), history.calls().stream())
                            .toList());
                })
                .orElse(history);
    }

    /** A refused payload may have used up a number. */
    static History withoutLargeBroadcasts(Mismatch mismatch) {
        History history = mismatch.history();
        return history.without(call -> mismatch.aspect() == Aspect.PROPOSE
                && call instanceof Broadcast broadcast
                && broadcast.payload().size() > history.group().maxPayload());
    }

    /** A missing delivery may be waiting for that of a lower number. Only one slot is left by now. */
    static History inFirstSlot(Mismatch mismatch) {
        return mismatch.aspect() == Aspect.DELIVER && mismatch.fault() == Fault.MISSING
                ? mismatch.history().changing(one -> one.in(new Slot(one.slot().origin(), 0)))
                : mismatch.history();
    }

    /** Only the votes with the slot, the kind and the payload of the last one. */
    static History withEqualVotesOnly(Mismatch mismatch) {
        Arrival last = mismatch.history().lastArrival().orElseThrow();
        return mismatch.history()
                .withoutArrivals(one -> one.kind() != last.kind()
                        || !one.slot().equals(last.slot())
                        || !one.message().payload().equals(last.message().payload()));
    }
}
