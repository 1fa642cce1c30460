package gossipkit.grading.cluster.simulation;

import gossipkit.grading.core.lab.Lab;
import gossipkit.tests.simulation.SimulatedLab;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A setting of a protocol.
 *
 * @param part the name of that part of the settings
 * @param word the same, as options are written
 * @param type of its value
 * @param meaning of all labs that have it
 */
record SettingKey(String part, String word, Class<?> type, String meaning) implements Key {

    /** Those of all labs. Labs may share one. */
    static List<SettingKey> all() {
        Map<String, SettingKey> all = new LinkedHashMap<>();
        SimulatedLabs.all().forEach(lab -> {
            SimulatedLab<?> simulated = SimulatedLabs.of(lab);
            for (RecordComponent part : simulated.settings().getClass().getRecordComponents()) {
                String meaning = lab + ": " + simulated.meanings().getOrDefault(part.getName(), part.getName() + ".");
                all.merge(
                        part.getName(),
                        new SettingKey(part.getName(), kebab(part.getName()), part.getType(), meaning),
                        (one, other) -> new SettingKey(
                                one.part(), one.word(), one.type(), one.meaning() + " " + other.meaning()));
            }
        });
        return new ArrayList<>(all.values());
    }

    private static String kebab(String camel) {
        return camel.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    @Override
    public String form() {
        return type == Duration.class ? "TIME" : "N";
    }

    @Override
    public boolean isRepeatable() {
        return false;
    }

    @Override
    public Scenario read(Scenario run, String text) {
        if (!isPartOf(run.config())) {
            throw new IllegalArgumentException("the members of this lab have no such setting; it is for the lab "
                    + SimulatedLabs.all().stream()
                            .filter(lab -> isPartOf(SimulatedLabs.of(lab).settings()))
                            .map(Lab::id)
                            .collect(Collectors.joining(" or ")));
        }
        return run.withConfig(part, type == Duration.class ? Quantities.duration(text) : Quantities.whole(text));
    }

    private boolean isPartOf(Record settings) {
        return Stream.of(settings.getClass().getRecordComponents())
                .anyMatch(component -> component.getName().equals(part));
    }
}
