package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.host.SubmissionScope;
import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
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
 * Keeps a submission from passing assertions with an {@code equals} that always returns true: AssertJ and Truth ask the
 * submission's object whether it equals the expected one. Where the JDK defines equality and disagrees, the test fails.
 * The JDK is asked first, since {@code equals} could change either object to match the other.
 */
public final class EqualsGuard extends ClassVisitor {
    /** The JDK defines equality for these types, even if a test or a library implements them. */
    private static final List<Class<?>> JDK_EQUALITY_TYPES =
            List.of(Enum.class, List.class, Set.class, Map.class, File.class, Path.class);

    private static final Type GUARD = Type.getType(EqualsGuard.class);

    private Type visited;

    /** The visited class must be read with expanded frames. */
    public EqualsGuard(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /**
     * Called before {@code receiver.equals(other)}. Returns {@code other} if the answer must be false, else null.
     *
     * @param declaring the class with that {@code equals}, which alone decides whether two of its own objects are equal
     */
    public static Object unequal(Object receiver, Object other, Class<?> declaring) {
        if (other == null
                || other.getClass() == declaring && receiver.getClass() == declaring
                || surelyLacksEqualityOfJdk(other)) {
            return null;
        }
        try {
            return !hasEqualityOfJdk(other.getClass()) || isEqual(receiver, other) ? null : other;
        } catch (RuntimeException cannotShowItsElements) {
            return other;
        }
    }

    /** Returns the result of {@code equals}, but fails the test if it is true and {@link #unequal} was not null. */
    public static boolean confirm(boolean claimed, Object unequal) {
        if (claimed && unequal != null) {
            AssertionError forged = new AssertionError("equals is true for an object that is not equal");
            // With its frames, the report would say that the submission threw it.
            forged.setStackTrace(new StackTraceElement[0]);
            CallMeter.stop(forged);
        }
        return claimed;
    }

    /**
     * Spares most objects the lookups of {@link #hasEqualityOfJdk}, with which a search in a list could miss a timeout
     * that it meets under JUnit. The loader knows all its classes, except proxies.
     */
    private static boolean surelyLacksEqualityOfJdk(Object other) {
        return other.getClass().getClassLoader() instanceof TestLoader loader
                && !loader.hasTestClassWithJdkEquality()
                && !(other instanceof Enum || other instanceof Proxy);
    }

    static boolean hasEqualityOfJdk(Class<?> type) {
        if (type.getClassLoader() instanceof SubmissionScope scope && scope.isOfSubmission(type.getName())) {
            return Enum.class.isAssignableFrom(type);
        }
        return type.getModule().isNamed()
                || JDK_EQUALITY_TYPES.stream().anyMatch(value -> value.isAssignableFrom(type));
    }

    private static boolean isEqual(Object receiver, Object other) {
        if (receiver instanceof Map<?, ?> map && other instanceof Map) {
            return other.equals(new HashMap<>(map));
        } else if (receiver instanceof Iterable<?> elements && other instanceof Collection<?> expected) {
            List<Object> copy = new ArrayList<>();
            Iterator<?> each = elements.iterator();
            while (copy.size() <= expected.size() && each.hasNext()) {
                copy.add(each.next());
            }
            return expected instanceof Set
                    ? copy.size() == expected.size() && expected.equals(new HashSet<>(copy))
                    : new ArrayList<>(expected).equals(copy);
        }
        return other.equals(receiver);
    }

    @Override
    public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
        visited = Type.getObjectType(name);
        super.visit(version, access, name, signature, parent, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
        MethodVisitor next = super.visitMethod(access, name, type, signature, thrown);
        if (!(name + type).equals("equals(Ljava/lang/Object;)Z")) {
            return next;
        }
        return new AdviceAdapter(api, next, access, name, type) {
            private int unequal;

            @Override
            protected void onMethodEnter() {
                unequal = newLocal(Type.getType(Object.class));
                loadThis();
                loadArg(0);
                push(visited);
                invokeStatic(GUARD, Method.getMethod("Object unequal(Object, Object, Class)"));
                storeLocal(unequal);
            }

            @Override
            protected void onMethodExit(int opcode) {
                if (opcode == IRETURN) {
                    loadLocal(unequal);
                    invokeStatic(GUARD, Method.getMethod("boolean confirm(boolean, Object)"));
                }
            }
        };
    }
}
