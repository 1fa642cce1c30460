package gossipkit.grading.core.lab;

import gossipkit.grading.remote.testrunner.TestMethods;
import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.ClassUtils.Interfaces;
import org.apache.commons.lang3.reflect.MethodUtils;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * A check as its class declares or inherits it. The grade, the handout, {@code verify} and {@code course check} all find
 * checks here, so they accept the same layouts.
 *
 * @param type the class that is marked {@link Checks}
 * @param nested the groups or nested classes that lead from {@code type} to the method, the outermost first
 */
public record CheckMethod(Class<?> type, List<Class<?>> nested, Method method) {

    /** All checks of a class with {@link Checks}, except those of nested classes that have this annotation too. */
    public static List<CheckMethod> in(Class<?> type) {
        return in(type, type, List.of()).toList();
    }

    private static Stream<CheckMethod> in(Class<?> type, Class<?> inner, List<Class<?>> nested) {
        Stream<CheckMethod> own =
                ReflectionSupport.findMethods(inner, CheckMethod::isCheck, HierarchyTraversalMode.TOP_DOWN).stream()
                        .map(method -> new CheckMethod(type, nested, method));
        Stream<CheckMethod> ofNested = nestedClassesOf(inner)
                .filter(one -> one != type && !nested.contains(one))
                .flatMap(one -> in(
                        type,
                        one,
                        Stream.concat(nested.stream(), Stream.of(one)).toList()));
        return Stream.concat(own, ofNested);
    }

    /**
     * Checks whose ids clash are numbered in this order, and a lab.yaml holds those ids. So the order is that of the class
     * file, whichever order JUnit runs the classes in.
     */
    private static Stream<Class<?>> nestedClassesOf(Class<?> type) {
        List<Class<?>> found = ReflectionSupport.findNestedClasses(type, CheckMethod::mayHoldChecks);
        return found.stream()
                .map(Class::getDeclaringClass)
                .distinct()
                .flatMap(declaring -> Stream.of(declaring.getDeclaredClasses()))
                .filter(found::contains);
    }

    /** Whether the method would be a check in a class that is marked {@link Checks}. */
    public static boolean isCheck(Method method) {
        return method.isAnnotationPresent(Check.class) || TestMethods.isTest(method);
    }

    private static boolean mayHoldChecks(Class<?> nested) {
        return !Modifier.isAbstract(nested.getModifiers())
                && !nested.isAnnotationPresent(Checks.class)
                && nested.getClassLoader() != null;
    }

    /** The id of its task; empty if neither the method nor its class names one. */
    public String task() {
        return Optional.ofNullable(method.getAnnotation(Check.class))
                .map(Check::task)
                .filter(task -> !task.isEmpty())
                .orElse(type.getAnnotation(Checks.class).value());
    }

    /** The class on whose instance the method runs. */
    public Class<?> owner() {
        return nested.isEmpty() ? type : nested.getLast();
    }

    /** The check's id, before clashes with other checks are resolved. */
    public String id() {
        return Stream.concat(nested.stream().map(Class::getSimpleName), Stream.of(method.getName()))
                .map(CheckInfo::kebab)
                .collect(Collectors.joining("-", task() + ".", ""));
    }

    /** Whether the check comes from a contract: an abstract class or interface that other classes may use too. */
    boolean isInherited() {
        Class<?> enclosing = type;
        for (Class<?> inner : nested) {
            if (inner.getEnclosingClass() != enclosing) {
                return true;
            }
            enclosing = inner;
        }
        return method.getDeclaringClass() != enclosing
                || MethodUtils.getOverrideHierarchy(method, Interfaces.INCLUDE).size() > 1;
    }
}
