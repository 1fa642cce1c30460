package gossipkit.grading.endtoend.fairness.swim;

/** Names the timers. Different numbers give different names. */
final class TimerNames {

    /** The name of the one alarm, or of all timers if they share one. */
    static final String SHARED = of(0);

    static final String IDLE = of(1);

    private long next = 2;

    String fresh() {
        return of(next++);
    }

    private static String of(long number) {
        return switch (Choice.TIMER_NAMES.chosen()) {
            case "plain" -> "timer-" + number;
            case "digits" -> Long.toString(number);
            case "odd" -> " \"%s\\\n<⏰>:{" + number + "}\0";
            case "blank" ->
                number == 0 ? "" : Long.toBinaryString(number).replace('0', ' ').replace('1', '\t');
            case "long" -> "timer".repeat(200) + number;
            default -> throw Choice.TIMER_NAMES.unhandled();
        };
    }
}
