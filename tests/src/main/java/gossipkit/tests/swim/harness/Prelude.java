package gossipkit.tests.swim.harness;

import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Names;
import gossipkit.tests.story.Story;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The fair weather at the beginning of a run: members get to know each other as they were born, and answer each other's
 * Pings. A story begins where it ends, since nothing is open there: no message is under way, no Ping unanswered. If a
 * suspicion ends it, the story begins with the last Ping to the suspect, even if that was answered.
 */
final class Prelude {

    private static final Pattern FAIR_CALL = Pattern.compile("(tick|handleTimer|bootstrap)\\(.*", Pattern.DOTALL);

    private record Probe(String prober, long seq) {}

    private final Map<Long, Sent> underWay = new TreeMap<>();
    private final Set<Probe> open = new HashSet<>();
    private final Map<MemberId, Set<MemberId>> known = new TreeMap<>();
    private Optional<String> actor = Optional.empty();
    private final Map<List<String>, Story.Prelude> beforeLastPing = new HashMap<>();
    private int pings;
    private Story.Prelude soFar = Story.Prelude.NONE;

    private Prelude() {}

    /** The prelude of a run; none if the run is nothing else. */
    static Story.Prelude of(List<TraceEvent> events) {
        Prelude prelude = new Prelude();
        for (int i = 0; i < events.size(); i++) {
            prelude.mayEndBefore(events.get(i), i);
            if (!prelude.isFair(events.get(i))) {
                return Change.of(events.get(i))
                        .map(change -> prelude.beforeLastPing.get(
                                List.of(change.member().value(), change.about().value())))
                        .orElse(prelude.soFar);
            }
        }
        return Story.Prelude.NONE;
    }

    private void mayEndBefore(TraceEvent next, int index) {
        boolean goesOn = switch (next) {
            case Told _, Arrived _ -> true;
            case Sent sent -> actor.equals(Optional.of(sent.from()));
            case Called _, Lost _, Crashed _, Noted _ -> false;
        };
        Optional<String> told = told();
        if (!goesOn && underWay.isEmpty() && open.isEmpty() && told.isPresent()) {
            soFar = new Story.Prelude(index, told.get() + (pings < 2 ? "" : ", and " + pings + " Pings are answered"));
        }
    }

    /** Nothing is told of members of whom some know others that do not know them. */
    private Optional<String> told() {
        if (known.size() == 1) {
            MemberId only = known.keySet().iterator().next();
            return Optional.of(only + " gets to know " + Names.of(known.get(only)));
        }
        boolean all = known.entrySet().stream().allMatch(one -> {
            Set<MemberId> with = new TreeSet<>(one.getValue());
            with.add(one.getKey());
            return with.equals(known.keySet());
        });
        return all && !known.isEmpty()
                ? Optional.of(Names.of(known.keySet()) + " get to know each other")
                : Optional.empty();
    }

    private boolean isFair(TraceEvent event) {
        return switch (event) {
            case Called called -> {
                actor = Optional.of(called.member());
                yield FAIR_CALL.matcher(called.call()).matches();
            }
            case Arrived arrived -> {
                arrive(underWay.remove(arrived.number()));
                yield true;
            }
            case Sent sent -> sent.message() instanceof GossipMessage && isFair(sent);
            case Told told when told.action() instanceof TracedRun.OnlyTimers -> true;
            case Told _, Lost _, Crashed _, Noted _ ->
                Change.of(event).filter(this::isFair).isPresent();
        };
    }

    private boolean isFair(Change change) {
        known.computeIfAbsent(change.member(), believer -> new TreeSet<>()).add(change.about());
        return change.before().isEmpty() && change.after() == MemberState.ALIVE;
    }

    private boolean isFair(Sent sent) {
        underWay.put(sent.number(), sent);
        if (sent.message() instanceof Ping ping) {
            pings++;
            open.add(new Probe(sent.from(), ping.seq()));
            sent.to().ifPresent(target -> beforeLastPing.put(List.of(sent.from(), target), soFar));
        }
        return sent.to().isPresent()
                && !(sent.message() instanceof PingReq)
                && ((GossipMessage) sent.message()).updates().stream().allMatch(SwimWords::isAsBorn);
    }

    private void arrive(Sent sent) {
        if (sent == null) {
            return;
        }
        actor = sent.to();
        if (sent.message() instanceof Ack ack) {
            actor.ifPresent(prober -> open.remove(new Probe(prober, ack.seq())));
        }
    }
}
