package gossipkit.grading.endtoend.fairness;

import gossipkit.grading.endtoend.fairness.swim.Choice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses designs, each with one option for every {@link Choice}. The seed is fixed, and so are the designs. */
final class Designs {

    static final int ALL_TASKS = 10;

    private static final int FIRST_TASK_THAT_RETIRES = 8;

    private record Option(Choice choice, String name) {}

    /** A grade with this timer takes minutes, so it has one test of its own. */
    private static final Option TOO_SLOW = new Option(Choice.IDLE_TIMERS, "every-2ms");

    private final Random random = new Random(1);
    private final int lastTask;

    /** Options that are still to stand together in one design. */
    private final Set<Set<Option>> uncovered = new LinkedHashSet<>();

    private Designs(int lastTask) {
        this.lastTask = lastTask;
    }

    /** Each option stands in one of these designs, whose author has written the tasks up to that one. */
    static List<Map<Choice, String>> withEachOption(int lastTask) {
        Designs designs = new Designs(lastTask);
        options().forEach(option -> designs.uncovered.add(Set.of(option)));
        return designs.cover();
    }

    /** Each pair of options stands in one of these designs. They have all tasks, so that no option is out of use. */
    static List<Map<Choice, String>> withEachPair() {
        Designs designs = new Designs(ALL_TASKS);
        options()
                .forEach(one -> options()
                        .filter(other -> other.choice() != one.choice())
                        .forEach(other -> designs.uncovered.add(Set.of(one, other))));
        return designs.cover();
    }

    private static Stream<Option> options() {
        return Stream.of(Choice.values())
                .filter(choice -> choice != Choice.LAST_TASK)
                .flatMap(choice -> choice.options().stream().map(name -> new Option(choice, name)))
                .filter(option -> !option.equals(TOO_SLOW));
    }

    /** Each design takes as many of the uncovered options as fit together, and any options for the other choices. */
    private List<Map<Choice, String>> cover() {
        List<Map<Choice, String>> designs = new ArrayList<>();
        while (!uncovered.isEmpty()) {
            Map<Choice, String> design = new EnumMap<>(Map.of(Choice.LAST_TASK, Integer.toString(lastTask)));
            List<Set<Option>> wishes = new ArrayList<>(uncovered);
            Collections.shuffle(wishes, random);
            wishes.forEach(wish -> addIfItFits(wish, design));
            options().forEach(option -> addIfItFits(Set.of(option), design));
            uncovered.removeIf(wish -> wish.stream().allMatch(one -> one.name().equals(design.get(one.choice()))));
            designs.add(design);
        }
        return designs;
    }

    private void addIfItFits(Set<Option> wish, Map<Choice, String> design) {
        Map<Choice, String> wider = new EnumMap<>(design);
        wish.forEach(option -> wider.put(option.choice(), option.name()));
        if (wider.entrySet().containsAll(design.entrySet()) && !starvesNews(wider)) {
            design.putAll(wider);
        }
    }

    /** The instructions rule this out: until updates retire, each Ping must be full, or they must take turns. */
    private boolean starvesNews(Map<Choice, String> design) {
        return lastTask < FIRST_TASK_THAT_RETIRES
                && !design.getOrDefault(Choice.MESSAGE_FILL, "full").equals("full")
                && !Set.of("least-sent", "random").contains(design.getOrDefault(Choice.NEWS_ORDER, "least-sent"));
    }
}
