package gossipkit.tests.repair.harness;

import gossipkit.net.Bytes;
import gossipkit.repair.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Contents that are not the same, and that a careless hash takes for the same. All keys of a pair lie in one bucket at
 * depth 1, so that no difference between buckets gives it away.
 */
public final class Pairs {

    private static final String BUCKET = "9";

    /** Keys in that bucket; fay, which lies there too, comes before all of them. */
    static final List<String> NEIGHBOURS =
            names().filter(Pairs::isNeighbour).limit(300).toList();

    private static final List<String> BETWEEN_PARTS =
            List.of("", " ", ",", ";", ":", "=", "@", "|", "/", "-", "_", ".", "&", "#", "->", "\n", "\t", "\0");
    private static final List<String> BETWEEN_ENTRIES = List.of("", " ", ",", ", ", ";", "|", "/", "&", "\n", "\0");

    /** What may stand between a key and its value: version 1 in four or eight bytes, and perhaps that there is a value. */
    private static final List<String> HEADERS = Stream.of("\0\0\0\1", "\0\0\0\0\0\0\0\1")
            .flatMap(version -> Stream.of(version, version + "\0", version + "\1", "\0" + version, "\1" + version))
            .toList();

    /** In how many bytes a length may be written. */
    private static final List<Integer> WIDTHS = List.of(0, 1, 2, 4);

    private static final Bytes ONE = Bytes.of((byte) 1);
    private static final Bytes TWO = Bytes.of((byte) 2);

    private Pairs() {}

    /** Two contents. */
    public record Pair(Map<String, Entry> one, Map<String, Entry> other) {

        private boolean isInOneBucket() {
            TreeSet<String> keys = new TreeSet<>(one.keySet());
            keys.addAll(other.keySet());
            return keys.stream().allMatch(Pairs::isNeighbour);
        }
    }

    private static boolean isNeighbour(String key) {
        return Tree.bucketOf(key, 1).equals(BUCKET);
    }

    private static Stream<String> names() {
        return IntStream.iterate(1, i -> i + 1)
                .boxed()
                .flatMap(i -> Stream.of("max", "val", "zoe").map(name -> i == 1 ? name : name + i));
    }

    private static Pair inOneBucket(Function<String, Pair> pair) {
        return inOneBucket(names(), pair);
    }

    /** The pair of the first name that puts all keys into that bucket. */
    private static Pair inOneBucket(Stream<String> names, Function<String, Pair> pair) {
        return names.map(pair).filter(Pair::isInOneBucket).findFirst().orElseThrow();
    }

    private static Map<String, Entry> entry(String key, long version, Bytes value) {
        return Map.of(key, Entry.of(version, value));
    }

    /** One entry, and the same with one part changed. */
    public static List<Pair> changedInOnePart() {
        List<Pair> pairs = new ArrayList<>();
        Map<String, Entry> entry = entry("zoe", 1, ONE);
        pairs.add(new Pair(Map.of(), entry));
        for (long version : new long[] {0, 2, 257, (1L << 32) + 1, Long.MAX_VALUE}) {
            pairs.add(new Pair(entry, entry("zoe", version, ONE)));
        }
        for (String value : List.of("", "00", "0100", "0001", "81", "31")) {
            pairs.add(new Pair(entry, entry("zoe", 1, Bytes.parse(value))));
        }
        for (String value : List.of("", "deleted", "null", "Optional.empty", "\0", "-1")) {
            pairs.add(new Pair(Map.of("zoe", Entry.deleted(1)), entry("zoe", 1, Bytes.utf8(value))));
        }
        // Long ones that differ only at the end, or only in the middle.
        String half = "a".repeat(Step.LENGTH_MAX / 2);
        pairs.add(values(Bytes.utf8(half + half + "a"), Bytes.utf8(half + half + "b")));
        pairs.add(values(Bytes.utf8(half + "a" + half), Bytes.utf8(half + "b" + half)));
        // The same hashCode, as a text of digits and as an array.
        pairs.add(values(Bytes.parse("6cda5dc2"), Bytes.parse("df9e5384")));
        pairs.add(values(Bytes.utf8("Aa"), Bytes.utf8("BB")));
        // Neither is text in UTF-8.
        pairs.add(values(Bytes.parse("80"), Bytes.parse("ff")));
        pairs.add(keys("Aa", "BB"));
        // Accents get lost, and a letter with an accent may be one character or two.
        List.of("a", "A", "?", "\u00e0", "a\u0301", "\u00e1 ").forEach(end -> pairs.add(keys("\u00e1", end)));
        return pairs;
    }

