package gossipkit.grading.remote.host.fields;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A copy of what a field holds. It has no reference to the submission's objects.
 *
 * @param type the name of an object's class; empty for all other shapes
 * @param text the whole value. Two values with the same text count as equal
 */
record Value(Shape shape, String type, List<Part> parts, String text) {

    /** 9 before 10, and node2 before node10. */
    private static final Comparator<String> BY_TEXT =
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

    enum Shape {
        ATOM("", ""),
        OBJECT("(", ")"),
        LIST("[", "]"),
        /** A set, a map or a heap. */
        UNORDERED("{", "}");

        private final String open;
        private final String close;

        Shape(String open, String close) {
            this.open = open;
            this.close = close;
        }

        String around(List<String> texts) {
            return texts.stream().collect(Collectors.joining(", ", open, close));
        }
    }

    /** @param label the name of a field, or a key of a map; empty for an element */
    record Part(String label, Value value) {

        String text() {
            return labelled(value.text());
        }

        String labelled(String text) {
            return label.isEmpty() ? text : label + "=" + text;
        }
    }

    static Value atom(String text) {
        return new Value(Shape.ATOM, "", List.of(), text);
    }

    /** @param namesFields whether the text needs the names; learners know the components of the API's records */
    static Value object(String type, List<Part> fields, boolean namesFields) {
        List<String> texts = fields.stream()
                .map(field -> namesFields ? field.text() : field.value().text())
                .toList();
        return new Value(Shape.OBJECT, type, fields, type + Shape.OBJECT.around(texts));
    }

    static Value list(List<Part> elements) {
        return collection(Shape.LIST, elements);
    }

    /** Sorts the parts by their texts, so that nothing depends on hash order. */
    static Value unordered(List<Part> parts) {
        Comparator<Part> order = Comparator.comparing(Part::label, BY_TEXT)
                .thenComparing(part -> part.value().text(), BY_TEXT);
        return collection(Shape.UNORDERED, parts.stream().sorted(order).toList());
    }

    private static Value collection(Shape shape, List<Part> parts) {
        return new Value(
                shape, "", parts, shape.around(parts.stream().map(Part::text).toList()));
    }

    static String cut(CharSequence text, int charsMax) {
        return text.length() <= charsMax ? text.toString() : text.subSequence(0, charsMax) + "...";
    }

    boolean isSameAs(Value other) {
        return text.equals(other.text);
    }
}
