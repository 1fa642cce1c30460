package gossipkit.tests.protocol;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import gossipkit.tests.RuleBroken;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Compares the actions of a member with the expected ones, and describes both in the words of the diagram. */
record ActionText(String member, TracedRun.Words words, Function<Address, String> names) {

    /** Fails unless the expected actions were found. Timers are ignored, since their use is unspecified. */
    void demand(String rule, List<?> expected, ActionList found) {
        Actions expectedActions = withoutTimers(expected);
        Actions foundActions = withoutTimers(found.all());
        if (!expectedActions.isSameAs(foundActions)) {
            throw of(expectedActions).equals(of(foundActions))
                    ? new RuleBroken(
                            rule,
                            expectedActions.all().toString(),
                            foundActions.all().toString())
                    : new RuleBroken(rule, of(expectedActions), of(foundActions));
        }
    }

    private static Actions withoutTimers(List<?> actions) {
        return new Actions(actions.stream()
                .filter(action -> !(action instanceof TimerRequest))
                .toList());
    }

    /** {@code Echo x to node1..node4; Deliver(x)}, or {@code nothing}. The order of the actions does not matter. */
    String of(ActionList actions) {
        Map<String, List<String>> receivers = new TreeMap<>();
        List<String> others = new ArrayList<>();
        for (Object action : actions.all()) {
            if (action instanceof Outgoing send) {
                Message message = words.message(send.message(), member);
                String shown = message.text().isEmpty() ? message.label() : message.label() + " " + message.text();
                receivers.computeIfAbsent(shown, text -> new ArrayList<>()).add(names.apply(send.to()));
            } else if (!(action instanceof TimerRequest)) {
                others.add(action.toString());
            }
        }
        List<String> parts = new ArrayList<>();
        receivers.forEach((message, to) -> parts.add(message + " to " + Names.of(to)));
        others.stream().sorted().forEach(parts::add);
        return parts.isEmpty() ? "nothing" : String.join("; ", parts);
    }
}
