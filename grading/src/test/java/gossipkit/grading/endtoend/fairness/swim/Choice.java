package gossipkit.grading.endtoend.fairness.swim;

import java.util.List;

/**
 * The freedoms that the instructions of {@code swim} grant, one switch each. "Unspecified" refers to the list "What is
 * unspecified" in {@code exercise/swim/README.md}; V1, M1 and so on are the rules on that page.
 */
public enum Choice {
    /** Unspecified: the order of the actions in a list. */
    ACTION_ORDER("as-made", "reversed", "sends-first", "shuffled"),
    /** Unspecified: the order of the updates in a message. */
    UPDATE_ORDER("as-picked", "reversed", "shuffled"),
    /** Unspecified: which member is chosen at random, and so how the random numbers are used. */
    RANDOM_SOURCE("derived-generator", "next-int", "next-double"),
    /** Unspecified: where a new or returning member stands in its first pass. */
    NEWCOMER("random-ahead", "random-anywhere", "next", "last", "next-pass"),
    /** P1 shuffles "after each pass". With {@code after-last-ping}, {@link #NEWCOMER} alone orders the first pass. */
    RESHUFFLE("before-first-ping", "after-last-ping"),
    /** P2 does not say where sequence numbers start. */
    SEQ_START("1", "0", "4611686018427387904", "-5"),
    /** P2 demands only that sequence numbers increase, so they may have gaps. */
    SEQ_GAPS("none", "fixed", "random"),
    /** Unspecified: how many timers a call schedules. P4, P5 and T2 demand only when a wait ends. */
    TIMERS("per-deadline", "one-alarm", "alarm-every-call", "chain", "same-name"),
    /** Unspecified: the names of the timers. */
    TIMER_NAMES("plain", "digits", "odd", "blank", "long"),
    /** Unspecified: extra timers that do nothing, even one that sets itself again for ever. */
    IDLE_TIMERS("none", "each-call", "every-10ms", "every-2ms", "far-future"),
    /** Unspecified: which call of {@code handleTimer} ends a period or a suspicion whose time is over. */
    OVERDUE_ENDED_BY("own-timer", "any-timer"),
    /** "You can use the clock to decide", and no time or setting has a fraction of a millisecond. */
    TIME_ARITHMETIC("duration-between", "instant-plus", "long-millis"),
    /** P5: a timer or a tick ends a period; "a check looks when both have run". */
    PERIOD_END("tick", "timer", "timer-after-timeout", "first-of-both", "last-of-both"),
    /** Unspecified: whether an Ack at exactly {@code probeTimeout} counts. */
    ACK_AT_TIMEOUT("counts", "ignored-before-timer", "ignored"),
    /** Unspecified: whether an Ack at exactly {@code probeInterval} counts. */
    ACK_AT_INTERVAL("counts", "ignored"),
    /** Unspecified: whether an Ack after the end of the period counts, if no tick or timer has come in time. */
    LATE_ACK("counts", "ignored"),
    /** Unspecified: whether relays are still asked after the end of the period. */
    LATE_RELAYS("asked", "skipped"),
    /** P7 and P8: a relay serves for "at least {@code probeTimeout}", and stops "at the latest" at the third tick. */
    RELAY_SERVICE("one-period", "timeout", "timeout-timer", "two-periods", "second-tick", "third-tick"),
    /** Unspecified: whether the timer of an old suspicion ends a new one, if the member was forgotten in between. */
    OLD_SUSPICION_TIMER("ignored", "ends-new"),
    /** Unspecified: how full a message is. Compulsory copies always have all of {@code maxPiggyback}. */
    MESSAGE_FILL("full", "half", "one-update"),
    /** Unspecified: whether Acks carry news. */
    NEWS_IN_ACKS("yes", "no"),
    /** Unspecified: whether PingReqs carry news. */
    NEWS_IN_PING_REQS("yes", "no"),
    /** Unspecified: how full a message is, here the Gossip of G4 and S2. */
    NEWS_IN_ANNOUNCEMENTS("yes", "no"),
    /**
     * Unspecified: which queued updates go first when not all fit. Nothing is retired before task 8, so until then only
     * {@code least-sent} and {@code random} give every update a turn.
     */
    NEWS_ORDER("least-sent", "most-sent", "oldest", "newest", "random"),
    /** G2: an update is retired as soon as it has reached its count, or when it is next in turn. */
    RETIREMENT("after-send", "after-send-or-shrinking", "next-in-turn"),
    /** G2: Syncs may count as sent. */
    SYNCS_COUNT("no", "yes"),
    /** G2: SyncRequests may count as sent. */
    SYNC_REQUESTS_COUNT("no", "yes"),
    /** Unspecified: whether a relayed Ping carries the own claim first, in a call that refutes or after leaving. */
    OWN_CLAIM_IN_RELAYED_PING("no", "yes"),
    /** Unspecified: whether a forwarded Ack carries the own claim first, in a call that refutes or after leaving. */
    OWN_CLAIM_IN_FORWARDED_ACK("no", "yes"),
    /** Unspecified: whether the own address counts towards the fanout, if a refuted claim came from there. */
    OWN_ADDRESS_IN_FANOUT("no", "yes"),
    /** Unspecified: whether an Ack that cannot be forwarded to the own address counts as sent. */
    UNSENT_ACK_COUNTS("no", "yes"),
    /** L2: a member that has left may go on merging, or stop. */
    MERGES_AFTER_LEAVE("yes", "no"),
    /** L2: a member that has left may go on relaying, or stop. */
    RELAYS_AFTER_LEAVE("yes", "no"),
    /** L2: "ticks do nothing", so they need not count towards the end of a relay. */
    RELAYS_AGE_AFTER_LEAVE("no", "yes"),
    /** L2: a member that has left may go on answering SyncRequests, or stop. */
    SYNCS_AFTER_LEAVE("yes", "no"),
    /** L2: a member that has left may go on running suspicions, or stop. */
    SUSPICIONS_AFTER_LEAVE("yes", "no"),
    /** R2: the caller may be able to change a result, if that does not change the member. */
    RESULTS("unmodifiable", "modifiable"),
    /** "Do the tasks in this order": the last task that is done. Nothing that only later tasks ask for is written. */
    LAST_TASK("10", "9", "8", "7", "6", "5", "4", "3", "2", "1"),
    /** No task up to {@link #LAST_TASK} says what a method of a later task does. */
    UNWRITTEN("throws", "returns-null", "returns-empty"),

    /** Task 2: its example sets a timer that "is for task 5". This matters only if {@link #LAST_TASK} is 2, 3 or 4. */
    TIMEOUT_TIMER_BEFORE_TASK_5("no", "yes"),
    /** Task 4: "You can get this task's points without the queue". This matters only if {@link #LAST_TASK} is 4. */
    QUEUE_IN_TASK_4("yes", "no");

    private final List<String> options;

    Choice(String... options) {
        this.options = List.of(options);
    }

    /** The options of this choice; the first is the usual one. */
    public List<String> options() {
        return options;
    }

    String chosen() {
        return Design.optionOf(this);
    }

    /** Whether that option is chosen. A misspelt option throws, so that it cannot disable a switch unnoticed. */
    boolean is(String option) {
        return chosen().equals(requireOption(option));
    }

    boolean isOn() {
        return is("yes");
    }

    String requireOption(String option) {
        if (!options.contains(option)) {
            throw new IllegalArgumentException(this + " has no option '" + option + "', only " + options);
        }
        return option;
    }

    /** The exception for a {@code switch} that lacks a case for the chosen option. */
    IllegalStateException unhandled() {
        return new IllegalStateException("not implemented: " + this + "=" + chosen());
    }
}
