package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.Reachable;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.ListedTests;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.testrunner.CallLimits;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The limits of an imported test in a grade. They grade speed only if the teacher does. */
final class CheckLimits {

    private static final int SLOW_CALLS_FACTOR = 10;

    private CheckLimits() {}

    static CallLimits of(CheckInfo check) {
        Lab lab = check.lab();
        CallLimits strict = CallLimits.times(lab.limitFactor());
        Optional<CallLimits.Grading> grading = Optional.of(new CallLimits.Grading(
                strict.steps(),
                CheckSandbox.timeLimit(lab).toMillis(),
                lab.weights().rows(check.id()).isPresent()));
        if (LimitFactor.isChosen(lab) || hasTimeout(check)) {
            return new CallLimits(strict.steps(), strict.calls(), grading);
        }
        return new CallLimits(
                Math.max(strict.steps(), Limits.STEPS_OF_SLOW_CALL), strict.calls() * SLOW_CALLS_FACTOR, grading);
    }

    private static boolean hasTimeout(CheckInfo check) {
        ListedTests tests = check.lab().project().listed();
        boolean ofClass = Stream.concat(Stream.of(check.type()), check.nested().stream())
                .flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                .flatMap(type -> tests.code(type).stream())
                .anyMatch(type -> setsTimeout(type.visibleAnnotations)
                        || type.fields.stream().anyMatch(field -> field.desc.equals("Lorg/junit/rules/Timeout;")));
        return ofClass
                || tests.code(check.method().getDeclaringClass())
                        .filter(type -> hasTimeout(type, check.method().getName()))
                        .isPresent();
    }

    /** The assertion may be in another method of the class. */
    private static boolean hasTimeout(ClassNode type, String test) {
        return methods(type, test).anyMatch(method -> setsTimeout(method.visibleAnnotations))
                || Reachable.from(List.of(test), name -> calledBy(type, name)).stream()
                        .anyMatch(name -> name.startsWith("assertTimeout"));
    }

    private static List<String> calledBy(ClassNode type, String name) {
        return methods(type, name)
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance)
                .map(MethodInsnNode.class::cast)
                .filter(call -> call.owner.equals(type.name) || call.owner.startsWith("org/junit/"))
                .map(call -> call.name)
                .toList();
    }

    private static Stream<MethodNode> methods(ClassNode type, String name) {
        return type.methods.stream()
                .filter(method -> method.name.equals(name) || method.name.startsWith("lambda$" + name + "$"));
    }

    private static boolean setsTimeout(List<AnnotationNode> annotations) {
        return Stream.ofNullable(annotations)
                .flatMap(List::stream)
                .anyMatch(one -> one.desc.endsWith("Timeout;")
                        || one.desc.equals("Lorg/junit/Test;") && one.values != null && one.values.contains("timeout"));
    }
}
