package gossipkit.grading.remote.host;

import gossipkit.grading.remote.host.jdk.OrderedHashMap;
import gossipkit.grading.remote.host.jdk.OrderedHashSet;
import gossipkit.grading.remote.host.jdk.OrderedIdentityMap;
import gossipkit.grading.remote.host.jdk.PrintingHandler;
import gossipkit.grading.remote.host.jdk.PrintingLogger;
import gossipkit.grading.remote.host.jdk.RepeatableHashes;
import gossipkit.grading.remote.host.jdk.RepeatableOrder;
import gossipkit.grading.remote.host.jdk.SystemCalls;
import gossipkit.grading.remote.host.jdk.ThreadCalls;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.SimpleRemapper;

/** Rewrites bytecode to call the repeatable JDK replacements in {@link gossipkit.grading.remote.host.jdk}. */
public final class StandIns {

    static final String HASHES = Type.getInternalName(RepeatableHashes.class);
    static final String SYSTEM = Type.getInternalName(SystemCalls.class);

    private static final String ORDERS = Type.getInternalName(RepeatableOrder.class);
    private static final String THREADS = Type.getInternalName(ThreadCalls.class);
    private static final String OBJECT_TO_INT = "(Ljava/lang/Object;)I";
    private static final String OBJECTS_TO_INT = "([Ljava/lang/Object;)I";

    /** Types that are replaced wherever they are named. */
    private static final Map<String, String> RENAMED = Map.of(
            "java/util/logging/Logger", Type.getInternalName(PrintingLogger.class),
            "java/util/logging/Handler", Type.getInternalName(PrintingHandler.class),
            "java/util/logging/ConsoleHandler", Type.getInternalName(PrintingHandler.class),
            "java/util/logging/Formatter", Type.getInternalName(PrintingHandler.Format.class),
            "java/util/logging/SimpleFormatter", Type.getInternalName(PrintingHandler.Format.class));

    /** Types that are replaced with a subclass where they are instantiated or extended. */
    private static final Map<String, String> SUBCLASSES = Map.of(
            "java/util/HashMap", Type.getInternalName(OrderedHashMap.class),
            "java/util/HashSet", Type.getInternalName(OrderedHashSet.class),
            "java/util/IdentityHashMap", Type.getInternalName(OrderedIdentityMap.class));

    /** Factory methods, listed without their owners because a call can name any subclass. */
    private static final Set<String> PRESIZING_FACTORIES =
            Set.of("newHashMap(I)Ljava/util/HashMap;", "newHashSet(I)Ljava/util/HashSet;");

    /** Methods of {@code Thread}, each with its replacement in {@link ThreadCalls}. */
    private static final Map<String, String> THREAD_CALLS = Map.of(
            "currentThread", "currentThread",
            "interrupted", "interrupted",
            "isAlive", "isAlive",
            "threadId", "threadId",
            "getId", "threadId");

    private StandIns() {}

    /** With {@code addsHashCode}, a class that would inherit Object's {@code hashCode()} gets a repeatable one. */
    static ClassVisitor usedIn(ClassVisitor next, boolean addsHashCode) {
        return new ClassWithStandIns(new ClassRemapper(next, new SimpleRemapper(Opcodes.ASM9, RENAMED)), addsHashCode);
    }

    public static byte[] usedIn(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(usedIn(writer, true), 0);
        return writer.toByteArray();
    }

    /** Rewrites a test class so that it sees the submission's hash codes and thread id, and a fixed order in its tables. */
    public static byte[] identitiesIn(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        CallRewriter hashes = new CallRewriter(writer, "hash-") {
            @Override
            protected Optional<Consumer<MethodVisitor>> replacement(
                    int opcode, String owner, String name, String type, boolean ofInterface) {
                return of(opcode, owner, name, type, ofInterface)
                        .filter(call -> name.matches("<init>|hash|hashCode|identityHashCode|threadId|getId"));
            }
        };
        new ClassReader(classFile).accept(hashes, 0);
        return writer.toByteArray();
    }

