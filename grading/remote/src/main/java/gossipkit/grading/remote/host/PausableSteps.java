package gossipkit.grading.remote.host;

import java.lang.invoke.CallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.MutableCallSite;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Counts the {@link Steps} of an imported lab's classes. Counting can make a tight loop ten times slower, so it can
 * pause while a timeout is measured. The switch is a {@link MutableCallSite}, because the JIT compiler removes a paused
 * call entirely, whereas a flag would be read at each step.
 *
 * <p>Each step is an {@code invokedynamic} of that call site, which the compiler always inlines. A method in between
 * is not inlined once it has been compiled on its own, so a loop's speed would depend on the order of compilations.
 */
public final class PausableSteps {

    private static final MethodType TYPE = MethodType.methodType(void.class, int.class);
    private static final MethodHandle COUNTING = counting();
    private static final MutableCallSite CALL_SITE = new MutableCallSite(COUNTING);
    private static final MethodHandle INVOKER = CALL_SITE.dynamicInvoker();
    private static final int MAJOR_VERSION_MASK = 0xFFFF;
    private static final Handle BOOTSTRAP = new Handle(
            Opcodes.H_INVOKESTATIC,
            Type.getInternalName(PausableSteps.class),
            "link",
            MethodType.methodType(CallSite.class, MethodHandles.Lookup.class, String.class, MethodType.class)
                    .toMethodDescriptorString(),
            false);

    private PausableSteps() {}

    private static MethodHandle counting() {
        try {
            return MethodHandles.lookup().findStatic(Steps.class, "count", TYPE);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An instruction that counts one step, whose {@link StepSite} is on the stack. */
    static AbstractInsnNode instruction(int classVersion) {
        String type = TYPE.toMethodDescriptorString();
        return (classVersion & MAJOR_VERSION_MASK) < Opcodes.V1_7
                ? new MethodInsnNode(Opcodes.INVOKESTATIC, BOOTSTRAP.getOwner(), "count", type)
                : new InvokeDynamicInsnNode("count", type, BOOTSTRAP);
    }

    /** Libraries for Java 6 or older call this, since their class files cannot have {@code invokedynamic}. */
    public static void count(int site) throws Throwable {
        INVOKER.invokeExact(site);
    }

    /** The JVM calls this when such an instruction first runs. */
    public static CallSite link(MethodHandles.Lookup caller, String name, MethodType type) {
        return CALL_SITE;
    }

    public static boolean isPaused() {
        return CALL_SITE.getTarget() != COUNTING;
    }

    /** Also affects a loop that is running in another thread. */
    public static synchronized void setPaused(boolean paused) {
        if (paused != isPaused()) {
            CALL_SITE.setTarget(paused ? MethodHandles.empty(TYPE) : COUNTING);
            MutableCallSite.syncAll(new MutableCallSite[] {CALL_SITE});
        }
    }
}
