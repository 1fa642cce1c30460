package gossipkit.grading.core.result;

import gossipkit.grading.core.lab.Rule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Failed checks that a report shows together, since they share a cause: a rule, a line that threw, or a hang.
 *
 * @param item the task of {@code first}
 * @param first the failure that shows the cause best
 */
public record FailureGroup(ItemReport item, CheckReport first, List<CheckReport> repeats) {

    /** Groups the tasks' failures, except those that stop at a TODO. The first task with a failure comes first. */
    public static List<FailureGroup> of(List<ItemReport> items) {
        return FailureOrder.byTask(items);
    }

    public static List<CheckReport> checksOf(List<FailureGroup> groups) {
        return groups.stream()
                .flatMap(group -> Stream.concat(Stream.of(group.first), group.repeats.stream()))
                .toList();
    }

    public Optional<Rule> rule() {
        return first.message().flatMap(Message::rule);
    }

    /** {@code 3 more checks fail on rule S1}; empty if there are no repeats. */
    public Optional<String> repeatsInWords() {
        String checks = repeats.size() == 1 ? "1 more check fails" : repeats.size() + " more checks fail";
        String cause = rule().map(rule -> " on rule " + rule).orElse(" in the same way");
        String which = repeats.size() == 1 ? ", with" : ", at least one with";
        String symptom = mistakeOfRepeatsOnly()
                .map(name -> which + " a symptom of the classic mistake \"" + name + "\", which prevents a pass")
                .orElse("");
        return Optional.of(checks + cause + symptom).filter(words -> !repeats.isEmpty());
    }

    /** An essential check leads its group even if it shows no classic mistake, and another check does. */
    private Optional<String> mistakeOfRepeatsOnly() {
        return repeats.stream()
                .flatMap(check -> check.classicMistake().stream())
                .findFirst()
                .filter(any -> !first.showsClassicMistake());
    }
}
