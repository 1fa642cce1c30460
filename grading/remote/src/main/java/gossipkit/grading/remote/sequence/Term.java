package gossipkit.grading.remote.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * An expression or a result in a recorded call {@link Sequence}, as a tree that needs none of the lab's classes. A
 * member here is a constructor, a method or a field.
 *
 * @param type the binary name of a value's class, of an array's elements, or of a member's owner
 * @param text a literal's value, a variable's number, or a member's name with its descriptor
 * @param parts the elements, or a call's target and arguments
 */
public record Term(Kind kind, String type, String text, List<Term> parts) {

    public static final Term NULL = of(Kind.NULL, "");
    public static final Term ANY = of(Kind.ANY, "");

    public enum Kind {
        NULL,
        /** A number, character, string, boolean, time or enum constant. */
        LITERAL,
        ARRAY,
        LIST,
        SET,
        /** A collection that may have duplicates, and whose order is not asserted. */
        BAG,
        MAP,
        ENTRY,
        OPTIONAL,
        /** The result of an earlier statement. */
        VARIABLE,
        NEW,
        STATIC_CALL,
        CALL,
        FIELD,
        /** An object that cannot be written as an expression. */
        OBJECT,
        THROWN,
        /** No result, or a result that is not asserted. */
        ANY
    }

    public static Term of(Kind kind, String type) {
        return new Term(kind, type, "", List.of());
    }

    public static Term variable(int id, String type) {
        return new Term(Kind.VARIABLE, type, Integer.toString(id), List.of());
    }

    /** The id of the statement that defines this variable. */
    public int id() {
        return Integer.parseInt(text);
    }

    public Term with(List<Term> newParts) {
        return new Term(kind, type, text, List.copyOf(newParts));
    }

    public Term withText(String other) {
        return new Term(kind, type, other, parts);
    }

    public Term withPart(int index, Term part) {
        List<Term> changed = new ArrayList<>(parts);
        changed.set(index, part);
        return with(changed);
    }

    /** Applies a change to each node of the tree, from the leaves up. */
    public Term map(UnaryOperator<Term> change) {
        return change.apply(
                parts.isEmpty()
                        ? this
                        : with(parts.stream().map(part -> part.map(change)).toList()));
    }

    /** This term and all terms below it. */
    public Stream<Term> nodes() {
        Stream.Builder<Term> nodes = Stream.builder();
        visit(nodes);
        return nodes.build();
    }

    private void visit(Consumer<Term> visitor) {
        visitor.accept(this);
        parts.forEach(part -> part.visit(visitor));
    }

    public boolean contains(Kind wanted) {
        return nodes().anyMatch(node -> node.kind == wanted);
    }

    /** Whether this term uses a constructor, a method or a field. */
    public boolean isCall() {
        return hasTarget() || kind == Kind.NEW || kind == Kind.STATIC_CALL;
    }

    public boolean hasTarget() {
        return kind == Kind.CALL || kind == Kind.FIELD;
    }

    /** Whether this term can have any number of parts. */
    public boolean isContainer() {
        return kind == Kind.ARRAY || kind == Kind.LIST || kind == Kind.SET || kind == Kind.BAG || kind == Kind.MAP;
    }

    public boolean isLiteralOf(Class<?> wanted) {
        return kind == Kind.LITERAL && type.equals(wanted.getName());
    }

    public boolean isFloatingPoint() {
        return isLiteralOf(Double.class) || isLiteralOf(Float.class);
    }

    /** Whether {@code equals} can compare a result with this term. */
    public boolean isExact() {
        return switch (kind) {
            case ARRAY, BAG, OBJECT, THROWN, ANY -> false;
            default -> !isFloatingPoint() && parts.stream().allMatch(Term::isExact);
        };
    }

    /** This call without target and arguments, which identifies its member. */
    public Term member() {
        return with(List.of());
    }

    public String name() {
        return text.substring(0, text.indexOf('('));
    }

    /** The JVM's descriptor of this call's member. A field has that of a getter. */
    public String descriptor() {
        return text.substring(text.indexOf('('));
    }

    /** Whether this calls {@code compareTo} or a comparator, which specify only the sign of their result. */
    public boolean isComparison() {
        return kind == Kind.CALL && text.matches("(compareTo\\(|compare\\(L[^;]+;)L[^;]+;\\)I");
    }

    public boolean returnsNothing() {
        return kind != Kind.NEW && text.endsWith(")V");
    }

    public List<Term> arguments() {
        return parts.subList(hasTarget() ? 1 : 0, parts.size());
    }
}
