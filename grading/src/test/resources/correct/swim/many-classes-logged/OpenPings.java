package gossipkit.exercise.swim;

import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.MemberId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

final class OpenPings<T extends OpenPings.OpenPing> {

    interface OpenPing {

        long seq();

        MemberId target();

        Instant sentAt();
    }

    private final List<T> open = new ArrayList<>(2);

    void add(T ping) {
        open.add(ping);
    }

    boolean isOpen(T ping) {
        return open.contains(ping);
    }

    Optional<T> answeredBy(Ack ack) {
        Optional<T> ping = awaiting(ack);
        ping.ifPresent(open::remove);
        return ping;
    }

    Optional<T> awaiting(Ack ack) {
        for (T ping : open) {
            if (ping.seq() == ack.seq() && ping.target().equals(ack.from())) {
                return Optional.of(ping);
            }
        }
        return Optional.empty();
    }

    List<T> closeSentUntil(Instant instant) {
        if (open.isEmpty()) {
            return List.of();
        }
        List<T> overdue =
                open.stream().filter(ping -> !ping.sentAt().isAfter(instant)).toList();
        open.removeAll(overdue);
        return overdue;
    }

    void clear() {
        open.clear();
    }
}
