package gossipkit.tests.swim.history;

import gossipkit.tests.Referee;
import gossipkit.tests.swim.harness.SoloMember;
import java.time.Duration;
import java.util.List;

/** Plays a SWIM history on one member, and gives each {@link Move} access to the member, its peers and queries. */
final class Player {

    private final WatchedMember watched;
    private final ScriptedPeers peers;
    private final QueryJudge queries;

    Player(HistorySetup setup, SoloMember member, Referee referee) {
        watched = new WatchedMember(member, setup.isTickFirst(), referee);
        peers = new ScriptedPeers(setup, watched);
        queries = new QueryJudge(watched, referee);
    }

    void play(List<Move> history) {
        watched.stall(Duration.ZERO);
        history.forEach(move -> move.play(this));
        watched.awaitSuspicions();
    }

    WatchedMember watched() {
        return watched;
    }

    ScriptedPeers peers() {
        return peers;
    }

    QueryJudge queries() {
        return queries;
    }
}
