package gossipkit.exercise.broadcast;

import gossipkit.broadcast.BroadcastAction;
import gossipkit.broadcast.BroadcastAction.Deliver;
import gossipkit.broadcast.BroadcastAction.ScheduleTimer;
import gossipkit.broadcast.BroadcastAction.Send;
import gossipkit.broadcast.BroadcastMessage;
import gossipkit.broadcast.BroadcastMessage.Gossip;
import gossipkit.broadcast.BroadcastMessage.Graft;
import gossipkit.broadcast.BroadcastMessage.IHave;
import gossipkit.broadcast.BroadcastMessage.Prune;
import gossipkit.broadcast.BroadcastProtocol;
import gossipkit.broadcast.BroadcastSettings;
import gossipkit.broadcast.MessageId;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Each timer is a task under a number. All that it knows of a message is in one object: who has it, who waits for it,
 * and who was asked. It announces nothing to those who have shown that they know, and nothing that it has forgotten.
 * Holders are asked in random order, once each however often they announce, and if the one that was asked goes down,
 * the next is asked at once. From its first peer on, a timer that does nothing sets itself again for ever, once in each
 * announceDelay.
 */
public final class BroadcastTree implements BroadcastProtocol {

    /** One list of actions for each call: it is emptied at the beginning of the next. */
    private final List<BroadcastAction> actions = new ArrayList<>();

    private final Address self;
    private final BroadcastSettings settings;
    private final RandomGenerator random;
    private final Map<Address, Boolean> isEager = new LinkedHashMap<>();
    private final Map<MessageId, Story> stories = new LinkedHashMap<>();
    private final List<MessageId> remembered = new ArrayList<>();
    private final Map<String, Runnable> tasks = new HashMap<>();
    private boolean announces;
    private boolean idles;
    private int tasksSoFar;

    private static final class Story {
        private Gossip gossip;
        private String wait;
        private Address asked;
        private final List<Address> holders = new ArrayList<>();
        private final Set<Address> named = new LinkedHashSet<>();
        private final Set<Address> untold = new LinkedHashSet<>();
        private final Set<Address> knownTo = new LinkedHashSet<>();
    }

    public BroadcastTree(Address self, BroadcastSettings settings, RandomGenerator random) {
        this.self = self;
        this.settings = settings;
        this.random = random;
    }

    private List<BroadcastAction> acting(Runnable call) {
        actions.clear();
        call.run();
        return List.copyOf(actions);
    }

    private String schedule(Duration delay, Runnable task) {
        tasksSoFar++;
        String name = Integer.toString(tasksSoFar);
        tasks.put(name, task);
        actions.add(new ScheduleTimer(name, delay));
        return name;
    }

    @Override
    public List<BroadcastAction> handleTimer(String name) {
        Objects.requireNonNull(name);
        Runnable task = tasks.remove(name);
        return task == null ? List.of() : acting(task);
    }

    @Override
    public List<BroadcastAction> peerUp(Address peer) {
        Objects.requireNonNull(peer);
        if (!peer.equals(self)) {
            isEager.putIfAbsent(peer, true);
        }
        return idles ? List.of() : acting(this::idle);
    }

    private void idle() {
        idles = true;
        schedule(settings.announceDelay(), this::idle);
    }

    @Override
    public List<BroadcastAction> peerDown(Address peer) {
        Objects.requireNonNull(peer);
        isEager.remove(peer);
        return acting(() -> stories.forEach((id, story) -> {
            story.untold.remove(peer);
            story.holders.remove(peer);
            story.named.remove(peer);
            if (story.gossip == null && peer.equals(story.asked) && !story.holders.isEmpty()) {
                tasks.remove(story.wait);
                ask(id, story);
            }
        }));
    }

    @Override
    public List<BroadcastAction> broadcast(Bytes payload) {
        Objects.requireNonNull(payload);
        return acting(() -> spread(self, new Gossip(new MessageId(self, random.nextLong()), payload)));
    }

    @Override
    public List<BroadcastAction> handleMessage(Address from, BroadcastMessage message) {
        Objects.requireNonNull(from);
        Objects.requireNonNull(message);
        return acting(() -> {
            if (message instanceof Gossip gossip) {
                hear(from, gossip);
            } else if (message instanceof IHave announced) {
                announced.ids().forEach(id -> note(from, id));
            } else if (message instanceof Graft graft) {
                answer(from, graft.id());
            } else {
                isEager.replace(from, false);
            }
        });
    }

    private Story story(MessageId id) {
        return stories.computeIfAbsent(id, same -> new Story());
    }

    private void hear(Address from, Gossip gossip) {
        Story story = story(gossip.id());
        story.knownTo.add(from);
        isEager.replace(from, story.gossip == null);
        if (story.gossip == null) {
            spread(from, gossip);
        } else {
            actions.add(new Send(from, new Prune()));
        }
    }

    private void spread(Address from, Gossip gossip) {
        Story story = story(gossip.id());
        story.gossip = gossip;
        story.holders.clear();
        remembered.add(gossip.id());
        if (remembered.size() > settings.maxRemembered()) {
            forget(remembered.remove(0));
        }
        isEager.forEach((peer, eager) -> {
            if (eager && !peer.equals(from)) {
                actions.add(new Send(peer, gossip));
            } else if (!peer.equals(from)) {
                story.untold.add(peer);
            }
        });
        actions.add(new Deliver(gossip.id(), gossip.payload()));
        if (!announces && !story.untold.isEmpty()) {
            announces = true;
            schedule(settings.announceDelay(), this::announce);
        }
    }

    private void forget(MessageId id) {
        tasks.remove(stories.remove(id).wait);
    }

    private void announce() {
        announces = false;
        Map<Address, Set<MessageId>> news = new LinkedHashMap<>();
        stories.forEach((id, story) -> {
            story.untold.stream()
                    .filter(peer -> !story.knownTo.contains(peer))
                    .forEach(peer -> news.computeIfAbsent(peer, same -> new LinkedHashSet<>())
                            .add(id));
            story.untold.clear();
        });
        news.forEach((peer, ids) -> actions.add(new Send(peer, new IHave(ids))));
    }

    private void note(Address from, MessageId id) {
        Story story = story(id);
        story.knownTo.add(from);
        if (story.gossip != null) {
            return;
        }
        if (!tasks.containsKey(story.wait)) {
            story.named.clear();
            story.asked = null;
            story.wait = schedule(settings.graftTimeout(), () -> ask(id, story));
        }
        if (story.named.add(from)) {
            story.holders.add(from);
        }
    }

    private void ask(MessageId id, Story story) {
        if (story.holders.isEmpty()) {
            return;
        }
        story.asked = story.holders.remove(random.nextInt(story.holders.size()));
        isEager.replace(story.asked, true);
        actions.add(new Send(story.asked, new Graft(id)));
        story.wait = schedule(settings.retryTimeout(), () -> ask(id, story));
    }

    private void answer(Address from, MessageId id) {
        isEager.replace(from, true);
        Story story = stories.get(id);
        if (story != null && story.gossip != null) {
            story.knownTo.add(from);
            actions.add(new Send(from, story.gossip));
        }
    }

    @Override
    public Set<Address> eagerPeers() {
        return peers(true);
    }

    @Override
    public Set<Address> lazyPeers() {
        return peers(false);
    }

    private Set<Address> peers(boolean eager) {
        Set<Address> peers = new LinkedHashSet<>(isEager.keySet());
        peers.removeIf(peer -> isEager.get(peer) != eager);
        return peers;
    }
}