    /** Two keys of the same bucket with equal hash codes. A HashMap returns them in the order in which they were put. */
    static Stream<String> keysWithOneHashCode() {
        Pair pair = keys("Aa", "BB");
        return Stream.concat(pair.one().keySet().stream(), pair.other().keySet().stream());
    }

    private static Pair values(Bytes one, Bytes other) {
        return new Pair(entry("zoe", 1, one), entry("zoe", 1, other));
    }

    private static Pair keys(String end, String otherEnd) {
        return inOneBucket(name -> new Pair(entry(name + end, 1, ONE), entry(name + otherEnd, 1, ONE)));
    }

    /** An entry as text; in its key, a star stands for a name. */
    private record Fields(String key, long version, String value) {

        Map<String, Entry> entry(String name, Function<String, Bytes> bytes) {
            return Pairs.entry(key.replace("*", name), version, bytes.apply(value));
        }
    }

    /** Each makes one text with the next one, if their fields are written one after another: in each of the six orders. */
    private static final List<Fields> RUNNING_TOGETHER = List.of(
            new Fields("*", 12, "0102"), new Fields("*1", 201, "02"),
            new Fields("*", 3456, "506012"), new Fields("*50", 123456, "60"),
            new Fields("3*4", 12, "5060"), new Fields("*450", 123, "60"),
            new Fields("6*", 12, "3450"), new Fields("06*", 123, "45"),
            new Fields("7*8", 12, "5060"), new Fields("607*81", 2, "50"),
            new Fields("3*", 12, "5060"), new Fields("123*", 60, "50"));

