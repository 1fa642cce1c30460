package gossipkit.tests.swim.history;

import static gossipkit.swim.MemberState.ALIVE;
import static gossipkit.tests.swim.history.Move.SELF;
import static gossipkit.tests.swim.history.Sender.from;

import gossipkit.tests.Draw;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Delivery.Sync;
import gossipkit.tests.swim.history.Delivery.SyncRequest;
import gossipkit.tests.swim.history.HostCall.Bootstrap;
import gossipkit.tests.swim.history.HostCall.Key;
import gossipkit.tests.swim.history.HostCall.Leave;
import gossipkit.tests.swim.history.HostCall.PassNull;
import gossipkit.tests.swim.history.HostCall.Query;
import gossipkit.tests.swim.history.HostCall.Update;
import gossipkit.tests.swim.history.HostCall.Updates;
import gossipkit.tests.swim.history.HostCall.Value;
import gossipkit.tests.swim.history.QueryJudge.NullCall;
import gossipkit.tests.swim.history.Setting.Name;
import gossipkit.tests.swim.history.Timing.Drain;
import gossipkit.tests.swim.history.Timing.Ticks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

/**
 * Generates a random SWIM history. Each one has its own mix of episodes (short groups of related moves), so that some
 * repeat what is rare in a uniform mix: a second death, a long silence, many relays. See {@link EpisodeGenerator}.
 */
final class RandomHistory {

    private static final int DRAIN_TICKS = 12;

    private final Draw draw;
    private final List<Move> moves = new ArrayList<>();
    private final HistoryChoices choices;
    private final EpisodeGenerator episodes;
    private final ComebackEpisodes comebacks;
    private final List<Runnable> mix = new ArrayList<>();

    RandomHistory(Draw draw) {
        this.draw = draw;
        choices = new HistoryChoices(draw);
        episodes = new EpisodeGenerator(draw, choices, moves::add);
        comebacks = new ComebackEpisodes(draw, choices, moves::add);
    }

    /** A history with unusual settings, and {@code events} episodes drawn with random weights. */
    List<Move> any(int events) {
        moves.addAll(HistorySetup.draw(draw));
        if (!draw.oneIn(8)) {
            for (int peer = 2; peer <= choices.lastPeer(); peer++) {
                moves.add(new Claim(peer, ALIVE, choices.firstIncarnation()));
            }
            moves.add(new Sync(from(2)));
        }
        moves.add(new Updates(draw.of(0, 0, 0, 1)));
        moves.add(new Drain(draw.oneIn(3) ? DRAIN_TICKS : 0));
        mixEpisodes(true);
        addEpisodes(events, draw.oneIn(4) ? draw.below(events) : -1);
        new EndingEpisodes(draw, choices, moves::add).any();
        return moves;
    }

    /** A history of {@code events} episodes drawn with fixed weights, in which the member never leaves. */
    List<Move> longLife(int events) {
        moves.addAll(List.of(Name.RETENTION_TENTHS.is(30), Name.SUSPICION_MULTIPLIER.is(2)));
        mixEpisodes(false);
        addEpisodes(events, -1);
        return moves;
    }

    /** @param leaveAt the index of the episode after which the member leaves; -1 for never */
    private void addEpisodes(int events, int leaveAt) {
        for (int event = 0; event < events; event++) {
            draw.of(mix).run();
            if (event == leaveAt || leaveAt >= 0 && event > leaveAt && draw.oneIn(12)) {
                moves.add(new Leave());
                draw.of(List.<Runnable>of(episodes::accusedMember, episodes::claimsAboutSelf))
                        .run();
            }
        }
        if (draw.oneIn(4)) {
            everyOtherCall();
        }
        // Drains the queue first: a Sync may or may not count as a send, which would hide an off-by-one bug.
        moves.add(new Drain(draw.oneIn(3) ? 1 : DRAIN_TICKS));
        moves.add(new Query(choices.anybody()));
        moves.add(new SyncRequest(choices.sender(choices.anybody())));
        moves.add(Ticks.answered(1));
    }

    /** The calls that are rare in the mix, each once, in whatever state the history has reached. */
    private void everyOtherCall() {
        Stream.of(NullCall.values()).map(PassNull::new).forEach(moves::add);
        moves.add(new Bootstrap(SELF, true, choices.lastPeer()));
        moves.add(new Update(Key.ROLE, Value.A));
    }

    private void mixEpisodes(boolean randomWeights) {
        ObjIntConsumer<Runnable> weigh = (episode, weight) ->
                mix.addAll(Collections.nCopies(randomWeights ? weight * draw.of(0, 1, 1, 3) : weight, episode));
        mix.addAll(Collections.nCopies(2, episodes::news));
        mix.addAll(Collections.nCopies(2, () -> moves.add(new Ticks(1, !draw.oneIn(2)))));
        weigh.accept(episodes::news, 5);
        weigh.accept(episodes::claimsAboutSelf, 2);
        weigh.accept(episodes::relay, 3);
        weigh.accept(episodes::severalRelays, 2);
        weigh.accept(episodes::relayAcrossTick, 1);
        weigh.accept(episodes::probe, 4);
        weigh.accept(episodes::accusedMember, 3);
        weigh.accept(comebacks::deathAndReturn, 2);
        weigh.accept(episodes::collidingNames, 1);
        weigh.accept(comebacks::lateCopy, 1);
        weigh.accept(episodes::flapping, 1);
        weigh.accept(() -> moves.add(Ticks.answered(draw.of(1, 1, 2, 4))), 2);
        weigh.accept(() -> moves.add(choices.anyWait()), 2);
        weigh.accept(() -> moves.add(new Drain(DRAIN_TICKS / 2)), 2);
        weigh.accept(episodes::ack, 2);
        weigh.accept(episodes::update, 2);
        weigh.accept(episodes::unusualCall, 3);
    }
}
