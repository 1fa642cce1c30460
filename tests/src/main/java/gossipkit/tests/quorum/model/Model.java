package gossipkit.tests.quorum.model;

import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.quorum.Certificate;
import gossipkit.quorum.Group;
import gossipkit.quorum.Kind;
import gossipkit.quorum.Slot;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Call.Wait;
import gossipkit.tests.quorum.model.Mismatch.Aspect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The model of one "quorum" member: it follows the rules literally, and says what each call must return. */
final class Model {

    /** One Propose, Echo, Ready or delivery, whoever receives it. A Propose without a slot stands for a Refuse. */
    record Step(Aspect aspect, Optional<Slot> slot, Bytes payload) {

        static final Step REFUSE = new Step(Aspect.PROPOSE, Optional.empty(), Bytes.of());

        Step(Aspect aspect, Slot slot, Bytes payload) {
            this(aspect, Optional.of(slot), payload);
        }
    }

    /** What a call must return. {@code standing} says if a message counts; {@code votes} is its payload's new total. */
    record Expectation(MessageValidity standing, List<Step> steps, int votes) {

        static Expectation of(Step... steps) {
            return new Expectation(MessageValidity.VALID, List.of(steps), 0);
        }

        boolean refuses() {
            return steps.contains(Step.REFUSE);
        }
    }

    private record Round(Slot slot, Kind kind) {}

    private record Taken(Slot slot, Aspect aspect) {}

    private final Group group;
    private final Address self;
    private final Set<Address> members;
    private final Set<Long> revoked = new HashSet<>();
    private final Map<Round, Map<Address, Bytes>> firstMessages = new HashMap<>(); // By sender: its first payload.
    private final Set<Taken> taken = new HashSet<>();
    private Instant now = Instant.EPOCH;
    private long broadcasts;

    Model(Group group, Certificate own) {
        this.group = group;
        this.self = own.holder();
        this.members = new HashSet<>(group.members());
    }

    static Model after(History history) {
        Model model = new Model(history.group(), history.own());
        history.calls().forEach(model::expect);
        return model;
    }

    /** Applies the call to the model, and returns what the member must answer. */
    Expectation expect(Call call) {
        return switch (call) {
            case Broadcast(Bytes payload) -> {
                boolean refused = payload.size() > group.maxPayload() || broadcasts == group.maxBroadcasts();
                yield Expectation.of(
                        refused ? Step.REFUSE : new Step(Aspect.PROPOSE, new Slot(self, broadcasts++), payload));
            }
            case Arrival arrival -> {
                MessageValidity validity = validityOf(arrival);
                yield validity == MessageValidity.VALID ? count(arrival) : new Expectation(validity, List.of(), 0);
            }
            case Revoke(long serial) -> {
                revoked.add(serial);
                yield Expectation.of();
            }
            case Wait(Instant until) -> {
                now = until.isAfter(now) ? until : now;
                yield Expectation.of();
            }
        };
    }

    private MessageValidity validityOf(Arrival arrival) {
        Certificate shown = arrival.certificate();
        if (!members.contains(arrival.from())) {
            return MessageValidity.STRANGER;
        } else if (!Certificates.isGenuine(shown)) {
            return MessageValidity.FORGED;
        } else if (!shown.group().equals(group.name())) {
            return MessageValidity.OTHER_GROUP;
        } else if (!shown.holder().equals(arrival.from())) {
            return MessageValidity.OTHER_HOLDER;
        } else if (hasLapsed(shown)) {
            return now.isBefore(shown.expires()) ? MessageValidity.REVOKED : MessageValidity.EXPIRED;
        }
        return validityInSlot(arrival, arrival.slot());
    }

    private MessageValidity validityInSlot(Arrival arrival, Slot slot) {
        if (!members.contains(slot.origin())) {
            return MessageValidity.UNKNOWN_ORIGIN;
        } else if (slot.number() < 0 || slot.number() >= group.maxBroadcasts()) {
            return MessageValidity.BAD_NUMBER;
        } else if (arrival.payload().size() > group.maxPayload()) {
            return MessageValidity.TOO_LARGE;
        } else if (arrival.kind() == Kind.PROPOSE && !arrival.from().equals(slot.origin())) {
            return MessageValidity.NOT_FROM_ORIGIN;
        }
        Bytes first = roundOf(arrival).get(arrival.from());
        if (first == null) {
            return MessageValidity.VALID;
        } else if (arrival.kind() == Kind.PROPOSE) {
            return MessageValidity.SECOND_PROPOSE;
        }
        return first.equals(arrival.payload()) ? MessageValidity.SAME_VOTE : MessageValidity.OTHER_VOTE;
    }

    boolean hasLapsed(Certificate certificate) {
        return !now.isBefore(certificate.expires()) || revoked.contains(certificate.serial());
    }

    private Map<Address, Bytes> roundOf(Arrival arrival) {
        return firstMessages.computeIfAbsent(new Round(arrival.slot(), arrival.kind()), round -> new HashMap<>());
    }

    private Expectation count(Arrival arrival) {
        Bytes payload = arrival.message().payload();
        Map<Address, Bytes> round = roundOf(arrival);
        round.put(arrival.from(), payload);
        int votes = Collections.frequency(round.values(), payload);
        List<Step> steps = new ArrayList<>();
        for (Aspect aspect : List.of(Aspect.ECHO, Aspect.READY, Aspect.DELIVER)) {
            if (votes >= votesNeeded(group, arrival.kind(), aspect) && taken.add(new Taken(arrival.slot(), aspect))) {
                steps.add(new Step(aspect, arrival.slot(), payload));
            }
        }
        return new Expectation(MessageValidity.VALID, steps, votes);
    }

    /** Returns how many messages of the kind trigger the step, or {@link Integer#MAX_VALUE} if they never do. */
    static int votesNeeded(Group group, Kind kind, Aspect step) {
        int faults = group.faults();
        if (kind == Kind.PROPOSE && step == Aspect.ECHO) {
            return 1;
        } else if (kind == Kind.ECHO && step == Aspect.READY) {
            return (group.members().size() + faults) / 2 + 1;
        } else if (kind == Kind.READY && step == Aspect.READY) {
            return faults + 1;
        }
        return kind == Kind.READY && step == Aspect.DELIVER ? 2 * faults + 1 : Integer.MAX_VALUE;
    }

    /** Whether the step was due in the slot, in the last call or before. */
    boolean hasTaken(Slot slot, Aspect aspect) {
        return taken.contains(new Taken(slot, aspect));
    }
}
