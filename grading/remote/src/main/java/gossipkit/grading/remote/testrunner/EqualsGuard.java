package gossipkit.grading.remote.testrunner;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.AdviceAdapter;
import org.objectweb.asm.commons.Method;

/**
 * AssertJ and Truth ask the submission's object whether it equals the expected one. So where the JDK defines equality, an
 * {@code equals} of the submission that returns true although the JDK disagrees fails the test.
 */
public final class EqualsGuard extends ClassVisitor {
    /** Makes a visitor that adds the guard to a class with expanded frames. */
    public EqualsGuard(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Called with the result of {@code own.equals(other)}, which it returns. */
    public static boolean confirm(boolean claimed, Object own, Object other) {
        boolean isOfJdk = other instanceof Enum
                || other != null && other.getClass().getModule().isNamed();
        if (claimed && isOfJdk && !isEqual(own, other)) {
            CallMeter.stop(new AssertionError(
                    "equals is true for a " + other.getClass().getSimpleName() + " that is not equal"));
        }
        return claimed;
    }

    private static boolean isEqual(Object own, Object other) {
        if (own instanceof List<?> list) {
            return other.equals(new ArrayList<>(list));
        } else if (own instanceof Set<?> set) {
            return other.equals(new HashSet<>(set));
        } else if (own instanceof Map<?, ?> map) {
            return other.equals(new HashMap<>(map));
        } else if (own instanceof Iterable<?> elements && other instanceof Collection<?> expected) {
            List<Object> copy = new ArrayList<>();
            elements.forEach(copy::add);
            return new ArrayList<>(expected).equals(copy);
        }
        return other.equals(own);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
        if (!(name + type).equals("equals(Ljava/lang/Object;)Z")) {
            return next;
        }
        return new AdviceAdapter(api, next, access, name, type) {
            private int other;

            @Override
            protected void onMethodEnter() {
                other = newLocal(Type.getType(Object.class));
                loadArg(0);
                storeLocal(other);
            }

            @Override
            protected void onMethodExit(int opcode) {
                if (opcode == IRETURN) {
                    loadThis();
                    loadLocal(other);
                    invokeStatic(
                            Type.getType(EqualsGuard.class),
                            Method.getMethod("boolean confirm(boolean, Object, Object)"));
                }
            }
        };
    }
}
