package gossipkit.grading.cluster.simulation;

import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Something that can be said about a run: an option of {@code kit simulate}, and a key of a scenario file.
 *
 * @param word as it is written: {@code probe-interval}
 * @param form what its value looks like
 * @param meaning a sentence for the help
 * @param isRepeatable whether it can be given more than once
 * @param reader applies a value to a run, or throws an {@link IllegalArgumentException} if it does not fit that run
 */
public record Key(
        String word, String form, String meaning, boolean isRepeatable, BiFunction<Scenario, String, Scenario> reader) {

    /** A key that can be given once. */
    public static Key of(String word, String form, String meaning, BiFunction<Scenario, String, Scenario> reader) {
        return new Key(word, form, meaning, false, reader);
    }

    /** All of them, in the order in which they are read: what comes later may depend on what came before. */
    public static List<Key> all() {
        return Stream.of(ScenarioKey.BASICS, SiteScenarioKeys.ALL, SettingKey.all(), ScenarioKey.FAULTS)
                .flatMap(List::stream)
                .toList();
    }

    /** Whether the user said anything about this key. */
    public boolean isIn(List<Said> said) {
        return said.stream().anyMatch(one -> one.key() == this);
    }
}
