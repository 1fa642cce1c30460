package gossipkit.grading.cluster.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Something that can be said about a run: an option of {@code kit simulate}, and a key of a scenario file. */
public interface Key {

    /** As it is written: {@code probe-interval}. */
    String word();

    /** What its value looks like. */
    String form();

    /** What it says, in a sentence for help. */
    String meaning();

    /** Whether it can be said more than once. */
    boolean isRepeatable();

    /**
     * The run, with that said about it.
     *
     * @throws IllegalArgumentException if that cannot be said of that run
     */
    Scenario read(Scenario run, String text);

    /** All of them, in the order in which they are read: what comes later may depend on what came before. */
    static List<Key> all() {
        List<Key> all = new ArrayList<>();
        Stream.of(ScenarioKey.values()).filter(key -> !key.isRepeatable()).forEach(all::add);
        all.addAll(List.of(SiteKey.values()));
        all.addAll(SettingKey.all());
        Stream.of(ScenarioKey.values()).filter(Key::isRepeatable).forEach(all::add);
        return all;
    }
}
