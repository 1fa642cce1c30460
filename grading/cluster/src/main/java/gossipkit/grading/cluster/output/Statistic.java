package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Detection;
import gossipkit.grading.cluster.metrics.Traffic;
import gossipkit.grading.cluster.simulation.ClusterRun;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * One figure of a run.
 *
 * @param id for programs: {@code messages.ping}
 * @param title for people
 * @param unit of the measured and the expected figure
 * @param measured empty if what it measures had not happened by the end, or before something else did
 * @param absence what to write if nothing is measured
 * @param expected what theory expects, if it has something to say
 */
public record Statistic(
        String id, String title, Unit unit, OptionalDouble measured, String absence, Optional<Expected> expected) {

    /** The run ended first. */
    public static final String NOT_YET = "not yet";

    public static final String NOT_YET_NOTE = "\"" + NOT_YET + "\" means that the run ended first.";

    /** A stage of a crash's detection was left out. */
    public static final String SKIPPED = "skipped";

    public static final String SKIPPED_NOTE =
            "\"" + SKIPPED + "\" means that a crash reached a later stage without this one.";

    /** A member started again before its crash reached this stage. */
    public static final String RESTARTED = "restarted";

    private static final double MILLIS_PER_SECOND = 1_000;

    /** What a figure counts, and so how it is written. */
    enum Unit {
        MESSAGES("%,.0f"),
        TIMES("%,.0f"),
        BYTES("%,.0f"),
        MEMBERS("%,.0f"),
        MESSAGES_EACH("%,.2f"),
        HOPS("%,.1f"),
        ROUNDS("%,.1f"),
        SECONDS("%,.1f s");

        private final String form;

        Unit(String form) {
            this.form = form;
        }

        private String text(double value) {
            return String.format(Locale.ROOT, form, value);
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /**
     * What theory expects.
     *
     * @param relation {@code about}, {@code at least}, {@code at most}
     * @param value in the unit of the statistic
     * @param why where it comes from
     */
    record Expected(String relation, double value, String why) {

        static Expected about(double value, String why) {
            return new Expected("about", value, why);
        }
    }

    static Statistic of(String id, String title, Unit unit, double measured) {
        return new Statistic(id, title, unit, OptionalDouble.of(measured), NOT_YET, Optional.empty());
    }

    /** Seconds until that instant, in virtual milliseconds; empty if it has not come. */
    static Statistic after(String id, String title, long sinceMillis, OptionalLong untilMillis) {
        OptionalDouble seconds = untilMillis.isPresent()
                ? OptionalDouble.of((untilMillis.getAsLong() - sinceMillis) / MILLIS_PER_SECOND)
                : OptionalDouble.empty();
        return new Statistic(id, title, Unit.SECONDS, seconds, NOT_YET, Optional.empty());
    }

    /** Seconds from the middle one of the crashes until then. */
    static Statistic median(String id, String title, List<Detection> crashes, Function<Detection, OptionalLong> when) {
        return after("detection." + id, titleFor(crashes, title), 0, Detection.medianDelay(crashes, when));
    }

    /** The same for the crashes that count for that stage. */
    static Statistic median(List<Detection> crashes, Detection.Stage stage) {
        String id = stage.name().toLowerCase(Locale.ROOT);
        List<Detection> counted = Detection.countedFor(stage, crashes);
        Statistic time = after(
                "detection." + id, titleFor(crashes, stage.title()), 0, Detection.medianDelay(counted, stage::of));
        return counted.isEmpty()
                ? new Statistic(time.id, time.title, time.unit, time.measured, whyNone(stage, crashes), time.expected)
                : time;
    }

    /** The word for crashes that do not count for that stage. */
    public static String whyNone(Detection.Stage stage, List<Detection> crashes) {
        return crashes.stream().anyMatch(crash -> crash.skips(stage)) ? SKIPPED : RESTARTED;
    }

    private static String titleFor(List<Detection> crashes, String stage) {
        return (crashes.size() == 1 ? "the crash " : "the median crash ") + stage;
    }

    /** Messages of that kind. */
    static Statistic sent(String kind, Traffic.Sum sum) {
        return of("messages." + id(kind), "  " + kind, Unit.MESSAGES, sum.messages());
    }

    /** A kind of messages for programs: {@code ping_req}, {@code gossip.swim}. */
    public static String id(String kind) {
        return kind.replaceAll("(?<=[a-z])([A-Z])", "_$1")
                .replaceFirst(" \\((.*)\\)", ".$1")
                .toLowerCase(Locale.ROOT);
    }

    /** Messages that were lost for that reason. */
    static Statistic lost(String title, String why, long lost, ClusterRun run) {
        Statistic statistic = of("lost." + why.replace(' ', '-'), title, Unit.MESSAGES, lost);
        double expected =
                run.scenario().settings().loss() * run.counts().traffic().all().messages();
        return why.equals("loss") ? statistic.about(expected, "the loss that was asked for") : statistic;
    }

    Statistic about(double value, String why) {
        return with(Expected.about(value, why));
    }

    Statistic atLeast(double value, String why) {
        return with(new Expected("at least", value, why));
    }

    Statistic atMost(double value, String why) {
        return with(new Expected("at most", value, why));
    }

    /** Theory has nothing to say of what never ends. */
    Statistic with(Expected theory) {
        return Double.isFinite(theory.value())
                ? new Statistic(id, title, unit, measured, absence, Optional.of(theory))
                : this;
    }

    Statistic withoutTheory() {
        return new Statistic(id, title, unit, measured, absence, Optional.empty());
    }

    /** Whether it breaks down the figure above it, which its indented title shows. */
    public boolean isDetail() {
        return title.startsWith(" ");
    }

    public String measuredText() {
        return measured.isPresent() ? unit.text(measured.getAsDouble()) : absence;
    }

    public String expectedText() {
        return expected.map(theory -> theory.relation() + " " + unit.text(theory.value()) + ": " + theory.why())
                .orElse("");
    }
}
