package gossipkit.exercise.rumour;

import gossipkit.net.*;
import gossipkit.rumour.*;
import java.time.*;
import java.util.*;
import java.util.random.*;

public class RumourProtocol implements Rumours {
    private RumourSettings settings;
    private RandomGenerator random;
    private InstantSource clock;
    private ArrayList<Info> list = new ArrayList<Info>();
    private int tickCount = 0;

    class Info {
        Rumour r;
        int count = 0;
        boolean isHot() { return count < settings.coolAfter(); }
    }

    public RumourProtocol(RumourSettings settings, RandomGenerator random, InstantSource clock) {
        this.settings = settings;
        this.random = random;
        this.clock = clock;
    }

    private Info find(String id) {
        for (int i = 0; i < list.size(); i++) if (list.get(i).r.id().equals(id)) return list.get(i);
        return null;
    }

    public List<RumourAction> publish(Rumour rumour) {
        Objects.requireNonNull(rumour, "rumour");
        List<RumourAction> actions = new ArrayList<>();
        if (find(rumour.id()) == null && rumour.expires().compareTo(clock.instant()) > 0) {
            Info info = new Info();
            info.r = rumour;
            list.add(info);
            actions.add(new RumourAction.Deliver(rumour));
        }
        return actions;
    }

    public List<RumourAction> tick(List<Address> peers) {
        Objects.requireNonNull(peers, "peers");
        for (int i = 0; i < list.size(); i++) if (!list.get(i).r.expires().isAfter(clock.instant())) { list.remove(i); i--; }
        List<RumourAction> actions = new ArrayList<>();
        tickCount++;
        if (tickCount == settings.pullEvery()) {
            tickCount = 0;
            if (peers.size() != 0) actions.add(new RumourAction.Send(peers.get(random.nextInt(peers.size())), new RumourMessage.Pull(held())));
            return actions;
        }
        ArrayList<Rumour> toSend = new ArrayList<>();
        for (Info info : list) if (info.isHot() && toSend.size() < settings.maxRumours()) toSend.add(info.r);
        if (toSend.isEmpty()) return actions;
        boolean[] used = new boolean[peers.size()];
        while (actions.size() < Math.min(settings.fanout(), peers.size())) {
            int x = (int) (random.nextDouble() * peers.size());
            if (used[x]) continue;
            used[x] = true;
            actions.add(new RumourAction.Send(peers.get(x), new RumourMessage.Push(toSend)));
        }
        return actions;
    }

    public List<RumourAction> handleMessage(Address from, RumourMessage message) {
        Objects.requireNonNull(from, "from");
        Objects.requireNonNull(message, "message");
        List<RumourAction> actions = new ArrayList<>();
        if (message instanceof RumourMessage.Push push) {
            HashSet<String> knew = new HashSet<>();
            for (Rumour r : push.rumours()) if (find(r.id()) != null) knew.add(r.id());
            for (Rumour r : push.rumours()) actions.addAll(publish(r));
            if (knew.size() > 0) actions.add(new RumourAction.Send(from, new RumourMessage.Known(knew)));
        } else if (message instanceof RumourMessage.Known known) {
            for (Info info : list) if (info.isHot() && known.ids().contains(info.r.id())) info.count++;
        } else if (message instanceof RumourMessage.Pull pull) {
            ArrayList<Rumour> missing = new ArrayList<>();
            for (Info info : list) if (!pull.held().contains(info.r.id()) && missing.size() < settings.maxRumours()) missing.add(info.r);
            if (missing.size() > 0) actions.add(new RumourAction.Send(from, new RumourMessage.Push(missing)));
        } else {
            System.out.println("should never get here " + message);
        }
        return actions;
    }

    public Set<String> held() {
        Set<String> s = new HashSet<>();
        for (Info info : list) s.add(info.r.id());
        return s;
    }

    public Set<String> hot() {
        Set<String> s = new HashSet<>();
        for (Info info : list) if (info.isHot()) s.add(info.r.id());
        return s;
    }
}
