package gossipkit.tests;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Valid edge-case values for the checks of all labs. They break code that was tested only with ordinary values. */
public final class Awkward {

    /**
     * Names that break keys and timer names which are built from text. Neighbours belong together: one is a prefix of
     * the other, they differ in case or by a space only, their hash codes are equal, or Unicode normalisation makes them
     * equal. Many hold a common separator. The last one takes two chars, and four bytes in UTF-8.
     */
    public static final List<String> NAMES = List.of(
            "a",
            "a1",
            "A",
            "A:1",
            "Aa",
            "BB",
            "bb",
            "bb ",
            "b@c/d",
            "b",
            "b|c#d",
            "h-1",
            "h",
            "h_i.j",
            "x,y;z=0",
            "x",
            "x y",
            "nœud",
            "n",
            "10",
            "1",
            "9",
            "\u00e9",
            "e\u0301",
            "\ud835\udc5b");

    /**
     * Names whose keys collide when a number is joined to them without a separator: a with 11 reads like a1 with 1, and
     * 11 with a like 1 with 1a.
     */
    public static final List<String> RUNNING_TOGETHER = List.of("a", "a1", "1a");

    /** How much higher the numbers joined to "a" must be than those joined to the other names, for a collision. */
    public static final int RUNNING_TOGETHER_LEAD = 10;

    /** Numbers around the limits of the Long cache, of short, of int, and of the integers that a double holds. */
    public static final List<Long> NUMBERS = List.of(
            9L,
            127L,
            128L,
            255L,
            1000L,
            32_767L,
            65_535L,
            (1L << 31) - 1,
            1L << 31,
            (1L << 32) - 1,
            1L << 32,
            1L << 53,
            (1L << 53) + 1);

    /** Collection sizes just above the limits that code often assumes: 32, 64, 128, 256 and 1024. */
    public static final List<Integer> SIZES = List.of(34, 66, 130, Awkward.MANY, 1030);

    /** A size above 256 that is still cheap for a submission that scans all its data in each call. */
    public static final int MANY = 260;

    /** A length in bytes that neither a short nor a datagram holds. */
    public static final int HUGE = 66_000;

    /** Overflows when it is added to an instant, or converted to milliseconds. */
    public static final Duration ENDLESS = ChronoUnit.FOREVER.getDuration();

    private Awkward() {}
}
