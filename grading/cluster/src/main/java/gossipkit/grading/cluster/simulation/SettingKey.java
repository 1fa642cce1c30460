package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.base.Durations;
import gossipkit.grading.core.lab.Lab;
import gossipkit.tests.simulation.SimulatedLab;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The keys for the settings of the protocols. */
final class SettingKey {

    private SettingKey() {}

    /** Labs whose settings have the same name share a key, which has the meanings of all. */
    static List<Key> all() {
        Map<String, Key> all = new LinkedHashMap<>();
        for (Lab lab : SimulatedLabs.all()) {
            SimulatedLab<?> simulated = SimulatedLabs.of(lab);
            for (RecordComponent part : simulated.settings().getClass().getRecordComponents()) {
                String meaning = lab + ": " + simulated.meanings().getOrDefault(part.getName(), part.getName() + ".");
                all.merge(
                        part.getName(),
                        of(part.getName(), part.getType() == Duration.class, meaning),
                        (one, other) -> Key.of(one.word(), one.form(), one.meaning() + " " + meaning, one.reader()));
            }
        }
        return List.copyOf(all.values());
    }

    private static Key of(String part, boolean isTime, String meaning) {
        String word = part.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        return Key.of(word, isTime ? "TIME" : "N", meaning, (run, text) -> {
            if (!has(run.config(), part)) {
                throw new IllegalArgumentException("the members of this lab have no such setting; it is for the lab "
                        + SimulatedLabs.all().stream()
                                .filter(lab -> has(SimulatedLabs.of(lab).settings(), part))
                                .map(Lab::id)
                                .collect(Collectors.joining(" or ")));
            }
            return run.withConfig(part, isTime ? Durations.parse(text) : Quantities.whole(text));
        });
    }

    private static boolean has(Record settings, String part) {
        return Stream.of(settings.getClass().getRecordComponents())
                .anyMatch(component -> component.getName().equals(part));
    }
}
