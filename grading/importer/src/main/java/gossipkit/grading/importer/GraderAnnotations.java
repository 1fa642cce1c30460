package gossipkit.grading.importer;

import com.sun.source.util.JavacTask;
import gossipkit.grading.core.lab.CheckInfo;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Reads the points and the visibility that a teacher's tests declare for another grader, as in {@code @GradedTest}.
 * Annotations are matched by simple name, because courses copy them into their own packages. They are read from javac's
 * symbols, because not all copies are retained in class files. Each string that names an annotation is a regex.
 */
final class GraderAnnotations {

    /** Graders that use these annotations give no points for a test that lacks the annotation. */
    private static final String REQUIRED_FOR_POINTS = "GradedTest|Grade";

    private static final String POINTS =
            REQUIRED_FOR_POINTS + "|AutograderInfo|ScoringWeight|TestPointValue|Points|Score|Weight";
    private static final String CLASS_TOTAL = "GradeClass|Grade|ScoringWeight";
    private static final String LIKE_POINTS =
            "(?i).*((?<!data|end)point|score|scoring|weight|credit|marks|grade(d|$)).*";

    private final Map<CheckInfo, List<SourceAnnotation>> onMethod = new LinkedHashMap<>();
    private final Map<Class<?>, List<SourceAnnotation>> onClass = new LinkedHashMap<>();

    /** @param javac must have analysed the tests, like {@link JavaText#task} */
    GraderAnnotations(JavacTask javac, Collection<CheckInfo> checks) {
        for (CheckInfo check : checks) {
            onMethod.put(
                    check,
                    symbol(javac, check.method().getDeclaringClass())
                            .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                            .filter(method -> declares(javac, method, check))
                            .flatMap(SourceAnnotation::on)
                            .toList());
            onClass.computeIfAbsent(
                    check.type(),
                    type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                            .flatMap(one -> symbol(javac, one))
                            .flatMap(SourceAnnotation::on)
                            .toList());
        }
    }

    private static Stream<TypeElement> symbol(JavacTask javac, Class<?> type) {
        return Stream.ofNullable(javac.getElements().getTypeElement(type.getCanonicalName()));
    }

    private static boolean declares(JavacTask javac, ExecutableElement method, CheckInfo check) {
        List<String> parameters = method.getParameters().stream()
                .map(one -> javac.getTypes().erasure(one.asType()).toString().replace("...", "[]"))
                .toList();
        return method.getSimpleName().contentEquals(check.method().getName())
                && parameters.equals(Stream.of(check.method().getParameterTypes())
                        .map(Class::getCanonicalName)
                        .toList());
    }

    /** Whether the nearest annotation that states a visibility hides that test or class; empty if none states one. */
    static Optional<Boolean> hides(Element test) {
        return Stream.iterate(test, Objects::nonNull, Element::getEnclosingElement)
                .flatMap(SourceAnnotation::on)
                .flatMap(annotation -> hides(annotation).stream())
                .findFirst();
    }

    private static Optional<Boolean> hides(SourceAnnotation annotation) {
        if (annotation.is("(Hidden|Public)(Test)?")) {
            return Optional.of(annotation.is("Hidden.*"));
        }
        // Tests that learners see after the due date cannot be handed out either.
        return annotation
                .values("visibility")
                .map(value -> !value.toString().matches("(?i)visible|public"))
                .filter(hidden -> hidden || annotation.states("visibility"))
                .findFirst();
    }

    /** The teacher's points by check id; empty if no test has any. As in other graders, each row earns the points. */
    SortedMap<String, BigDecimal> weights(ToIntFunction<CheckInfo> rows) {
        SortedMap<String, BigDecimal> weights = new TreeMap<>();
        if (all(onMethod).allMatch(one -> points(one).isEmpty())
                && all(onClass).noneMatch(one -> one.is(CLASS_TOTAL))) {
            return weights;
        }
        onMethod.keySet().stream()
                .collect(Collectors.groupingBy(CheckInfo::type))
                .forEach((type, checks) -> {
                    Map<String, BigDecimal> byCheck = checks.stream()
                            .collect(Collectors.toMap(
                                    CheckInfo::id,
                                    check -> pointsOfTest(check).multiply(BigDecimal.valueOf(rows.applyAsInt(check)))));
                    BigDecimal sum = byCheck.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
                    classValue(type, "totalValue|value")
                            .filter(total -> sum.signum() > 0)
                            .ifPresent(total -> byCheck.replaceAll(
                                    (id, weight) -> weight.multiply(total).divide(sum, MathContext.DECIMAL32)));
                    byCheck.forEach((id, weight) -> weights.put(
                            id, new BigDecimal(weight.stripTrailingZeros().toPlainString())));
                });
        return weights;
    }

    private BigDecimal pointsOfTest(CheckInfo check) {
        boolean needsAnnotation = all(onMethod)
                        .anyMatch(one ->
                                one.is(REQUIRED_FOR_POINTS) && points(one).isPresent())
                && onClass.get(check.type()).stream().noneMatch(one -> one.is(CLASS_TOTAL));
        List<SourceAnnotation> onTest = onMethod.get(check);
        return Stream.of(
                        onTest.stream().filter(one -> one.is(POINTS)),
                        onTest.stream(),
                        onClass.get(check.type()).stream().filter(one -> one.is("Tag")))
                .flatMap(annotations -> annotations.flatMap(one -> points(one).stream()))
                .findFirst()
                .or(() -> classValue(check.type(), "defaultValue|defaultMethodWeight"))
                .orElse(needsAnnotation ? BigDecimal.ZERO : BigDecimal.ONE);
    }

    private static Optional<BigDecimal> points(SourceAnnotation annotation) {
        if (annotation.is("Tag")) {
            return annotation
                    .values("value")
                    .map(Object::toString)
                    .filter(tag -> tag.matches("points=\\d*\\.?\\d+"))
                    .map(tag -> new BigDecimal(tag.substring("points=".length())))
                    .findFirst();
        }
        return annotation.number("max_score|maxScore|points|value").filter(any -> annotation.is(POINTS));
    }

    private Optional<BigDecimal> classValue(Class<?> type, String elements) {
        return onClass.get(type).stream()
                .filter(one -> one.is(CLASS_TOTAL))
                .flatMap(one -> one.number(elements).stream())
                .findFirst();
    }

    /** The annotations that look like points but are not used for the weights, such as {@code @Points("22.1")}. */
    SortedSet<String> unread() {
        Stream<SourceAnnotation> ofClasses = all(onClass)
                .filter(one -> one.is(CLASS_TOTAL)
                        ? one.values("allCorrect").anyMatch(Boolean.TRUE::equals)
                        : looksLikePoints(one) && !(one.is("Tag") && points(one).isPresent()));
        return Stream.concat(
                        ofClasses,
                        all(onMethod)
                                .filter(one ->
                                        looksLikePoints(one) && points(one).isEmpty()))
                .map(SourceAnnotation::toString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean looksLikePoints(SourceAnnotation annotation) {
        return annotation.is(LIKE_POINTS)
                || annotation.values(LIKE_POINTS).findAny().isPresent()
                || annotation.is("Tag|DisplayName")
                        && annotation
                                .toString()
                                .matches(
                                        "(?i).*(\\d\\W?(points?|pts?|marks?)\\b|(points|score|weight)[=:_-]\\s?-?\\d).*");
    }

    private static Stream<SourceAnnotation> all(Map<?, List<SourceAnnotation>> byOwner) {
        return byOwner.values().stream().flatMap(List::stream);
    }
}
