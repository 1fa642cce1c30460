package gossipkit.grading.remote.host.fields;

import gossipkit.grading.remote.host.fields.Value.Part;
import gossipkit.grading.remote.host.fields.Value.Shape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The texts of a value before and after a change. In a long value, {@code ...} stands for the parts that stay. */
record Difference(String before, String after) {

    private static final String SAME = "...";
    private static final int WHOLE_CHARS_MAX = 28;
    private static final int SIDE_CHARS_MAX = 60;

    /** So much of a common beginning is shown before the first character that differs. */
    private static final int CONTEXT_CHARS = 12;

    static Difference between(Value before, Value after) {
        boolean isShort = Math.max(before.text().length(), after.text().length()) <= WHOLE_CHARS_MAX;
        boolean areAlike = before.shape() == after.shape() && before.type().equals(after.type());
        if (isShort || !areAlike || before.shape() == Shape.ATOM) {
            return new Difference(before.text(), after.text());
        }
        return before.shape() == Shape.LIST
                ? ofLists(before.parts(), after.parts())
                : ofLabelled(before.shape(), before.parts(), after.parts());
    }

    private static Difference ofLists(List<Part> before, List<Part> after) {
        int head = commonLength(before, after);
        int tail = commonLength(
                before.subList(head, before.size()).reversed(),
                after.subList(head, after.size()).reversed());
        List<Part> removed = before.subList(head, before.size() - tail);
        List<Part> added = after.subList(head, after.size() - tail);
        List<String> left = texts(removed);
        List<String> right = texts(added);
        for (int index = 0; removed.size() == added.size() && index < removed.size(); index++) {
            Difference inner =
                    between(removed.get(index).value(), added.get(index).value());
            left.set(index, inner.before());
            right.set(index, inner.after());
        }
        return of(Shape.LIST, head > 0, left, right, tail > 0);
    }

    private static int commonLength(List<Part> some, List<Part> others) {
        int length = 0;
        while (length < Math.min(some.size(), others.size())
                && some.get(length).value().isSameAs(others.get(length).value())) {
            length++;
        }
        return length;
    }

    private static Difference ofLabelled(Shape shape, List<Part> before, List<Part> after) {
        List<Part> removed = without(before, after);
        List<Part> added = without(after, before);
        List<String> left = texts(removed);
        List<String> right = texts(added);
        List<String> newLabels = added.stream().map(Part::label).toList();
        for (int index = 0; index < removed.size(); index++) {
            Part old = removed.get(index);
            int place = old.label().isEmpty() ? -1 : newLabels.indexOf(old.label());
            if (place >= 0) {
                Difference inner = between(old.value(), added.get(place).value());
                left.set(index, old.labelled(inner.before()));
                right.set(place, old.labelled(inner.after()));
            }
        }
        // The other fields of an object go without saying.
        return of(shape, false, left, right, shape != Shape.OBJECT && removed.size() < before.size());
    }

    /** A heap may hold equal elements, so each of the others cancels one part. */
    private static List<Part> without(List<Part> parts, List<Part> others) {
        Map<String, Integer> counts = new HashMap<>();
        others.forEach(other -> counts.merge(other.text(), 1, Integer::sum));
        List<Part> rest = new ArrayList<>();
        for (Part part : parts) {
            if (counts.merge(part.text(), -1, Integer::sum) < 0) {
                rest.add(part);
            }
        }
        return rest;
    }

    private static List<String> texts(List<Part> parts) {
        return parts.stream().map(Part::text).collect(Collectors.toCollection(ArrayList::new));
    }

    private static Difference of(
            Shape shape, boolean sameHead, List<String> left, List<String> right, boolean sameTail) {
        for (List<String> side : List.of(left, right)) {
            if (sameHead) {
                side.addFirst(SAME);
            }
            if (sameTail) {
                side.add(SAME);
            }
        }
        return new Difference(shape.around(left), shape.around(right));
    }

    /** {@code before -> after}. Long sides are cut, but not so that they read the same. */
    String text() {
        int common = 0;
        while (common < Math.min(before.length(), after.length()) && before.charAt(common) == after.charAt(common)) {
            common++;
        }
        int from = common < SIDE_CHARS_MAX - CONTEXT_CHARS ? 0 : common - CONTEXT_CHARS;
        return side(before, from) + " -> " + side(after, from);
    }

    private static String side(String text, int from) {
        return (from == 0 ? "" : SAME)
                + Value.cut(text.substring(from), SIDE_CHARS_MAX).replaceFirst("\\.{4,}$", SAME);
    }
}
