package gossipkit.tests.swim.harness;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipAction.MembershipChange;
import gossipkit.swim.GossipAction.ScheduleTimer;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.Sync;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberUpdate;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** How messages, claims and actions are written in failures: short, and the same everywhere. */
public final class Wording {

    private static final int LIST_MAX = 6;

    private Wording() {}

    /** Whatever it is, as a learner would write it. */
    public static String ofAny(Object value) {
        if (value instanceof Optional<?> optional) {
            return optional.map(Wording::ofAny).orElse("nothing");
        } else if (value instanceof List<?> list) {
            return list(list, Wording::ofAny);
        } else if (value instanceof MemberUpdate claim) {
            return of(claim);
        } else if (value instanceof Member member) {
            return of(member);
        } else if (value instanceof GossipMessage message) {
            return of(message);
        } else if (value instanceof GossipAction action) {
            return of(action);
        } else if (value instanceof Duration duration) {
            return of(duration);
        } else if (value instanceof GossipConfig config) {
            return of(config);
        } else if (value instanceof Instant instant) {
            return Duration.between(SoloMember.BIRTH, instant).toMillis() + " ms after its birth";
        }
        return String.valueOf(value);
    }

    /** As {@link #ofAny}, but with what tells it from an unequal value, even if that is usually cut or left out. */
    public static String against(Object value, Object other) {
        if (!ofAny(value).equals(ofAny(other)) && !isCutBeforeDifference(value, other)) {
            return ofAny(value);
        } else if (value instanceof Optional<?> one && other instanceof Optional<?> two) {
            return against(one.orElse(null), two.orElse(null));
        } else if (value instanceof List<?> one && other instanceof List<?> two) {
            int place = Arrays.mismatch(one.toArray(), two.toArray());
            Object counterpart = place < two.size() ? two.get(place) : null;
            return "at place " + (place + 1) + " of the list, "
                    + (place < one.size() ? against(one.get(place), counterpart) : "nothing");
        } else if (value instanceof Member member) {
            return withAddress(member.toUpdate()) + " with lastUpdate " + ViewText.time(member.lastUpdate());
        }
        return String.valueOf(value);
    }

    private static boolean isCutBeforeDifference(Object value, Object other) {
        return value instanceof List<?> one
                && other instanceof List<?> two
                && Arrays.mismatch(one.toArray(), two.toArray()) >= LIST_MAX;
    }

    /** {@code node2 SUSPECT@3}, with its metadata if there is any. */
    public static String of(MemberUpdate claim) {
        String metadata = claim.metadata().isEmpty() ? "" : " " + claim.metadata();
        return claim.id() + " " + claim.state() + "@" + claim.incarnation() + metadata;
    }

    /** {@code node2 SUSPECT@3 at 10.0.0.2:7946}. */
    public static String withAddress(MemberUpdate claim) {
        return of(claim) + " at " + claim.address();
    }

    /** {@code node2 SUSPECT@3}. */
    public static String of(Member member) {
        return of(member.toUpdate());
    }

    /** {@code Ping 7}, {@code Ack 7 of node2}, {@code PingReq 7 for node3}, {@code Gossip}; without the updates. */
    public static String nameOf(GossipMessage message) {
        return switch (message) {
            case Ping ping -> "Ping " + ping.seq();
            case Ack ack -> "Ack " + ack.seq() + " of " + ack.from();
            case PingReq request -> "PingReq " + request.seq() + " for " + request.target();
            case Gossip _, SyncRequest _, Sync _ -> message.getClass().getSimpleName();
        };
    }

    /** The message and what it carries. */
    public static String of(GossipMessage message) {
        String updates = message.updates().isEmpty() ? "" : " " + list(message.updates(), Wording::of);
        return nameOf(message) + updates;
    }

    /** One action. */
    public static String of(GossipAction action) {
        return switch (action) {
            case Send send -> of(send.message()) + " to " + receiver(send.to());
            case ScheduleTimer timer -> "a timer of " + of(timer.delay());
            case MembershipChange change ->
                "MembershipChange(" + change.member() + ", "
                        + change.oldState().map(Object::toString).orElse("empty") + ", " + change.newState() + ")";
        };
    }

    /** Some actions, or {@code nothing}. */
    public static String ofAll(List<? extends GossipAction> actions) {
        return series(actions, Wording::of);
    }

    /** Some messages with all their fields but the updates: {@code Ack 7 of node1 to node2}; or {@code nothing}. */
    public static String withSenders(List<Send> sends) {
        return series(sends, send -> fieldsOf(send.message()) + " to " + receiver(send.to()));
    }

    private static <T> String series(List<T> all, Function<T, String> wording) {
        String shown = all.stream().limit(LIST_MAX).map(wording).collect(Collectors.joining("; "));
        return all.isEmpty() ? "nothing" : shown + more(all.size(), "; ");
    }

    private static String fieldsOf(GossipMessage message) {
        return switch (message) {
            case Ping ping -> "Ping " + ping.seq() + " (from " + ping.from() + ")";
            case PingReq request ->
                "PingReq " + request.seq() + " " + request.target() + " (from " + request.from() + ")";
            case Ack _, Gossip _, SyncRequest _, Sync _ -> nameOf(message);
        };
    }

    /** {@code 2: [Ping 1 to node2, Gossip to node3]}. */
    public static String count(List<Send> sends) {
        return sends.size() + ": " + list(sends, send -> nameOf(send.message()) + " to " + receiver(send.to()));
    }

    /** A list in brackets, cut when it is long. */
    public static <T> String list(List<T> elements, Function<? super T, String> wording) {
        return elements.stream().limit(LIST_MAX).map(wording).collect(Collectors.joining(", ", "[", ""))
                + more(elements.size(), ", ")
                + "]";
    }

    private static String more(int size, String separator) {
        return size > LIST_MAX ? separator + "and " + (size - LIST_MAX) + " more" : "";
    }

    private static String of(Duration duration) {
        BigDecimal millis =
                BigDecimal.valueOf(duration.getSeconds(), -3).add(BigDecimal.valueOf(duration.getNano(), 6));
        return millis.stripTrailingZeros().toPlainString() + " ms";
    }

    private static String of(GossipConfig config) {
        return "probeInterval " + of(config.probeInterval()) + ", probeTimeout " + of(config.probeTimeout())
                + ", indirectProbes " + config.indirectProbes() + ", suspicionMultiplier "
                + config.suspicionMultiplier()
                + ", fanout " + config.fanout() + ", maxPiggyback " + config.maxPiggyback() + ", deadRetention "
                + of(config.deadRetention());
    }

    /** Whose address it is, with the address if it is that peer's second one; the address alone if it is nobody's. */
    public static String receiver(Address to) {
        return Peer.at(to)
                .map(peer ->
                        Peer.named(peer.toString()).orElseThrow().equals(peer) ? peer.toString() : peer + " at " + to)
                .orElse(to.toString());
    }
}
