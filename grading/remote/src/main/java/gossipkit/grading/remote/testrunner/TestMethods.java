package gossipkit.grading.remote.testrunner;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Recognises JUnit and jqwik test methods. It matches by name, since JUnit 4 is usually not on the class path. */
public final class TestMethods {
    /** The base class of the tests of JUnit 3, which have no annotation. */
    public static final String TEST_CASE = "junit.framework.TestCase";

    /** The simple names of the annotations that make a method a test. */
    public static final List<String> ANNOTATIONS = List.of(
            "Test",
            "ParameterizedTest",
            "RepeatedTest",
            "TestFactory",
            "TestTemplate",
            "Property",
            "Example",
            "Theory");

    private TestMethods() {}

    public static boolean isTest(Method method) {
        return AnnotationSupport.isAnnotated(method, Testable.class) || isVintage(method);
    }

    /** Whether the method is a test of JUnit 3 or 4. */
    public static boolean isVintage(Method method) {
        return Stream.of(method.getAnnotations())
                        .anyMatch(one -> one.annotationType().getName().matches("org\\.junit\\.(Test|.*\\.Theory)"))
                || method.getName().startsWith("test")
                        && Modifier.isPublic(method.getModifiers())
                        && method.getParameterCount() == 0
                        && method.getReturnType() == void.class
                        && Stream.<Class<?>>iterate(method.getDeclaringClass(), Objects::nonNull, Class::getSuperclass)
                                .anyMatch(type -> type.getName().equals(TEST_CASE));
    }
}
