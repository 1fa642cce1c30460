package gossipkit.grading.remote.testrunner;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Group;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.DiscoveryIssue;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.LauncherDiscoveryListener;

/** The test methods of one class. */
final class FoundTests implements LauncherDiscoveryListener {

    private final List<TestMethod> found = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    private FoundTests() {}

    /**
     * First those that an engine finds, in the order in which it would run them. Then all that the class declares, each
     * with the likely reason in case that no engine finds it, here or through another class.
     */
    static List<TestMethod> in(Class<?> type) {
        FoundTests tests = new FoundTests();
        if (!isInner(type)) {
            TestEngines.SHARED
                    .discover(type, tests, EngineFilter.excludeEngines(Junit4Tests.ENGINE))
                    .forEach((id, source) ->
                            tests.found.add(test(id.toString(), source.getJavaClass(), source.getJavaMethod())));
            tests.errors.stream()
                    .findFirst()
                    .ifPresent(error -> tests.found.replaceAll(test -> test.withProblem(error)));
            for (Method method : Junit4Tests.in(type)) {
                tests.found.add(
                        test(Junit4Tests.idOf(type.getName(), method.getName()).toString(), type, method));
            }
        }
        Stream.of(type.getDeclaredMethods())
                .filter(method -> !method.isSynthetic())
                .filter(TestMethods::isTest)
                .sorted(Comparator.comparing(Method::toString))
                .forEach(method -> tests.found.add(test("", type, method).withProblem(whyNotFound(method))));
        return tests.found;
    }

    /** The methods that any engine would run for that class, as {@code Class#method}. JUnit 4 runs code to tell. */
    static Stream<String> namesIn(Class<?> type) {
        return isInner(type)
                ? Stream.empty()
                : TestEngines.SHARED.discover(type, LauncherDiscoveryListener.NOOP).values().stream()
                        .map(source -> source.getClassName() + "#" + source.getMethodName())
                        .distinct();
    }

    @Override
    public void issueEncountered(UniqueId engine, DiscoveryIssue issue) {
        if (issue.severity() == DiscoveryIssue.Severity.ERROR) {
            errors.add("JUnit refuses its class: " + issue.message().replaceAll("\\b([a-z]\\w*\\.)+(?=[A-Z])", ""));
        }
    }

    private static TestMethod test(String id, Class<?> type, Method method) {
        String parameters =
                Stream.of(method.getParameterTypes()).map(Class::getName).collect(Collectors.joining(", "));
        return new TestMethod(
                id,
                type.getName(),
                method.getDeclaringClass().getName(),
                method.getName(),
                parameters,
                isSequential(type),
                "");
    }

    private static boolean isInner(Class<?> type) {
        return type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
    }

    private static boolean isSequential(Class<?> type) {
        List<Class<?>> around = Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getEnclosingClass)
                .toList();
        return around.stream().anyMatch(one -> AnnotationSupport.isAnnotated(one, TestMethodOrder.class))
                && around.stream().anyMatch(FoundTests::sharesFields);
    }

    private static boolean sharesFields(Class<?> type) {
        return AnnotationSupport.findAnnotation(type, TestInstance.class)
                        .filter(instance -> instance.value() == TestInstance.Lifecycle.PER_CLASS)
                        .isPresent()
                || Stream.of(type.getDeclaredFields()).anyMatch(FoundTests::isStaticState);
    }

    private static boolean isStaticState(Field field) {
        Class<?> type = field.getType();
        boolean constant = Modifier.isFinal(field.getModifiers())
                && (type.isPrimitive() || type == String.class || type.isRecord());
        return Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && !constant;
    }

    private static String whyNotFound(Method method) {
        boolean ofJqwik = AnnotationSupport.isAnnotated(method, Property.class);
        boolean factory = AnnotationSupport.isAnnotated(method, TestFactory.class);
        if (TestMethods.isVintage(method)) {
            return "JUnit 3 and 4 run only public methods, in a public class that is neither abstract nor inner";
        } else if (Modifier.isPrivate(method.getModifiers())) {
            return "a private method never runs: remove the word private";
        } else if (Modifier.isStatic(method.getModifiers())) {
            return "a static method never runs: remove the word static";
        } else if (!ofJqwik && !factory && method.getReturnType() != void.class) {
            return "a test that returns a value never runs: make it void";
        }
        return Stream.<Class<?>>iterate(
                        method.getDeclaringClass(),
                        Objects::nonNull,
                        type -> isInner(type) ? type.getEnclosingClass() : null)
                .map(type -> whyNotFound(type, ofJqwik))
                .filter(why -> !why.isEmpty())
                .findFirst()
                .orElse(
                        factory
                                ? "JUnit does not find it: a @TestFactory must return a Stream or a List of DynamicTest"
                                : "neither JUnit nor jqwik finds it: move it into an ordinary test class");
    }

    private static String whyNotFound(Class<?> type, boolean ofJqwik) {
        String name = type.getSimpleName();
        if (type.isAnonymousClass() || type.isLocalClass()) {
            return "a test in a class inside a method never runs: move it into the test class";
        } else if (Modifier.isPrivate(type.getModifiers())) {
            return "it never runs, because the class " + name + " is private: remove the word private";
        } else if (Modifier.isAbstract(type.getModifiers())) {
            return "it never runs, because " + name + " is abstract and no test class inherits this test";
        } else if (isInner(type) && ofJqwik && !AnnotationSupport.isAnnotated(type, Group.class)) {
            return "jqwik does not run it in the inner class " + name + ": write @Group before that class";
        } else if (isInner(type) && !ofJqwik && !AnnotationSupport.isAnnotated(type, Nested.class)) {
            return "JUnit does not run it in the inner class " + name + ": write @Nested before that class";
        }
        return "";
    }
}
