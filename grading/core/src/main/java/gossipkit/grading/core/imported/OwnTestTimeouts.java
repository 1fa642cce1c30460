package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.linking.Instrumentation;
import gossipkit.grading.remote.testrunner.CallMeter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes each of a learner's test methods report its timeout, so that code which sleeps for longer fails it. Unlike
 * {@link TimeoutReader}, this loads no class, because the tests are untrusted.
 */
final class OwnTestTimeouts {

    private final Map<String, ClassNode> classes = new HashMap<>();

    OwnTestTimeouts(Map<String, byte[]> tests) {
        tests.values().stream().map(ClassFiles::parse).forEach(type -> classes.put(type.name, type));
    }

    byte[] reportedIn(byte[] classFile) {
        return ClassFiles.edited(
                classFile,
                type -> type.methods.stream()
                        .filter(Instrumentation::isTest)
                        .forEach(test -> millisOf(type, test).ifPresent(millis -> report(test, millis))));
    }

    private static void report(MethodNode test, long millis) {
        test.instructions.insert(
                new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(CallMeter.class), "limitSleep", "(J)V"));
        test.instructions.insert(new LdcInsnNode(millis));
    }

    /** The timeout of the method, or else of the nearest class. A subclass may have another, so there none applies. */
    private Optional<Long> millisOf(ClassNode type, MethodNode test) {
        Stream<Stream<Optional<Long>>> ofClasses = outwards(type)
                .takeWhile(around -> !isInherited(around))
                .flatMap(this::withSuperclasses)
                .map(level -> Stream.concat(declared(level.visibleAnnotations), TimeoutReader.ofRules(level)));
        return TimeoutReader.innermost(Stream.concat(Stream.of(declared(test.visibleAnnotations)), ofClasses));
    }

    private boolean isInherited(ClassNode type) {
        return classes.values().stream()
                .anyMatch(other -> type.name.equals(other.superName) || other.interfaces.contains(type.name));
    }

    /** The class, and those that it is an inner class of. */
    private Stream<ClassNode> outwards(ClassNode type) {
        return Stream.iterate(
                type,
                Objects::nonNull,
                inner -> inner.innerClasses.stream()
                        .filter(entry -> entry.name.equals(inner.name) && (entry.access & Opcodes.ACC_STATIC) == 0)
                        .findFirst()
                        .map(entry -> classes.get(entry.outerName))
                        .orElse(null));
    }

    private Stream<ClassNode> withSuperclasses(ClassNode type) {
        return Stream.iterate(type, Objects::nonNull, subclass -> classes.get(subclass.superName));
    }

    private static Stream<Optional<Long>> declared(List<AnnotationNode> annotations) {
        return Stream.ofNullable(annotations)
                .flatMap(List::stream)
                .flatMap(annotation -> millisIn(annotation).stream())
                .map(Optional::of);
    }

    private static Optional<Long> millisIn(AnnotationNode annotation) {
        return switch (annotation.desc) {
            case "Lorg/junit/Test;" ->
                attribute(annotation, "timeout", Long.class).filter(millis -> millis > 0);
            case "Lorg/junit/jupiter/api/Timeout;" -> {
                // ASM has an enum constant as its type and its name.
                TimeUnit unit = attribute(annotation, "unit", String[].class)
                        .map(constant -> TimeUnit.valueOf(constant[1]))
                        .orElse(TimeUnit.SECONDS);
                yield attribute(annotation, "value", Long.class).map(unit::toMillis);
            }
            default -> Optional.empty();
        };
    }

    /** ASM lists each attribute's name, and then its value. */
    private static <T> Optional<T> attribute(AnnotationNode annotation, String name, Class<T> type) {
        int index = annotation.values == null ? -1 : annotation.values.indexOf(name);
        return index < 0 ? Optional.empty() : Optional.of(type.cast(annotation.values.get(index + 1)));
    }
}
