package gossipkit.tests.rumour.harness;

import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourAction.Deliver;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.sim.Trace;
import gossipkit.sim.TraceEvent;
import gossipkit.tests.Contrast;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** How the run of a group is told, or that of one member among played ones: by which rumours go where. */
public final class RumourWords implements TracedRun.Words {

    /** A run with that trace, for {@code Subject.began}. */
    public static TracedRun run(Trace trace) {
        return new TracedRun(trace, new RumourWords());
    }

    /** {@code Push cake}: with its rumours, a message is short enough to stand on its arrow. */
    @Override
    public Message message(Object message, String sender) {
        List<String> ids = List.copyOf(idsIn(message));
        String kind = message.getClass().getSimpleName();
        String label = ids.isEmpty()
                ? kind
                : kind + " " + Names.of(ids.stream().map(Contrast::element).toList());
        return new Message(label, label, List.of(), ids, false, false);
    }

    static Collection<String> idsIn(Object message) {
        if (message instanceof Push push) {
            return push.rumours().stream().map(Rumour::id).toList();
        }
        return message instanceof Known known ? known.ids() : ((Pull) message).held();
    }

    @Override
    public Optional<Event> told(TraceEvent.Told told) {
        String rumour = Contrast.element(((Deliver) told.action()).rumour().id());
        return Optional.of(new Event.Changed(told.atMillis(), told.member(), rumour, "delivered"));
    }
}
