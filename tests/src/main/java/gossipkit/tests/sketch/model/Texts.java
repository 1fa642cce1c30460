package gossipkit.tests.sketch.model;

import gossipkit.net.Bytes;
import gossipkit.sketch.Filter;
import gossipkit.sketch.Hash;
import gossipkit.sketch.Registers;
import gossipkit.sketch.Shape;
import gossipkit.sketch.SketchSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Formats the values of the lab "sketch" briefly for reports, since a filter can be many kilobytes long. */
public final class Texts {

    private static final Pattern WORD = Pattern.compile("\\w{1,12}");
    private static final int LISTED_MAX = 8;
    private static final int HEX_DIGITS_MAX = 16;
    private static final int UNREPORTED_COUNT_MAX = 100;

    private Texts() {}

    /** Formats a word as text, and any other item in hexadecimal. */
    public static String item(Bytes item) {
        if (item == null || item.size() == 0) {
            return item == null ? "null" : "(empty)";
        }
        String hex = item.hex();
        if (isWord(item)) {
            return text(item);
        }
        return hex.length() <= HEX_DIGITS_MAX
                ? "0x" + hex
                : "0x.." + hex.substring(hex.length() - 4) + " (" + item.size() + " bytes)";
    }

    private static boolean isWord(Bytes item) {
        return WORD.matcher(text(item)).matches();
    }

    private static String text(Bytes item) {
        return new String(item.toArray(), StandardCharsets.ISO_8859_1);
    }

    /** Formats a set as {@code {cake, soup}}. */
    public static String items(Set<?> items) {
        if (items == null) {
            return "null";
        }
        return "{"
                + list(items.stream()
                        .map(one -> one instanceof Bytes item ? item(item) : String.valueOf(one))
                        .sorted()
                        .toList())
                + "}";
    }

    static String settings(SketchSettings settings) {
        return kind(settings.shape(), settings.salt()) + ", precision " + settings.precision();
    }

    /** Formats a filter's kind: its shape and its salt (the number mixed into its hashes), but not its bits. */
    static String kind(Shape shape, long salt) {
        return shape + ", salt " + salt;
    }

    static String kind(Filter filter) {
        return filter == null ? "null" : kind(filter.shape(), filter.salt());
    }

    static String bits(BitSet bits) {
        int count = bits.cardinality();
        if (count == 0 || count > LISTED_MAX) {
            return (count == 0 ? "no" : count) + " bits set";
        }
        return (count == 1 ? "bit " : "bits ") + list(bits.stream().boxed().toList());
    }

    static String ranks(byte[] ranks) {
        List<String> raised = IntStream.range(0, ranks.length)
                .filter(register -> ranks[register] != 0)
                .mapToObj(register -> register + "=" + ranks[register])
                .toList();
        if (IntStream.range(0, ranks.length).allMatch(register -> ranks[register] == ranks[0])) {
            return "all registers " + ranks[0];
        }
        if (raised.size() > LISTED_MAX) {
            return raised.size() + " registers above 0";
        }
        return (raised.size() == 1 ? "register " : "registers ") + list(raised);
    }

    /** Formats an argument or a result. Names shape, salt and precision only where they differ from {@code own}. */
    static String value(Object value, SketchSettings own) {
        if (value instanceof Filter filter) {
            boolean same = filter.shape().equals(own.shape()) && filter.salt() == own.salt();
            return "[" + (same ? "" : kind(filter) + ": ") + bits(SketchContents.bitsOf(filter)) + "]";
        } else if (value instanceof Registers registers) {
            String precision =
                    registers.precision() == own.precision() ? "" : "precision " + registers.precision() + ": ";
            return "[" + precision + ranks(registers.ranks().toArray()) + "]";
        } else if (value instanceof Set<?> items) {
            return items(items);
        }
        return value instanceof Bytes item ? item(item) : String.valueOf(value);
    }

    /** How F1 leads from a hash to its positions: two lines, each after a line break. */
    static String positions(Shape shape, Hash hash) {
        List<Integer> positions = SketchContents.positions(shape, hash);
        return "\nhash      " + hash + "\nby F1     start " + positions.get(0) + ", step "
                + SketchContents.step(shape, hash) + ", positions " + list(positions);
    }

    /** How H1 and H2 lead from a hash to its register and rank: three lines, each after a line break. */
    static String rank(int precision, Hash hash) {
        String digits = Long.toBinaryString(hash.first());
        String binary = "0".repeat(Long.SIZE - digits.length()) + digits;
        return "\nhash      " + hash + "\nfirst     " + binary.substring(0, precision) + " |"
                + binary.substring(precision).replaceAll(".{1,8}", " $0") + "\nby H1, H2 register "
                + SketchContents.register(precision, hash) + ", rank " + SketchContents.rank(precision, hash);
    }

    static String list(List<?> all) {
        List<String> shown = all.stream().limit(LISTED_MAX).map(String::valueOf).toList();
        return String.join(", ", shown)
                + (all.size() > LISTED_MAX ? " and " + (all.size() - LISTED_MAX) + " more" : "");
    }

    /** What sets a step apart from the examples in the instructions. */
    static Optional<String> awkward(Step step) {
        List<String> parts = new ArrayList<>();
        SketchSettings settings = step.settings();
        if (step.action() == Step.Action.BEGIN) {
            if (!settings.shape().equals(Step.SMALL.shape())) {
                parts.add("a filter of " + settings.shape());
            }
            if (settings.salt() != Step.SMALL.salt()) {
                parts.add("the salt " + settings.salt());
            }
            if (settings.precision() != Step.SMALL.precision()) {
                parts.add("precision " + settings.precision());
            }
        }
        step.unusualItems()
                .flatMap(item -> item.chosen().stream())
                .findFirst()
                .ifPresent(hash -> parts.add("the hash " + hash));
        step.unusualItems()
                .filter(item -> !isWord(item.bytes()))
                .findFirst()
                .ifPresent(item -> parts.add("the item " + item(item.bytes())));
        if (step.hasCount() && step.number() > UNREPORTED_COUNT_MAX) {
            parts.add(step.number() + " items");
        }
        if (step.hasUnusualRate()) {
            parts.add("the rate " + step.rate());
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }
}
