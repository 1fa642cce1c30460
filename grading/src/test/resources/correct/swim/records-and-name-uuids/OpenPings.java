package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

final class OpenPings {

    record Probe(long seq, MemberId target, long incarnation, Instant start, String timeout, String end) {}

    record Errand(MemberId target, MemberId requester, Address address, long requesterSeq, Instant start) {}

    private final TreeMap<Long, Probe> probes = new TreeMap<>();
    private final TreeMap<Long, Errand> errands = new TreeMap<>();
    private final TimerBook timers;
    private final Duration period;
    private long lastSeq;

    OpenPings(TimerBook timers, Duration period) {
        this.timers = timers;
        this.period = period;
    }

    long nextSeq() {
        return ++lastSeq;
    }

    void open(Probe probe) {
        probes.put(probe.seq(), probe);
    }

    void open(long seq, Errand errand) {
        errands.put(seq, errand);
    }

    Optional<Probe> probe(long seq) {
        return Optional.ofNullable(probes.get(seq));
    }

    void close(Probe probe) {
        probes.remove(probe.seq());
        timers.strike(probe.timeout());
        timers.strike(probe.end());
    }

    void closeAll() {
        new ArrayList<>(probes.values()).forEach(this::close);
        errands.clear();
    }

    List<Probe> due(Instant now) {
        return probes.values().stream()
                .filter(probe -> age(probe.start(), now).compareTo(period) >= 0)
                .toList();
    }

    void acknowledge(long seq, MemberId target, Instant now) {
        probe(seq).filter(probe -> probe.target().equals(target))
                .filter(probe -> age(probe.start(), now).compareTo(period) <= 0)
                .ifPresent(this::close);
    }

    Optional<Errand> fulfil(long seq, MemberId target) {
        Optional<Errand> fulfilled =
                Optional.ofNullable(errands.get(seq)).filter(errand -> errand.target().equals(target));
        fulfilled.ifPresent(errand -> errands.remove(seq));
        return fulfilled;
    }

    void giveUpErrands(Instant now) {
        // Half of the age, since twice the period may be too much for a Duration.
        errands.values().removeIf(errand -> age(errand.start(), now).dividedBy(2).compareTo(period) >= 0);
    }

    private static Duration age(Instant start, Instant now) {
        return Duration.between(start, now);
    }
}
