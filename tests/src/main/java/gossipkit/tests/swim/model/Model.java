package gossipkit.tests.swim.model;

import gossipkit.net.Address;
import gossipkit.swim.GossipAction.Send;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.GossipMessage;
import gossipkit.swim.GossipMessage.Ack;
import gossipkit.swim.GossipMessage.Gossip;
import gossipkit.swim.GossipMessage.Ping;
import gossipkit.swim.GossipMessage.PingReq;
import gossipkit.swim.GossipMessage.SyncRequest;
import gossipkit.swim.Member;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import gossipkit.tests.Holdings;
import gossipkit.tests.swim.harness.Actions;
import gossipkit.tests.swim.harness.Peer;
import gossipkit.tests.swim.harness.Wording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Judges the calls of one member. Its host must run each timer when it is due, and tick at most once in a period.
 *
 * <p>Each method takes one call, and tells the listener the findings of at most one task. A wrong view comes before wrong messages,
 * since these follow from it.
 */
public final class Model {

    private final GossipConfig config;
    private final Findings findings;
    private final View view;
    private final NewsQueue queue;
    private final SuspicionTimers suspicions;
    private final Beliefs beliefs;
    private final Probes probes;
    private final Relays relays;
    private final Pings pings;
    private final Timeouts timeouts;
    private final Answers answers;
    private final Fanout fanout;

    /** The member is born, and holds what that call shows. */
    public Model(Peer self, GossipConfig config, Call birth, Consumer<Finding> listener) {
        this.config = config;
        findings = new Findings(listener);
        view = new View(new Member(self.id(), MemberState.ALIVE, 0, self.address(), Map.of(), birth.now()));
        ProbeOrder order = new ProbeOrder();
        queue = new NewsQueue(view, findings);
        suspicions = new SuspicionTimers(config, view);
        beliefs = new Beliefs(view, queue, order, suspicions);
        probes = new Probes(config, view, findings);
        relays = new Relays(config, view, findings);
        pings = new Pings(view, order, probes, findings);
        timeouts = new Timeouts(config, view, beliefs, probes, suspicions, findings);
        answers = new Answers(view, findings);
        fanout = new Fanout(config, view, queue, findings);
        judgeView(birth, difference -> Clause.V2);
        findings.flush();
    }

    /** What the member must hold of that member now. */
    public Optional<Member> held(MemberId id) {
        return view.get(id);
    }

    /** That view beside the model's, with the times at which something is due. */
    public Holdings holdings(List<Member> found) {
        return new ViewTable(config, view, probes, suspicions).beside(found);
    }

    /** The host has called {@code bootstrap}. */
    public void bootstrap(List<Address> seeds, Call call) {
        judgeView(call, difference -> view.hasLeft() ? Clause.L1 : Clause.J1);
        Sends sends = sends(call, false);
        answers.judgeBootstrap(seeds, sends);
        finish(sends, call);
    }

    /** The host has called {@code tick}. */
    public void tick(Call call) {
        relays.ticked(call);
        if (view.hasLeft()) {
            judgeView(call, difference -> Clause.L2);
            finish(sends(call, false), call);
            return;
        }
        List<Member> candidates = view.activeOthers();
        Sends sends = sends(call, false);
        probes.ticked(call);
        List<MemberUpdate> replaced = new ArrayList<>(timeouts.forget(call));
        replaced.addAll(timeouts.follow(call, false));
        pings.judgeNumbers(call, false);
        pings.judgeTick(candidates, sends, call);
        List<Send> gossips = sends.take(Gossip.class);
        beliefs.judgeReports(call.actions(), findings);
        fanout.judgeReceivers(gossips, candidates, Clause.G3);
        sends.judgeForm(replaced);
        queue.count(sends, candidates.size() + 1 - view.clusterSize());
        fanout.judgeTick(gossips, candidates, replaced, sends, call);
        findings.flush();
    }

    /**
     * The host has called {@code handleTimer}.
     *
     * @param stale whether the name is unknown, or has fired before
     */
    public void timer(Call call, boolean stale) {
        Sends sends = sends(call, false);
        if (view.hasLeft()) {
            Difference.between(view, call.view()).stream()
                    .filter(difference -> !difference.isStep(MemberState.SUSPECT, MemberState.DEAD))
                    .forEach(difference -> difference.blame(Clause.L2, view, findings));
            view.follow(call.view());
            finish(sends, call);
        } else if (stale && !sends.all().isEmpty()) {
            findings.diverge(Clause.T5, "no message for a timer that is unknown or has fired", call.actions());
            findings.flush();
        } else {
            int sizeBefore = view.clusterSize();
            probes.judgeRequests(sends.take(PingReq.class), call);
            List<MemberUpdate> replaced = timeouts.follow(call, stale);
            beliefs.judgeReports(call.actions(), findings);
            sends.judgeForm(replaced);
            queue.count(sends, sizeBefore - view.clusterSize());
            findings.flush();
        }
    }

