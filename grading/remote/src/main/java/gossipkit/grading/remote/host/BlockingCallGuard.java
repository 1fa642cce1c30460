package gossipkit.grading.remote.host;

import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Consumer;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Stops a submission's call that is about to block on a queue or a lock. A member has one thread, so nothing could wake
 * it up, and no clock is needed to know that. The gate forbids timed waits and {@code await}. If a test has started
 * threads, the call may block.
 */
public final class BlockingCallGuard {

    /** The stack slots that {@link #check} needs. */
    static final int STACK = 4;

    private static final Set<String> BLOCKING_METHODS = Set.of(
            "take()Ljava/lang/Object;",
            "takeFirst()Ljava/lang/Object;",
            "takeLast()Ljava/lang/Object;",
            "put(Ljava/lang/Object;)V",
            "putFirst(Ljava/lang/Object;)V",
            "putLast(Ljava/lang/Object;)V",
            "acquire()V",
            "acquire(I)V",
            "acquireUninterruptibly()V",
            "acquireUninterruptibly(I)V",
            "lock()V",
            "lockInterruptibly()V",
            "readLock()J",
            "readLockInterruptibly()J",
            "writeLock()J",
            "writeLockInterruptibly()J");

    private static final String BEFORE_TYPE = "(Ljava/lang/Object;ILjava/lang/Class;Ljava/lang/String;)V";

    private BlockingCallGuard() {}

    /**
     * Writes a call of {@link #before}, if a method with that signature may block. The owner is ignored, because a
     * submission's interface can be implemented by a method inherited from the JDK.
     */
    static Optional<Consumer<MethodVisitor>> check(int opcode, String owner, String name, String type) {
        if (!BLOCKING_METHODS.contains(name + type)) {
            return Optional.empty();
        }
        return Optional.of(code -> {
            copyReceiverAndPermits(code, type);
            if (opcode == Opcodes.INVOKESPECIAL) {
                code.visitLdcInsn(Type.getObjectType(owner));
            } else {
                code.visitInsn(Opcodes.ACONST_NULL);
            }
            code.visitLdcInsn(name + type);
            code.visitMethodInsn(
                    Opcodes.INVOKESTATIC, Type.getInternalName(BlockingCallGuard.class), "before", BEFORE_TYPE, false);
        });
    }

    /** Pushes the receiver and the number of permits: the call's int argument, or else 1. */
    private static void copyReceiverAndPermits(MethodVisitor code, String type) {
        code.visitInsn(type.startsWith("()") ? Opcodes.DUP : Opcodes.DUP2);
        if (type.startsWith("(L")) {
            code.visitInsn(Opcodes.POP);
        }
        if (!type.startsWith("(I")) {
            code.visitInsn(Opcodes.ICONST_1);
        }
    }

    /**
     * Called before each method that may block.
     *
     * @param permits how many permits the call asks for, if the receiver is a semaphore
     * @param superclass the class that {@code super} stands for in the call; null in an ordinary call
     * @param signature the name and descriptor of the method
     * @throws EndlessCall if it would block
     */
    public static void before(Object receiver, int permits, Class<?> superclass, String signature) {
        if (receiver != null
                && isImplementedByJdk(superclass == null ? receiver.getClass() : superclass, signature)
                && wouldBlock(receiver, signature, permits)
                && SubmissionLine.running()
                        .filter(line -> line.submission().hasThreads())
                        .isEmpty()) {
            throw Steps.stop(EndlessCall.waitingIn(signature.substring(0, signature.indexOf('('))));
        }
    }

    /** A named module means the JDK. An override may do anything; its call of the JDK's method is checked. */
    private static boolean isImplementedByJdk(Class<?> type, String signature) {
        return type.getModule().isNamed()
                || Arrays.stream(type.getMethods())
                        .filter(method -> method.getDeclaringClass().getModule().isNamed())
                        .anyMatch(method -> signature.equals(method.getName() + Type.getMethodDescriptor(method)));
    }

    private static boolean wouldBlock(Object receiver, String method, int permits) {
        if (receiver instanceof BlockingQueue<?> queue) {
            return method.startsWith("take") ? queue.isEmpty() : queue.remainingCapacity() == 0;
        }
        if (receiver instanceof Semaphore semaphore) {
            return semaphore.availablePermits() < permits;
        }
        if (receiver instanceof StampedLock lock) {
            return lock.isWriteLocked() || method.startsWith("write") && lock.isReadLocked();
        }
        return receiver instanceof Lock lock && !(lock instanceof ReentrantLock) && isTaken(lock);
    }

    private static boolean isTaken(Lock lock) {
        boolean free = lock.tryLock();
        if (free) {
            lock.unlock();
        }
        return !free;
    }
}
