package gossipkit.grading.cluster.metrics;

import gossipkit.sim.Sites;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Nodes;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.swim.simulation.ClusterState;
import gossipkit.tests.swim.simulation.PoolWatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Counts what happens in a run, event by event. */
public final class RunCount implements Consumer<TraceEvent> {

    private final Watcher<?> census;
    private final Optional<SwimCount> swim;
    private final Optional<Sites> sites;
    private final Optional<SiteBeliefs> siteBeliefs;
    private final Traffic traffic;
    private final Spread spread = new Spread();
    private final Rounds rounds;
    private final List<Agreement> agreements = new ArrayList<>();
    private boolean split;
    private long messagesBetweenSites;

    /**
     * @param census knows how many members are up and informed; it is told all that this is told
     * @param periodMillis one round
     * @param words name the kinds of messages
     * @param sites the data centres, if the members are in several
     */
    public RunCount(Watcher<?> census, long periodMillis, TracedRun.Words words, Optional<Sites> sites) {
        this.census = census;
        traffic = new Traffic(words);
        Optional<ClusterState> beliefs = beliefsOf(census);
        this.sites = sites;
        siteBeliefs = sites.flatMap(all -> beliefs.map(state -> new SiteBeliefs(all, state)));
        swim = beliefs.map(SwimCount::new);
        rounds = new Rounds(
                periodMillis, census, () -> swim.map(SwimCount::doubts).orElse(List.of()));
        agreements.add(new Agreement(List.of(), 0, OptionalLong.empty()));
        look(0);
    }

    private static Optional<ClusterState> beliefsOf(Watcher<?> census) {
        if (census instanceof PoolWatcher pools) {
            return Optional.of(pools.state());
        }
        return census instanceof ClusterState state ? Optional.of(state) : Optional.empty();
    }

    @Override
    public void accept(TraceEvent event) {
        rounds.until(event.atMillis());
        census.accept(event);
        swim.ifPresent(count -> count.see(event, split));
        siteBeliefs.ifPresent(count -> count.see(event));
        switch (event) {
            case Sent sent -> {
                long bytes = traffic.send(sent.message());
                boolean leavesSite =
                        sent.to().filter(to -> areApart(sent.from(), to)).isPresent();
                messagesBetweenSites += leavesSite ? 1 : 0;
                rounds.send(leavesSite ? bytes : 0);
            }
            case Lost lost -> {
                traffic.lose(lost.why());
                rounds.lose();
            }
            case Called called
            when called.isLeave() -> disturb(new Happening(List.of(called.member()), "left"), called.atMillis());
            case Crashed crashed -> disturb(new Happening(List.of(crashed.member()), "crashed"), crashed.atMillis());
            case Noted noted -> note(noted);
            case Called _, Arrived _, Told _ -> look(event.atMillis());
        }
    }

    private boolean areApart(String one, String other) {
        return sites.isPresent() && sites.get().areApart(Nodes.number(one), Nodes.number(other));
    }

    /** Whether the members watch each other, as in SWIM. */
    public boolean followsBeliefs() {
        return swim.isPresent();
    }

    /** Whether all that are up know the last news. */
    public boolean allKnow() {
        return spread.millisTo(100).isPresent();
    }

    /** All that was counted, once the run is over. */
    public Counts end(long endMillis) {
        List<Round> all = rounds.end(endMillis);
        long bytes = all.stream().mapToLong(Round::bytesBetweenSites).sum();
        return new Counts(
                all,
                agreements,
                spread,
                traffic,
                swim.map(SwimCount::end),
                sites.map(
                        any -> new SiteCounts(messagesBetweenSites, bytes, siteBeliefs.map(one -> one.end(endMillis)))),
                census.outcome());
    }

    private void note(Noted noted) {
        split = noted.isPartition() || split && !noted.isHeal();
        if (noted.isRestart() || noted.isHeal()) {
            disturb(Happening.of(noted), noted.atMillis());
        } else {
            rounds.happen(Happening.of(noted));
        }
    }

    /** From now on members have to agree anew. What happens at one instant is one disturbance. */
    private void disturb(Happening what, long nowMillis) {
        rounds.happen(what);
        int last = agreements.size() - 1;
        boolean same = agreements.get(last).sinceMillis() == nowMillis;
        List<Happening> all = new ArrayList<>(same ? agreements.remove(last).what() : List.of());
        Happening.add(all, what);
        agreements.add(new Agreement(all, nowMillis, OptionalLong.empty()));
        look(nowMillis);
    }

    /** Looks who knows what by now: after each call of a member, if that may have changed it. */
    public void look(long nowMillis) {
        int last = agreements.size() - 1;
        Agreement open = agreements.get(last);
        if (open.agreedMillis().isEmpty() && census.informed() == census.up()) {
            agreements.set(last, new Agreement(open.what(), open.sinceMillis(), OptionalLong.of(nowMillis)));
        }
        spread.look(nowMillis, census.newsMillis().orElse(open.sinceMillis()), census.informed(), census.up());
    }
}
