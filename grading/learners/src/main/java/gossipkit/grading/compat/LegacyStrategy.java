package gossipkit.grading.compat;

import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.Said;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.rumour.RumourSettings;
import gossipkit.swim.GossipConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A value of the deprecated {@code simulate --strategy}, mapped to the lab and the settings that replace it. */
public enum LegacyStrategy {
    PUSH(Map.of("pull-every", LegacyStrategy.NEVER)),
    PULL(Map.of("pull-every", 1)),
    PUSH_PULL(Map.of()),
    /** The closest setting: a member stops at the first answer that the rumour is known. */
    INFECT_AND_DIE(Map.of("cool-after", 1, "pull-every", LegacyStrategy.NEVER)),
    SWIM(Map.of());

    /** The option and the scenario key. It only chooses the lab, so its reader returns the scenario unchanged. */
    public static final Key KEY = Key.of("strategy", "NAME", "How news spreads.", (run, text) -> run);

    private static final int NEVER = 1_000_000; // as pull-every: so rare that no run gets there
    private static final int VALUE_CHARS_MAX = 60;
    private static final String RUMOUR = "rumour";
    private static final Set<String> SWIM_ONLY = Set.of(
            "probe-interval",
            "probe-timeout",
            "indirect-probes",
            "suspicion-multiplier",
            "max-piggyback",
            "dead-retention");

    private final Map<String, Integer> settings;

    LegacyStrategy(Map<String, Integer> settings) {
        this.settings = new TreeMap<>(settings);
    }

    /** The strategy that the user named last, if any. An unknown name is a {@link UsageError}. */
    public static Optional<LegacyStrategy> in(List<Said> said) {
        return said.stream()
                .filter(one -> one.key().equals(KEY))
                .reduce((earlier, later) -> later)
                .map(LegacyStrategy::parse);
    }

    private static LegacyStrategy parse(Said said) {
        List<String> labels = Arrays.stream(values()).map(LegacyStrategy::label).toList();
        int index = labels.indexOf(said.value().strip());
        if (index < 0) {
            throw new UsageError(said.where() + ": '" + Harmless.line(said.value(), VALUE_CHARS_MAX)
                    + "' is no strategy; choose from " + String.join(", ", labels));
        }
        return values()[index];
    }

    /** The keys {@code fanout} and {@code strategy} of a run's JSON, for the two labs that have them. */
    public static Map<String, Object> jsonSettings(Scenario scenario) {
        Map<String, Object> json = new TreeMap<>();
        if (scenario.config() instanceof GossipConfig swim) {
            json.putAll(Map.of("strategy", SWIM.label(), "fanout", swim.fanout()));
        } else if (scenario.config() instanceof RumourSettings rumour) {
            json.putAll(Map.of("strategy", of(rumour).label(), "fanout", rumour.fanout()));
        }
        return json;
    }

    private static LegacyStrategy of(RumourSettings settings) {
        if (settings.pullEvery() < NEVER) {
            return settings.pullEvery() == 1 ? PULL : PUSH_PULL;
        }
        return settings.coolAfter() == 1 ? INFECT_AND_DIE : PUSH;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The lab whose members run. Throws a {@link UsageError} if this kit was handed out without it. */
    public Lab lab() {
        if (this != SWIM && !Labs.has(RUMOUR)) {
            throw new UsageError("the strategy " + label() + " needs the lab " + RUMOUR
                    + ", which this kit does not have: ask your instructor for it");
        }
        return this == SWIM ? Labs.flagship() : Labs.of(RUMOUR);
    }

    /** The user's settings plus this strategy's own, without the settings that its lab does not have. */
    public List<Said> applyTo(List<Said> said) {
        List<Said> all = new ArrayList<>();
        for (Key key : Key.all()) {
            if (settings.containsKey(key.word())) {
                all.add(new Said(key, settings.get(key.word()).toString(), KEY.word()));
            }
        }
        said.stream().filter(one -> !ignores(one)).forEach(all::add);
        return all;
    }

    Scenario scenario(List<Said> said) {
        return Scenario.of(SimulatedLabs.of(lab()), applyTo(said));
    }

    private boolean ignores(Said said) {
        return this != SWIM && SWIM_ONLY.contains(said.key().word());
    }

    /** One line with the command that replaces this strategy. {@code subject} is written as on a command line. */
    public String notice(String subject, List<Said> said) {
        String options = settings.entrySet().stream()
                .map(setting -> " --" + setting.getKey() + " " + setting.getValue())
                .collect(Collectors.joining());
        String ignored = said.stream()
                .filter(this::ignores)
                .map(one -> one.key().word())
                .distinct()
                .collect(Collectors.joining(", "));
        return "strategy is deprecated: for " + label() + ", use " + KitCommand.of("simulate", subject) + options
                + (ignored.isEmpty() ? "" : " (ignored, since only swim has them: " + ignored + ")");
    }
}