    /** The class to instantiate or extend in place of {@code type}. */
    static String subclassOf(String type) {
        return SUBCLASSES.getOrDefault(type, type);
    }

    /** Code to replace a call, using up to {@link BlockingCallGuard#STACK} more stack slots; empty if it stays. */
    static Optional<Consumer<MethodVisitor>> of(
            int opcode, String owner, String name, String type, boolean ofInterface) {
        Consumer<MethodVisitor> original = code -> code.visitMethodInsn(opcode, owner, name, type, ofInterface);
        if (name.equals("<init>") && SUBCLASSES.containsKey(owner)) {
            return Optional.of(code -> code.visitMethodInsn(opcode, subclassOf(owner), name, type, false));
        }
        if (owner.equals("java/lang/Thread") && THREAD_CALLS.containsKey(name)) {
            String receiver = opcode == Opcodes.INVOKESTATIC ? "" : "Ljava/lang/Thread;";
            return Optional.of(call(THREADS, THREAD_CALLS.get(name), "(" + receiver + type.substring(1)));
        }
        if (opcode != Opcodes.INVOKESTATIC) {
            return (name + type).equals("hashCode()I")
                    ? ofHashCode(opcode, owner)
                    : BlockingCallGuard.check(opcode, owner, name, type).map(check -> check.andThen(original));
        }
        if (PRESIZING_FACTORIES.contains(name + type)) {
            Consumer<MethodVisitor> keepSize = code -> code.visitInsn(Opcodes.DUP);
            Type table = Type.getReturnType(type);
            String sized = Type.getMethodDescriptor(table, Type.INT_TYPE, table);
            return Optional.of(keepSize.andThen(original).andThen(call(ORDERS, "sized", sized)));
        }
        return Optional.ofNullable(
                switch (owner + "." + name) {
                    case "java/util/Objects.hashCode" -> call(HASHES, "ofNullable", OBJECT_TO_INT);
                    case "java/util/Objects.hash", "java/util/Arrays.hashCode" ->
                        type.equals(OBJECTS_TO_INT) ? call(HASHES, "ofAll", type) : null;
                    case "java/lang/System.identityHashCode" -> call(HASHES, "identity", type);
                    case "java/util/Objects.toIdentityString" -> call(HASHES, name, type);
                    case "java/lang/System.getProperty",
                            "java/lang/Boolean.getBoolean",
                            "java/lang/Integer.getInteger",
                            "java/lang/Long.getLong" -> call(SYSTEM, name, type);
                    case "java/lang/System.getenv", "java/lang/System.getLogger" ->
                        type.startsWith("(Ljava/lang/String;)") ? call(SYSTEM, name, type) : null;
                    case "java/util/Set.of",
                            "java/util/Set.copyOf",
                            "java/util/Map.of",
                            "java/util/Map.ofEntries",
                            "java/util/Map.copyOf",
                            "java/util/stream/Collectors.toSet",
                            "java/util/stream/Collectors.toMap",
                            "java/util/stream/Collectors.groupingBy",
                            "java/util/stream/Collectors.toUnmodifiableSet",
                            "java/util/stream/Collectors.toUnmodifiableMap" -> original.andThen(wrapResult(type));
                    default -> null;
                });
    }

    private static Optional<Consumer<MethodVisitor>> ofHashCode(int opcode, String owner) {
        if (opcode != Opcodes.INVOKESPECIAL) {
            return Optional.of(call(HASHES, "of", OBJECT_TO_INT));
        }
        return Optional.of(call(HASHES, "identity", OBJECT_TO_INT)).filter(call -> owner.equals("java/lang/Object"));
    }

    private static Consumer<MethodVisitor> wrapResult(String type) {
        Type result = Type.getReturnType(type);
        return call(ORDERS, "of", Type.getMethodDescriptor(result, result));
    }

    private static Consumer<MethodVisitor> call(String owner, String name, String type) {
        return code -> code.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, type, false);
    }
}
