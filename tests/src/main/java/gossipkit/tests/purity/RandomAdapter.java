package gossipkit.tests.purity;

import java.util.Arrays;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Lets the gate accept an adapter: a subclass of {@code Random} whose {@code next(int)} draws from another source.
 * The adapter's {@code super()} would pass a seed from the real time to the overridable {@code setSeed}. So the call
 * gets a fixed seed.
 */
final class RandomAdapter {

    private static final String RANDOM = "java/util/Random";

    private RandomAdapter() {}

    /** If that class is an adapter, changes {@code super()} to {@code super(0L)}. */
    static void fixSeed(ClassNode type) {
        if (isAdapter(type)) {
            type.methods.forEach(RandomAdapter::fixSeed);
        }
    }

    private static void fixSeed(MethodNode method) {
        for (AbstractInsnNode code : method.instructions.toArray()) {
            if (code instanceof MethodInsnNode call
                    && (call.owner + call.name + call.desc).equals(RANDOM + "<init>()V")) {
                method.instructions.insertBefore(call, new InsnNode(Opcodes.LCONST_0));
                call.desc = "(J)V";
                method.maxStack += 2; // A long takes two places on the stack.
            }
        }
    }

    private static boolean isAdapter(ClassNode type) {
        return RANDOM.equals(type.superName)
                && type.methods.stream().anyMatch(method -> (method.name + method.desc).equals("next(I)I"))
                && type.methods.stream()
                        .flatMap(method -> Arrays.stream(method.instructions.toArray()))
                        .noneMatch(RandomAdapter::usesJdkGenerator);
    }

    private static boolean usesJdkGenerator(AbstractInsnNode code) {
        return code instanceof TypeInsnNode made && made.getOpcode() == Opcodes.NEW && made.desc.equals(RANDOM)
                || code instanceof MethodInsnNode call && call.owner.equals(RANDOM) && call.name.equals("next");
    }
}
