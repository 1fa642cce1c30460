package gossipkit.grading.core.linking;

import gossipkit.grading.remote.testrunner.RepeatableJdk;
import gossipkit.grading.remote.testrunner.RepeatableJdk.Replaces;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes tests take their time and their random numbers from {@link RepeatableJdk}. The gate runs afterwards and still
 * forbids the originals, so whatever is missed here becomes a trap.
 */
public final class RepeatableTests {

    private static final String JDK = Type.getInternalName(RepeatableJdk.class);
    private static final String CLOCK = "Ljava/time/Clock;";
    private static final String RANDOM = "java/util/Random";
    private static final Set<String> TAKE_A_SEED = Set.of(RANDOM, "java/util/SplittableRandom");

    private static final Map<String, String> TYPES =
            Map.of("java/util/concurrent/ThreadLocalRandom", RANDOM, "java/security/SecureRandom", RANDOM);

    /** By the owner and name of the original, and the descriptor of the replacement. */
    private static final Map<String, Handle> REPLACEMENTS = replacements();

    private RepeatableTests() {}

    private static Map<String, Handle> replacements() {
        Map<String, Handle> all = new HashMap<>();
        for (Method method : RepeatableJdk.class.getMethods()) {
            String type = Type.getMethodDescriptor(method);
            for (Replaces replaces : method.getAnnotationsByType(Replaces.class)) {
                for (String original : replaces.value()) {
                    all.put(original + type, new Handle(Opcodes.H_INVOKESTATIC, JDK, method.getName(), type, false));
                }
            }
        }
        return all;
    }

    /** Returns the class file with the replacements in it. */
    public static byte[] of(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(new ClassRemapper(type, new SimpleRemapper(Opcodes.ASM9, TYPES)), 0);
        type.methods.forEach(RepeatableTests::rewrite);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }

    private static void rewrite(MethodNode method) {
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                rewrite(call, method);
            } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
                for (int i = 0; i < lambda.bsmArgs.length; i++) {
                    if (lambda.bsmArgs[i] instanceof Handle target && target.getTag() == Opcodes.H_INVOKESTATIC) {
                        lambda.bsmArgs[i] = replacement(target.getOwner(), target.getName(), target.getDesc())
                                .orElse(target);
                    }
                }
            }
        }
    }

    private static void rewrite(MethodInsnNode call, MethodNode method) {
        if (TAKE_A_SEED.contains(call.owner) && (call.name + call.desc).equals("<init>()V")) {
            method.instructions.insertBefore(call, new MethodInsnNode(Opcodes.INVOKESTATIC, JDK, "seed", "()J"));
            call.desc = "(J)V";
            return;
        }
        if ((call.owner + call.name + call.desc).equals("java/util/Date<init>()V")) {
            method.instructions.insertBefore(call, new MethodInsnNode(Opcodes.INVOKESTATIC, JDK, "millis", "()J"));
            call.desc = "(J)V";
            return;
        }
        if (call.owner.startsWith("java/time/") && call.name.equals("now") && !call.desc.contains(CLOCK)) {
            int result = call.desc.indexOf(')') + 1;
            method.instructions.insertBefore(
                    call,
                    new MethodInsnNode(Opcodes.INVOKESTATIC, JDK, "clock", call.desc.substring(0, result) + CLOCK));
            call.desc = "(" + CLOCK + ")" + call.desc.substring(result);
            return;
        }
        String type =
                call.getOpcode() == Opcodes.INVOKESTATIC ? call.desc : "(L" + call.owner + ";" + call.desc.substring(1);
        replacement(call.owner, call.name, type)
                .ifPresent(other -> method.instructions.set(
                        call, new MethodInsnNode(Opcodes.INVOKESTATIC, JDK, other.getName(), type)));
    }

    private static Optional<Handle> replacement(String owner, String name, String type) {
        return Optional.ofNullable(REPLACEMENTS.get(owner + "." + name + type));
    }
}
