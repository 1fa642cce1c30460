package gossipkit.grading.importer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.util.ElementFilter;

/** An annotation in a teacher's source. The parameters {@code names} and {@code elements} are regular expressions. */
record SourceAnnotation(AnnotationMirror mirror) {

    /** The annotations on a symbol, then their meta-annotations. Each repeated JUnit tag is a separate element. */
    static Stream<SourceAnnotation> on(Element symbol) {
        return Stream.concat(directlyOn(symbol), directlyOn(symbol).flatMap(one -> directlyOn(one.type())));
    }

    private static Stream<SourceAnnotation> directlyOn(Element symbol) {
        return symbol.getAnnotationMirrors().stream()
                .map(SourceAnnotation::new)
                .flatMap(one -> one.is("Tags")
                        ? one.values("value")
                                .filter(AnnotationMirror.class::isInstance)
                                .map(tag -> new SourceAnnotation((AnnotationMirror) tag))
                        : Stream.of(one));
    }

    private Element type() {
        return mirror.getAnnotationType().asElement();
    }

    boolean is(String names) {
        return type().getSimpleName().toString().matches(names);
    }

    /** Whether the source gives that element a value. */
    boolean states(String element) {
        return mirror.getElementValues().keySet().stream()
                .anyMatch(one -> one.getSimpleName().contentEquals(element));
    }

    /** The values of those elements, or their defaults. An array gives each of its values. */
    Stream<Object> values(String elements) {
        return ElementFilter.methodsIn(type().getEnclosedElements()).stream()
                .filter(one -> one.getSimpleName().toString().matches(elements))
                .map(one -> Objects.<AnnotationValue>requireNonNullElse(
                        mirror.getElementValues().get(one), one.getDefaultValue()))
                .flatMap(value -> value.getValue() instanceof List<?> array ? array.stream() : Stream.of(value))
                .map(value -> ((AnnotationValue) value).getValue());
    }

    /** The first of those values that is a finite number and not negative. */
    Optional<BigDecimal> number(String elements) {
        return values(elements)
                .filter(value -> value instanceof Number
                        && Character.isDigit(value.toString().charAt(0)))
                .map(value -> new BigDecimal(value.toString()))
                .findFirst();
    }

    @Override
    public String toString() {
        return mirror.toString().replace(type().toString(), type().getSimpleName());
    }
}
