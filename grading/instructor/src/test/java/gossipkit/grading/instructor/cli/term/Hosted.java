package gossipkit.grading.instructor.cli.term;

import java.time.LocalDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * A repository on the git host, with all that was ever pushed to it.
 *
 * @param folder its name among the submissions
 * @param owner the learner's full name
 * @param pushes the oldest first
 */
record Hosted(String folder, String owner, String login, List<State> pushes) {

    static final String MAIN = "main";
    static final String SIDE = "side";

    /** The tips of the branches after a push, or as a look saw them. */
    record State(LocalDateTime time, SortedMap<String, Revision> tips) {
        Set<Revision> commits() {
            Set<Revision> all = new LinkedHashSet<>();
            tips.values().forEach(tip -> all.addAll(tip.history));
            return all;
        }

        Set<Revision> commitsOn(String branch) {
            return tips.containsKey(branch) ? tips.get(branch).history : Set.of();
        }
    }

    State at(LocalDateTime time) {
        State last = pushes.stream()
                .filter(push -> !push.time.isAfter(time))
                .toList()
                .getLast();
        return new State(time, last.tips);
    }

    /** Each push up to that time, with the commits that it brought. */
    String describe(LocalDateTime now) {
        Set<Revision> told = new LinkedHashSet<>();
        StringBuilder text = new StringBuilder(folder);
        for (State push : pushes.stream().filter(one -> !one.time.isAfter(now)).toList()) {
            Map<String, String> tips = push.tips.entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, tip -> tip.getValue().label));
            text.append("\n  pushed %s %s: %s"
                    .formatted(
                            push.time,
                            tips,
                            push.commits().stream().filter(told::add).toList()));
        }
        return text.toString();
    }
}
