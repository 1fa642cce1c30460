package gossipkit.tests.swim.history;

import java.util.List;
import java.util.Optional;

/** A step of a SWIM history that overrides one default. It applies to the whole run, wherever it stands. */
record Setting(Name name, int value) implements Move {

    /** A value above this is far from every default. */
    private static final int USUAL_MAX = 50;

    /** What can be set. TICK_FIRST and LINE_BREAKS ignore the value. Old replay tokens hold the ordinals. */
    enum Name {
        INTERVAL_MILLIS(""),
        TIMEOUT_PERCENT(""),
        INDIRECT_PROBES("indirectProbes"),
        SUSPICION_MULTIPLIER("suspicionMultiplier"),
        FANOUT("fanout"),
        MAX_PIGGYBACK("maxPiggyback"),
        /** deadRetention in tenths of a period; 0 means one millisecond, and a negative value means a year. */
        RETENTION_TENTHS(""),
        /** Gives the peers awkward names. The value is the index of the first peer's name. */
        NAMES(""),
        /** A tick comes before the timers of its instant. */
        TICK_FIRST(""),
        RANDOM_STREAM(""),
        /** The first peers have a line break in their names. */
        LINE_BREAKS("");

        /** The setting's name in {@code GossipConfig} if it is a count, and otherwise empty. */
        private final String configName;

        Name(String configName) {
            this.configName = configName;
        }

        Move is(int value) {
            return new Setting(this, value);
        }
    }

    @Override
    public void play(Player player) {
        // HistorySetup has applied the setting before the member was created.
    }

    @Override
    public List<Move> simpler() {
        return isLarge() ? CountShrinker.fewer(value, name::is) : List.of();
    }

    /** Names only extreme settings. The diagram's header shows the others, which often only shorten the run. */
    @Override
    public Optional<String> awkward() {
        return switch (name) {
            case NAMES -> Optional.of("the unusual names or addresses of the peers");
            case LINE_BREAKS -> Optional.of("a line break of Unicode in the name of a peer");
            case TICK_FIRST -> Optional.of("a tick that comes before the timers of the same instant");
            case RETENTION_TENTHS -> Optional.of("a deadRetention of a year").filter(text -> value < 0);
            default -> Optional.of(name.configName + " " + value).filter(text -> isLarge());
        };
    }

    private boolean isLarge() {
        return !name.configName.isEmpty() && value > USUAL_MAX;
    }
}