    /** All timers that are due have run: what they and the ticks so far had to do must be done. */
    public void settled(Instant now) {
        if (!view.hasLeft()) {
            Call nothing = new Call(now, Actions.NONE, List.of());
            suspicions.judgeOverdue(nothing, findings);
            probes.judgeOverdue(nothing);
            findings.flush();
        }
    }

    /** The host has called {@code handleMessage}. */
    public void message(Address from, GossipMessage message, Call call) {
        boolean refuting = merge(message.updates(), call);
        Sends sends = sends(call, refuting);
        pings.judgeNumbers(call, true);
        if (message instanceof Ping ping) {
            answers.judgeAck(from, ping.seq(), ping.from(), sends);
        } else if (message instanceof PingReq request && view.isSelf(request.target())) {
            answers.judgeAck(from, request.seq(), request.from(), sends);
        } else if (message instanceof PingReq request) {
            relays.judgeRequest(from, request, sends, call);
        } else if (message instanceof Ack ack) {
            probes.acknowledged(ack, call);
            relays.judgeAck(ack, sends, call);
        } else if (message instanceof SyncRequest request) {
            answers.judgeSync(from, request.from(), sends);
        }
        if (refuting) {
            fanout.judgeRefutation(from, sends);
        } else {
            fanout.judgeNoRefutation(from, message.updates(), sends);
        }
        finish(sends, call);
    }

    private boolean merge(List<MemberUpdate> claims, Call call) {
        Member self = view.self();
        Map<MemberId, Optional<Member>> before = new HashMap<>();
        claims.forEach(claim -> before.put(claim.id(), view.get(claim.id())));
        boolean refuting = beliefs.merge(claims, call.now());
        if (view.hasLeft()) {
            view.follow(call.view());
        }
        judgeView(call, difference -> {
            List<MemberUpdate> about = claims.stream()
                    .filter(claim -> claim.id().equals(difference.id()))
                    .toList();
            return view.isSelf(difference.id())
                    ? MergeBlame.ofSelf(difference, self, about)
                    : MergeBlame.ofOther(
                            difference, before.getOrDefault(difference.id(), difference.expected()), about);
        });
        suspicions.judgeTimers(call, 0, findings);
        return refuting;
    }

    /** The host has called {@code updateMetadata}. */
    public void updateMetadata(String key, String value, Call call) {
        Map<String, String> metadata = new TreeMap<>(view.self().metadata());
        metadata.put(key, value);
        renew(MemberState.ALIVE, metadata, view.hasLeft() ? Clause.L1 : Clause.K1, call);
    }

    /** The host has called {@code leave}. */
    public void leave(Call call) {
        renew(MemberState.LEFT, view.self().metadata(), Clause.L1, call);
    }

    private void renew(MemberState state, Map<String, String> metadata, Clause clause, Call call) {
        boolean renewed = !view.hasLeft();
        if (renewed) {
            beliefs.renew(state, view.self().incarnation() + 1, metadata, call.now());
        }
        judgeView(call, difference -> clause);
        Sends sends = sends(call, renewed);
        if (renewed) {
            fanout.judgeAnnouncement(sends);
        } else if (!sends.all().isEmpty()) {
            findings.diverge(Clause.L1, "no message, since the member has left", call.actions());
        }
        finish(sends, call);
    }

    /** A call that must change nothing, by that clause, has ended. */
    public void unchanged(Clause clause, Call call) {
        judgeView(call, difference -> clause);
        findings.flush();
    }

    private void judgeView(Call call, Function<Difference, Clause> blame) {
        view.judge(call.view(), blame, findings);
    }

    private Sends sends(Call call, boolean renewed) {
        return new Sends(call, renewed, config, view, findings);
    }

    private void finish(Sends sends, Call call) {
        sends.judgeForm(List.of());
        if (!view.hasLeft()) {
            beliefs.judgeReports(call.actions(), findings);
            queue.count(sends, 0);
        } else if (call.actions().changes().stream().anyMatch(change -> view.isSelf(change.member()))) {
            findings.add(
                    Clause.M4,
                    "no report about itself",
                    Wording.ofAll(call.actions().changes()));
        }
        findings.flush();
    }
}
