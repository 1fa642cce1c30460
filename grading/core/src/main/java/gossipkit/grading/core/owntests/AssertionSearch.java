package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Reachable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Looks for assertions in compiled tests. Whatever might be one counts, so that a doubt costs no points.
 *
 * @param methods those of the tests and their helpers
 * @param given the sources of the given classes, by path, which may have the teacher's own assertions
 */
record AssertionSearch(List<MethodNode> methods, Map<String, String> given) {
    private static final Pattern ASSERTING_CALL = Pattern.compile(
            "[aA]ssert(?!ionStatus)|/truth/|BDDMockito.then|junit/rules/|\\.(fail|check|verify|require|orElseThrow)(?![a-z])");
    private static final Pattern ASSERTING_SOURCE = Pattern.compile("assert|throw");

    /**
     * Whether the code has an assertion if those tests are ignored, unless other code calls them. Methods that are not
     * tests are always searched, since JUnit may call them, as it does with {@code @AfterEach}.
     */
    boolean findsOneOutside(List<MethodNode> tests) {
        List<MethodNode> start = methods.stream()
                .filter(method -> !tests.contains(method) && !method.name.startsWith("lambda$"))
                .toList();
        return Reachable.from(start, this::calledBy).stream().anyMatch(this::asserts);
    }

    private Collection<MethodNode> calledBy(MethodNode caller) {
        List<String> called = calls(caller).map(call -> call.name + call.desc).toList();
        return methods.stream()
                .filter(method -> called.contains(method.name + method.desc))
                .toList();
    }

    private boolean asserts(MethodNode method) {
        return Stream.of(method.instructions.toArray()).anyMatch(code -> code.getOpcode() == Opcodes.ATHROW)
                || calls(method).anyMatch(this::isAssertion)
                || Stream.ofNullable(method.visibleAnnotations)
                        .flatMap(List::stream)
                        .anyMatch(annotation -> demandsResult(annotation, method));
    }

    private boolean isAssertion(MethodInsnNode call) {
        String source = given.getOrDefault(call.owner.replaceFirst("\\$.*", "") + ".java", "");
        return ASSERTING_CALL.matcher(call.owner + "." + call.name).find()
                || ASSERTING_SOURCE.matcher(source).find();
    }

    /** A property of jqwik may return false, and a test of JUnit 4 may expect an exception. */
    private static boolean demandsResult(AnnotationNode annotation, MethodNode method) {
        return annotation.desc.matches("Lnet/jqwik/api/(Property|Example);") && !method.desc.endsWith(")V")
                || annotation.values != null && annotation.values.contains("expected");
    }

    /** The calls in a method, including its lambdas and method references. */
    private static Stream<MethodInsnNode> calls(MethodNode method) {
        return Stream.of(method.instructions.toArray()).flatMap(AssertionSearch::targets);
    }

    private static Stream<MethodInsnNode> targets(AbstractInsnNode code) {
        if (code instanceof InvokeDynamicInsnNode lambda) {
            return Stream.of(lambda.bsmArgs)
                    .filter(Handle.class::isInstance)
                    .map(Handle.class::cast)
                    .map(to -> new MethodInsnNode(Opcodes.INVOKESTATIC, to.getOwner(), to.getName(), to.getDesc()));
        }
        return code instanceof MethodInsnNode call ? Stream.of(call) : Stream.empty();
    }
}