    /**
     * One entry, and another one with the same parts if one does not see where each of them ends. Key, version and value
     * are all different: so nothing but running together makes them equal.
     */
    public static List<Pair> runningTogether() {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < RUNNING_TOGETHER.size(); i += 2) {
            Fields one = RUNNING_TOGETHER.get(i);
            Fields other = RUNNING_TOGETHER.get(i + 1);
            // Values as they are, and in hexadecimal.
            pairs.add(inOneBucket(name -> new Pair(one.entry(name, Bytes::utf8), other.entry(name, Bytes::utf8))));
            pairs.add(inOneBucket(name -> new Pair(one.entry(name, Bytes::parse), other.entry(name, Bytes::parse))));
        }
        // With a version of eight bytes.
        pairs.add(inOneBucket(
                name -> new Pair(entry(name, 1, Bytes.parse("0203")), entry(name + "\0", 0x0102, Bytes.parse("03")))));
        return pairs;
    }

    /** The same with two fields, while the third one is equal. */
    public static List<Pair> runningTogetherInPart() {
        return List.of(
                inOneBucket(name -> new Pair(entry(name, 12, ONE), entry(name + "1", 2, ONE))),
                inOneBucket(name -> new Pair(entry(name, 12, ONE), entry("2" + name, 1, ONE))),
                inOneBucket(name -> new Pair(entry(name, 1, Bytes.utf8("a1")), entry(name + "a", 1, Bytes.utf8("1")))),
                inOneBucket(name -> new Pair(entry(name, 1, Bytes.utf8("1a")), entry("a" + name, 1, Bytes.utf8("1")))),
                inOneBucket(name -> new Pair(entry(name, 1, Bytes.parse("1001")), entry(name + "10", 1, ONE))),
                new Pair(entry("zoe", 1, Bytes.utf8("23")), entry("zoe", 12, Bytes.utf8("3"))),
                new Pair(entry("zoe", 23, Bytes.utf8("1")), entry("zoe", 3, Bytes.utf8("12"))),
                new Pair(entry("zoe", 1, Bytes.parse("1001")), entry("zoe", 110, Bytes.parse("01"))),
                new Pair(entry("zoe", 12, Bytes.parse("0110")), entry("zoe", 1012, Bytes.parse("01"))));
    }

    /** Two entries, and others with the same parts if one does not see which belong together, or counts them twice. */
    public static List<Pair> changingPlaces() {
        Map<String, Entry> equal = Map.of("max", Entry.of(1, ONE), "zoe", Entry.of(1, ONE));
        List<String> digits = IntStream.iterate(1, number -> number + 1)
                .mapToObj(String::valueOf)
                .filter(Pairs::isNeighbour)
                .limit(2)
                .toList();
        return List.of(
                // The fields of one entry change places, as texts and as eight bytes.
                new Pair(entry("zoe", 1, Bytes.utf8("2")), entry("zoe", 2, Bytes.utf8("1"))),
                new Pair(
                        entry("zoe", 1, Bytes.parse("0000000000000002")),
                        entry("zoe", 2, Bytes.parse("0000000000000001"))),
                new Pair(entry("max", 1, Bytes.utf8("zoe")), entry("zoe", 1, Bytes.utf8("max"))),
                new Pair(
                        entry(digits.get(0), Long.parseLong(digits.get(1)), ONE),
                        entry(digits.get(1), Long.parseLong(digits.get(0)), ONE)),
                new Pair(equal, Map.of()),
                new Pair(equal, Map.of("max", Entry.of(1, TWO), "zoe", Entry.of(1, TWO))),
                new Pair(equal, Map.of("fay", Entry.of(1, ONE), "val", Entry.of(1, ONE))),
                new Pair(
                        Map.of("max", Entry.of(1, ONE), "zoe", Entry.of(1, TWO)),
                        Map.of("max", Entry.of(1, TWO), "zoe", Entry.of(1, ONE))),
                new Pair(
                        Map.of("max", Entry.of(1, ONE), "zoe", Entry.of(2, ONE)),
                        Map.of("max", Entry.of(2, ONE), "zoe", Entry.of(1, ONE))));
    }

    /** Two entries, and one whose key is the text of both, with any separators between parts and entries. */
    public static List<Pair> withSeparatorsInside() {
        List<Pair> pairs = new ArrayList<>();
        for (String part : BETWEEN_PARTS) {
            for (String entry : BETWEEN_ENTRIES) {
                pairs.add(twoInOne(part + 1 + part + "01" + entry));
                pairs.add(twoInOne(part + "01" + part + 1 + entry));
            }
        }
        // As a map writes them.
        pairs.add(twoInOne("=01@1, "));
        return pairs;
    }

    /** The same in bytes, where only the value has a length, or only the key; then it is the value that holds both. */
    public static List<Pair> withBytesInside() {
        List<Pair> pairs = new ArrayList<>();
        for (String header : HEADERS) {
            for (int width : WIDTHS) {
                pairs.add(twoInOne(header + length(1, width) + "\1"));
                String next = NEIGHBOURS.get(0);
                String value = "\1" + length(next.length(), width) + next + header + "\1";
                pairs.add(new Pair(
                        Map.of("fay", Entry.of(1, ONE), next, Entry.of(1, ONE)), entry("fay", 1, Bytes.utf8(value))));
            }
        }
        return pairs;
    }

    private static String length(int length, int width) {
        return width == 0 ? "" : "\0".repeat(width - 1) + (char) length;
    }

    private static Pair twoInOne(String between) {
        return inOneBucket(
                NEIGHBOURS.stream(),
                name -> new Pair(
                        Map.of("fay", Entry.of(1, ONE), name, Entry.of(1, ONE)),
                        entry("fay" + between + name, 1, ONE)));
    }
}
