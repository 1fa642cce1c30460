package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.QuorumMessage;
import gossipkit.quorum.Slot;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Makes simpler forms of a failing history for a {@link Diagnosis} to replay. Each lacks one possible cause. */
final class ControlHistories {

    /** Only the histories of the task "flood" have more slots. */
    private static final int SLOTS_MAX = 16;

    /** Enough slots to still show a bug that mixes up slots. */
    private static final int SLOTS_KEPT = 4;

    /** No history revokes this serial, or a serial near it. */
    private static final long LASTING_SERIAL = 900_000;

    private ControlHistories() {}

    /** {@link Instant#MIN} and {@link Instant#MAX} overflow when they are converted to milliseconds. */
    static History withoutExtremeDates(History history) {
        Map<Instant, Instant> ordinary = Map.of(Instant.MIN, Instant.EPOCH, Instant.MAX, Certificates.DISTANT_EXPIRY);
        return history.changingCertificates(
                old -> Certificates.reissued(old, old.serial(), ordinary.getOrDefault(old.expires(), old.expires())));
    }

    static History withFewSlots(History history) {
        List<Slot> slots = new ArrayList<>(history.arrivals().map(Arrival::slot).toList());
        Collections.reverse(slots);
        List<Slot> newestFirst = slots.stream().distinct().toList();
        return newestFirst.size() <= SLOTS_MAX
                ? history
                : history.withoutArrivals(
                        one -> !newestFirst.subList(0, SLOTS_KEPT).contains(one.slot()));
    }

    /**
     * Lowers the slot numbers, and sets limits that no message is near. A nonzero number stays nonzero, or a member
     * that wrongly waits for slot 0 would pass. A history that ends in {@code broadcast} needs its limits, and stays.
     */
    static History farFromLimits(History history) {
        if (history.lastCall().filter(Broadcast.class::isInstance).isPresent()) {
            return history;
        }
        List<Long> numbers = Stream.concat(
                        Stream.of(0L), history.arrivals().map(one -> one.slot().number()))
                .distinct()
                .sorted()
                .toList();
        History low = numbers.stream().allMatch(number -> number <= History.LOW_NUMBER_MAX)
                ? history
                : history.changing(one -> one.in(
                        new Slot(one.slot().origin(), numbers.indexOf(one.slot().number()))));
        int size =
                history.arrivals().mapToInt(one -> one.payload().size()).max().orElse(0);
        Group old = history.group();
        int maxPayload = Math.max(History.USUAL_MAX_PAYLOAD, 2 * size + 1);
        return new History(
                new Group(old.name(), old.members(), old.faults(), History.USUAL_MAX_BROADCASTS, maxPayload),
                history.own(),
                low.calls());
    }

    /** Replaces the lapsed (expired or revoked) certificates in the votes that are counted with the last message. */
    static History withLastingVoters(History history) {
        Arrival last = history.lastArrival().orElseThrow();
        List<Certificate> lapsed = history.arrivals()
                .filter(last::isCountedWith)
                .map(Arrival::certificate)
                .filter(Model.after(history)::hasLapsed)
                .toList();
        return withLongLivedCertificates(history, one -> lapsed.contains(one.certificate()));
    }

    /** Gives long-lived certificates to the last sender, and to the votes that are counted with its message. */
    static History withLastingSenders(History history) {
        Arrival last = history.lastArrival().orElseThrow();
        return history.calls().stream().anyMatch(call -> call instanceof Revoke || call instanceof Wait)
                ? withLongLivedCertificates(history, one -> one.from().equals(last.from()) || last.isCountedWith(one))
                : history;
    }

    private static History withLongLivedCertificates(History history, Predicate<Arrival> which) {
        List<Address> members = history.group().members();
        return history.changing(one -> which.test(one)
                ? one.showing(Certificates.reissued(
                        one.certificate(), LASTING_SERIAL + members.indexOf(one.from()), Certificates.DISTANT_EXPIRY))
                : one);
    }

    static History withoutLapses(History history) {
        return history.without(call -> call instanceof Revoke || call instanceof Wait)
                .changingCertificates(old -> Certificates.reissued(old, old.serial(), Certificates.USUAL_EXPIRY));
    }

    /** Whether the clock goes forward, but no certificate lapses. */
    static boolean onlyTimePasses(History history) {
        return history.calls().stream().noneMatch(Revoke.class::isInstance)
                && history.calls().stream().anyMatch(Wait.class::isInstance)
                && Stream.concat(Stream.of(history.own()), history.arrivals().map(Arrival::certificate))
                        .noneMatch(Model.after(history)::hasLapsed);
    }

    static History withOneCertificateEach(History history) {
        Map<Address, Certificate> first = new HashMap<>(Map.of(history.own().holder(), history.own()));
        return history.changing(one -> one.showing(first.computeIfAbsent(one.from(), from -> one.certificate())));
    }

    /** Puts the origin's Propose first, because the subject may wrongly wait for it. */
    static History withProposeFirst(History history) {
        Arrival last = history.lastArrival().orElseThrow();
        Address origin = last.slot().origin();
        Certificate good =
                Certificates.issue(history.group().name(), origin, LASTING_SERIAL, Certificates.USUAL_EXPIRY);
        Call first = new Arrival(origin, new QuorumMessage(Kind.PROPOSE, last.slot(), last.payload(), good));
        return history.with(
                Stream.concat(Stream.of(first), history.calls().stream()).toList());
    }

    /** Moves the only remaining slot to number 0, because the subject may wrongly wait for lower numbers. */
    static History inFirstSlot(History history) {
        return history.changing(one -> one.in(new Slot(one.slot().origin(), 0)));
    }

    /** Uses a group of two, because a lone member that omits itself as a receiver sends nothing at all. */
    static History sendingToTwo(History history) {
        Address self = history.own().holder();
        Bytes payload = Bytes.utf8("x");
        List<Call> calls = new ArrayList<>(List.of(new Broadcast(payload)));
        for (Kind kind : List.of(Kind.PROPOSE, Kind.READY)) {
            calls.add(new Arrival(self, new QuorumMessage(kind, new Slot(self, 0), payload, history.own())));
        }
        List<Address> two = List.of(self, new Address(self.host(), self.port() + 1));
        Group group =
                new Group(history.group().name(), two, 0, History.USUAL_MAX_BROADCASTS, History.USUAL_MAX_PAYLOAD);
        return new History(group, history.own(), calls);
    }
}
