package gossipkit.tests.quorum.viva;

import gossipkit.net.Address;
import gossipkit.quorum.Quorum;
import gossipkit.quorum.QuorumAction.Deliver;
import gossipkit.quorum.QuorumMessage;
import gossipkit.tests.Subject;
import gossipkit.tests.quorum.history.Message;
import gossipkit.tests.quorum.history.Move;
import gossipkit.tests.quorum.history.Scene;
import gossipkit.tests.quorum.history.Setting.MaxBroadcasts;
import gossipkit.tests.quorum.history.Setting.Size;
import gossipkit.tests.quorum.model.Call;
import gossipkit.tests.quorum.model.Call.Arrival;
import gossipkit.tests.quorum.model.Call.Broadcast;
import gossipkit.tests.quorum.model.Call.Revoke;
import gossipkit.tests.quorum.model.Certificates;
import gossipkit.tests.quorum.model.History;
import gossipkit.tests.quorum.model.QuorumProtocol;
import gossipkit.tests.quorum.model.QuorumWords;
import gossipkit.tests.viva.Stage;
import java.util.List;

/** Runs the learner's code as node1 in a "quorum" viva question, and records its calls on the {@link Stage}. */
final class VivaMember {

    private static final long STEP_MILLIS = 100;
    private static final int MAX_BROADCASTS = 3;

    private final Stage stage;
    private final Move size;
    private final Quorum member;
    private final QuorumWords words;

    VivaMember(Stage stage, int members) {
        this.stage = stage;
        this.size = new Size(members, 1);
        History start = history(size);
        this.member = Subject.make(Quorum.class, start.group(), start.own(), Certificates.AUTHORITY, stage.clock());
        this.words = new QuorumWords(start.group().name());
        stage.begin(
                QuorumProtocol.text(start.group()) + "; unless another is shown, node2 has certificate 2, and so on",
                this::text);
    }

    private History history(Move move) {
        return Scene.of(size, new MaxBroadcasts(MAX_BROADCASTS), move).history();
    }

    /** Plays the moves in order. Only broadcasts, messages and revocations are supported. */
    void play(Move... moves) {
        for (Move move : moves) {
            stage.pass(STEP_MILLIS);
            Call call = history(move).calls().get(0);
            switch (call) {
                case Broadcast broadcast ->
                    stage.called(QuorumWords.text(broadcast), member.broadcast(broadcast.payload()));
                case Arrival arrival ->
                    stage.received(
                            ((Message) move).sender(),
                            arrival,
                            member.handleMessage(arrival.from(), arrival.message()));
                case Revoke(long serial) -> {
                    member.revoke(serial);
                    stage.called("revoke(" + serial + ")", List.of());
                }
                case Call.Wait _ -> throw new IllegalArgumentException("a viva has no move that waits");
            }
        }
    }

    private String text(Object told) {
        if (told instanceof Arrival arrival) {
            return text(arrival.message(), arrival.from());
        } else if (told instanceof QuorumMessage sent) {
            return text(sent, Stage.node(1));
        }
        return told instanceof Deliver deliver ? QuorumWords.text(deliver) : "Refuse";
    }

    private String text(QuorumMessage said, Address sender) {
        var message = words.message(said, QuorumWords.name(sender));
        return message.label() + " " + message.text();
    }
}
