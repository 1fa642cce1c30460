package gossipkit.tests.broadcast.harness;

import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.net.Bytes;
import gossipkit.sim.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts what the members of a cluster send, and who delivers what. */
final class Traffic {

    private final List<BroadcastMessage> sent = new ArrayList<>();
    private final Map<Bytes, List<String>> deliverers = new HashMap<>();

    /**
     * What was sent.
     *
     * @param announcedIds how many ids all IHaves had together
     */
    record Cost(long gossips, long prunes, long grafts, long announcedIds) {

        @Override
        public String toString() {
            return "%d Gossip, %d Prune, %d Graft, %d announced %s"
                    .formatted(gossips, prunes, grafts, announcedIds, announcedIds == 1 ? "id" : "ids");
        }
    }

    void count(Step<BroadcastProtocol> step) {
        for (Object action : step.actions()) {
            if (action instanceof Send send) {
                sent.add(send.message());
            } else if (action instanceof Deliver deliver) {
                deliverers
                        .computeIfAbsent(deliver.payload(), payload -> new ArrayList<>())
                        .add(step.member());
            }
        }
    }

    void countAnew() {
        sent.clear();
    }

    Cost cost() {
        long announcedIds = sent.stream()
                .filter(IHave.class::isInstance)
                .mapToLong(announcement -> ((IHave) announcement).ids().size())
                .sum();
        return new Cost(count(Gossip.class), count(Prune.class), count(Graft.class), announcedIds);
    }

    private long count(Class<? extends BroadcastMessage> kind) {
        return sent.stream().filter(kind::isInstance).count();
    }

    /** How often a member has delivered that payload. */
    int deliveries(String member, Bytes payload) {
        return Collections.frequency(deliverers.getOrDefault(payload, List.of()), member);
    }
}
