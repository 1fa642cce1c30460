package gossipkit.grading.endtoend.fairness.swim;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/** The option that this copy of the sources takes for each {@link Choice}. */
final class Design {

    /** Pairs such as {@code TIMERS=one-alarm LAST_TASK=7}. A test replaces the literal in its copy of this file. */
    private static final String CHOSEN = "";

    private static final Map<Choice, String> OPTIONS = parse(CHOSEN);

    private Design() {}

    static String optionOf(Choice choice) {
        return OPTIONS.get(choice);
    }

    private static Map<Choice, String> parse(String pairs) {
        Map<Choice, String> options = new EnumMap<>(Choice.class);
        for (String pair : pairs.split(" ")) {
            if (!pair.isEmpty()) {
                add(pair, options);
            }
        }
        for (Choice choice : Choice.values()) {
            options.putIfAbsent(choice, choice.options().get(0));
        }
        return Collections.unmodifiableMap(options);
    }

    private static void add(String pair, Map<Choice, String> options) {
        String[] parts = pair.split("=", 2);
        if (parts.length != 2) {
            throw new IllegalArgumentException("not NAME=option: '" + pair + "'");
        }
        Choice choice = Choice.valueOf(parts[0]);
        if (options.put(choice, choice.requireOption(parts[1])) != null) {
            throw new IllegalArgumentException(choice + " is named twice");
        }
    }
}
