package gossipkit.tests.rumour.harness;

import static gossipkit.tests.rumour.harness.Values.nameOf;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourMessage.Known;
import gossipkit.rumour.RumourMessage.Pull;
import gossipkit.rumour.RumourMessage.Push;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Contrast;
import gossipkit.tests.Referee;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks the messages that one call on a "rumour" member returns, and reports each broken clause to the referee.
 *
 * @param hot the ids of those held rumours that are hot, which means still pushed. The others are cold
 */
record ExpectedMessages(
        RumourSettings settings, Referee rules, Map<String, Rumour> held, Set<String> hot, Actions actions) {

    /**
     * Checks the answer to a Push (rule K1): a Known, which names the rumours that the member already held.
     *
     * @param known the ids in the Push that the member held before
     * @param news the ids that were new. All other rumours of the Push have expired, and the answer may name them
     */
    void checkAnswerToPush(Address from, Push push, Set<String> known, Set<String> news) {
        List<Known> answers = actions.messages(Known.class);
        Set<String> named = answers.isEmpty() ? Set.of() : answers.get(0).ids();
        Supplier<String> expected = () -> known.isEmpty()
                ? "no Known, because no rumour of this Push was held before"
                : "Known" + Contrast.text(known, named) + " to " + nameOf(from);
        demand(answers.size() <= 1, expected, "K1.one-known");
        demand(new HashSet<>(RumourWords.idsIn(push)).containsAll(named), expected, "K1.only-ids-of-the-push");
        demand(named.stream().noneMatch(news::contains), expected, "K1.news-is-not-known");
        demandAll(known, named, expected, "K1.names-what-was-held", "K1.names-cold-rumours");
        if (!answers.isEmpty()) {
            demand(!named.isEmpty(), expected, "K1.no-empty-known");
            demand(actions.receivers(Known.class).equals(List.of(from)), expected, "K1.to-the-sender");
        }
    }

    /** Checks the answer to a Pull (rule Q2). It may still contain rumours that are over, which means expired. */
    void checkAnswerToPull(Address from, Pull pull, Predicate<Rumour> isOver) {
        checkRumoursUnchanged();
        Set<String> due = new TreeSet<>(held.keySet());
        due.removeIf(id -> pull.held().contains(id) || isOver.test(held.get(id)));
        Supplier<String> expected =
                () -> due.isEmpty() ? "no answer, because the Pull lacks nothing" : pushOf(due) + " to " + nameOf(from);
        List<Push> pushes = actions.messages(Push.class);
        demand(pushes.size() <= 1 && actions.all().size() == pushes.size(), expected, "Q2.one-push");
        Set<String> named = actions.ids();
        demand(named.stream().noneMatch(pull.held()::contains), expected, "Q2.not-what-the-pull-names");
        demand(held.keySet().containsAll(named), expected, "Q2.only-what-is-held");
        if (named.size() != settings.maxRumours()) {
            demand(named.size() < settings.maxRumours(), expected, "Q2.at-most-max-rumours");
            String clause = held.size() > settings.maxRumours() ? "Q2.as-full-as-possible" : "Q2.all-that-is-missing";
            demandAll(due, named, expected, clause, "Q2.cold-rumours-too");
        }
        for (Push push : pushes) {
            demand(!named.isEmpty(), expected, "Q2.no-empty-push");
            demand(named.size() == push.rumours().size(), expected, "Q2.each-rumour-once");
            demand(actions.receivers(Push.class).equals(List.of(from)), expected, "Q2.to-the-sender");
        }
    }

    /** Rule Q1, for a tick that has sent a Pull. */
    void checkPullTick(List<Address> peers) {
        demand(
                actions.sends().size() == 1 && peers.containsAll(actions.receivers(Pull.class)),
                () -> "one Pull to one of the peers, and nothing else",
                "Q1.one-pull-and-nothing-else");
        Set<String> named = actions.messages(Pull.class).get(0).held();
        Supplier<String> expected = () -> "Pull" + Contrast.text(held.keySet(), named);
        demand(held.keySet().containsAll(named), expected, "E2.not-sent-when-over", "Q1.only-what-is-held");
        demandAll(held.keySet(), named, expected, "Q1.names-all-that-is-held", "Q1.names-cold-rumours");
    }

    /** Checks a tick that has sent no Pull (rules P1 and P2). */
    void checkPushTick(List<Address> peers) {
        demand(
                held.keySet().containsAll(actions.ids()),
                () -> "no Push of a rumour that is over",
                "E2.not-sent-when-over");
        if (hot.isEmpty()) {
            String clause = actions.ids().isEmpty() ? "P1.no-empty-push" : "P1.silent-when-all-is-cold";
            demand(actions.sends().isEmpty(), () -> "no Push, because no rumour is hot", clause);
        } else {
            checkReceivers(peers);
        }
        checkRumoursUnchanged();
        Supplier<String> expected = () -> hot.isEmpty() ? "no Push, because no rumour is hot" : pushOf(hot);
        for (Push push : actions.messages(Push.class)) {
            Set<String> ids = new HashSet<>(RumourWords.idsIn(push));
            demand(hot.containsAll(ids), expected, "P2.only-hot-rumours");
            demand(ids.size() == push.rumours().size(), expected, "P2.each-rumour-once");
            demand(ids.size() <= settings.maxRumours(), expected, "P2.at-most-max-rumours");
            boolean full = ids.size() == settings.maxRumours() || ids.containsAll(hot);
            demand(full && !ids.isEmpty(), expected, "P2.all-hot-rumours");
        }
    }

    private void checkReceivers(List<Address> peers) {
        List<Address> told = actions.receivers(Push.class);
        int count = Math.min(settings.fanout(), peers.size());
        Supplier<String> expected = () -> "a Push to " + count + (count == 1 ? " peer" : " different peers")
                + " (fanout: " + settings.fanout() + ", peers: " + peers.size() + ")";
        demand(!told.isEmpty(), expected, "P1.hot-rumours-are-pushed");
        demand(new HashSet<>(peers).containsAll(told), expected, "P1.only-peers-of-this-tick");
        demand(new HashSet<>(told).size() == told.size(), expected, "P1.different-peers");
        demand(actions.sends().size() <= count, expected, "P1.at-most-fanout");
        demand(told.size() >= count, expected, "P1.enough-peers");
    }

    private void checkRumoursUnchanged() {
        for (Push push : actions.messages(Push.class)) {
            for (Rumour told : push.rumours()) {
                Rumour original = held.getOrDefault(told.id(), told);
                if (!told.equals(original)) {
                    rules.demand(
                            false,
                            () -> "a Push of " + Values.contrast(original, told),
                            Values.contrast(told, original),
                            "H1.sent-as-it-came");
                }
            }
        }
    }

    /** Demands that all due ids are named. Blames the clause {@code ifCold} if exactly the cold ones are missing. */
    private void demandAll(
            Set<String> due, Collection<String> named, Supplier<String> expected, String clause, String ifCold) {
        Set<String> lacking = due.stream().filter(id -> !named.contains(id)).collect(Collectors.toSet());
        boolean cold = due.stream().allMatch(id -> lacking.contains(id) != hot.contains(id));
        demand(lacking.isEmpty(), expected, cold ? ifCold : clause);
    }

    private String pushOf(Set<String> ids) {
        return ids.size() <= settings.maxRumours()
                ? "Push" + Contrast.text(ids, actions.ids())
                : "a Push with " + settings.maxRumours() + " (maxRumours) of " + Contrast.text(ids, ids.size());
    }

    private void demand(boolean holds, Supplier<String> expected, String... clauses) {
        rules.demand(holds, expected, actions, clauses);
    }
}
