package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.GraphSearch;
import gossipkit.grading.core.lab.CheckInfo;
import gossipkit.grading.core.lab.TestListingLoader;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Reads the timeout of an imported test from its class files, in milliseconds. An empty result means none, or one that
 * is unreadable, such as a computed one. In a stream or list, an empty element always means unreadable.
 */
final class TimeoutReader {

    private static final long MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);
    private static final String TIMEOUT_RULE = "org/junit/rules/Timeout";
    private static final Map<String, TimeUnit> FACTORIES = Map.of(
            "java/time/Duration.ofNanos(J)",
            TimeUnit.NANOSECONDS,
            "java/time/Duration.ofMillis(J)",
            TimeUnit.MILLISECONDS,
            "java/time/Duration.ofSeconds(J)",
            TimeUnit.SECONDS,
            "java/time/Duration.ofMinutes(J)",
            TimeUnit.MINUTES,
            TIMEOUT_RULE + ".<init>(I)",
            TimeUnit.MILLISECONDS,
            TIMEOUT_RULE + ".millis(J)",
            TimeUnit.MILLISECONDS,
            TIMEOUT_RULE + ".seconds(J)",
            TimeUnit.SECONDS);

    private TimeoutReader() {}

    /** The nearest timeout: that of the method, or else of its class, of a superclass, or of an enclosing class. */
    static Optional<Long> millisOf(CheckInfo check) {
        TestListingLoader tests = check.lab().project().listed();
        Method test = check.method();
        return nearest(
                        check,
                        Stream.concat(
                                ofAnnotations(test),
                                tests.code(test.getDeclaringClass()).stream()
                                        .flatMap(code -> ofAsserts(code, test.getName()))))
                .map(millis -> Math.min(millis, MILLIS_MAX));
    }

    /** The timeout from an annotation or a JUnit 4 rule. Ignores {@code assertTimeout}, which covers only its lambda. */
    static Optional<Long> ofWholeMethod(CheckInfo check) {
        return nearest(check, ofAnnotations(check.method()));
    }

    /** The longest timeout at the innermost level that has any: the method, or else one of its classes. */
    private static Optional<Long> nearest(CheckInfo check, Stream<Optional<Long>> ofMethod) {
        TestListingLoader tests = check.lab().project().listed();
        Deque<Class<?>> outwards = new ArrayDeque<>(List.of(check.type()));
        check.nested().forEach(outwards::push);
        Stream<Stream<Optional<Long>>> ofClasses = outwards.stream()
                .flatMap(type -> Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass))
                .flatMap(type ->
                        tests.code(type).map(code -> Stream.concat(ofAnnotations(type), ofRules(code))).stream());
        return innermost(Stream.concat(Stream.of(ofMethod), ofClasses));
    }

    /** The longest timeout of the first level that has any. */
    static Optional<Long> innermost(Stream<Stream<Optional<Long>>> levels) {
        return levels.map(Stream::toList)
                .filter(level -> !level.isEmpty())
                .findFirst()
                .flatMap(TimeoutReader::longest)
                .filter(millis -> millis > 0);
    }

    private static Optional<Long> longest(List<Optional<Long>> all) {
        return all.contains(Optional.<Long>empty())
                ? Optional.empty()
                : all.stream().flatMap(Optional::stream).max(Long::compare);
    }

    private static Stream<Optional<Long>> ofAnnotations(AnnotatedElement element) {
        return Stream.of(element.getDeclaredAnnotations()).flatMap(one -> {
            String name = one.annotationType().getName();
            if (name.equals("org.junit.Test")) {
                return attribute(one, "timeout", Long.class).filter(millis -> millis > 0).map(Optional::of).stream();
            }
            return name.endsWith("Timeout")
                    ? Stream.of(attribute(one, "unit", TimeUnit.class)
                            .flatMap(unit -> attribute(one, "value", Number.class)
                                    .map(Number::longValue)
                                    .map(unit::toMillis)))
                    : Stream.empty();
        });
    }

    private static <T> Optional<T> attribute(Annotation annotation, String name, Class<T> type) {
        return ReflectionSupport.findMethod(annotation.annotationType(), name)
                .map(method -> ReflectionSupport.invokeMethod(method, annotation))
                .filter(type::isInstance)
                .map(type::cast);
    }

    static Stream<Optional<Long>> ofRules(ClassNode type) {
        return type.fields.stream()
                .filter(field -> field.desc.equals("L" + TIMEOUT_RULE + ";"))
                .map(field -> storedIn(type, field.name));
    }

    /** The timeouts of the {@code assertTimeout} calls in that test, and in the methods of its class that it calls. */
    private static Stream<Optional<Long>> ofAsserts(ClassNode type, String test) {
        return GraphSearch.from(
                        List.of(test),
                        name -> calls(type, name).map(call -> call.name).toList())
                .stream()
                .flatMap(name -> calls(type, name))
                .filter(call -> call.name.startsWith("assertTimeout") && !call.owner.equals(type.name))
                .map(call -> instructionsBefore(call)
                        .dropWhile(TimeoutReader::makesLambdaOrMessage)
                        .findFirst()
                        .flatMap(first -> first instanceof FieldInsnNode field && field.owner.equals(type.name)
                                ? storedIn(type, field.name)
                                : timeoutCreatedBy(first)));
    }

    private static boolean makesLambdaOrMessage(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode(); // LDC to ALOAD push a constant or a local variable
        return opcode >= Opcodes.LDC && opcode <= Opcodes.ALOAD || opcode == Opcodes.INVOKEDYNAMIC;
    }

    private static Stream<MethodInsnNode> calls(ClassNode type, String name) {
        return type.methods.stream()
                .filter(method -> method.name.equals(name) || method.name.startsWith("lambda$" + name + "$"))
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance)
                .map(MethodInsnNode.class::cast)
                .filter(call -> call.owner.equals(type.name) || call.owner.startsWith("org/junit/"));
    }

    private static Optional<Long> storedIn(ClassNode type, String name) {
        return longest(type.methods.stream()
                .flatMap(method -> Stream.of(method.instructions.toArray()))
                .filter(one -> one.getOpcode() == Opcodes.PUTFIELD || one.getOpcode() == Opcodes.PUTSTATIC)
                .filter(store -> ((FieldInsnNode) store).name.equals(name))
                .map(store -> instructionsBefore(store).findFirst().flatMap(TimeoutReader::timeoutCreatedBy))
                .toList());
    }

    private static Optional<Long> timeoutCreatedBy(AbstractInsnNode instruction) {
        if (!(instruction instanceof MethodInsnNode call)) {
            return Optional.empty();
        }
        if (call.owner.equals(TIMEOUT_RULE)
                && call.getPrevious() instanceof FieldInsnNode unit
                && unit.owner.equals("java/util/concurrent/TimeUnit")) {
            return constantBefore(unit).map(TimeUnit.valueOf(unit.name)::toMillis);
        }
        String factory = call.owner + "." + call.name + call.desc.substring(0, call.desc.indexOf(')') + 1);
        return Optional.ofNullable(FACTORIES.get(factory))
                .flatMap(unit -> constantBefore(call).map(unit::toMillis));
    }

    private static Optional<Long> constantBefore(AbstractInsnNode instruction) {
        AbstractInsnNode push = instructionsBefore(instruction).findFirst().orElse(instruction);
        if (push instanceof LdcInsnNode constant && constant.cst instanceof Number number) {
            return Optional.of(number.longValue());
        } else if (push instanceof IntInsnNode small) {
            return Optional.of((long) small.operand);
        }
        return push.getOpcode() == Opcodes.LCONST_1 ? Optional.of(1L) : Optional.empty();
    }

    /**
     * The preceding instructions, nearest first. They include stack map frames, which mark where branches join.
     * Otherwise {@code slow ? 900 : 20} would be read as the constant 20.
     */
    private static Stream<AbstractInsnNode> instructionsBefore(AbstractInsnNode instruction) {
        return Stream.iterate(instruction.getPrevious(), Objects::nonNull, AbstractInsnNode::getPrevious)
                .filter(one -> one.getOpcode() >= 0 || one.getType() == AbstractInsnNode.FRAME);
    }
}
