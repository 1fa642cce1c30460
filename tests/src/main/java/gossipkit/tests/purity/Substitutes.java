package gossipkit.tests.purity;

import gossipkit.tests.purity.jdk.ConcurrentTreeMap;
import gossipkit.tests.purity.jdk.ConcurrentTreeSet;
import gossipkit.tests.purity.jdk.FixedJvm;
import gossipkit.tests.purity.jdk.RepeatableCalls;
import gossipkit.tests.purity.jdk.SequentialArrays;
import gossipkit.tests.purity.jdk.SequentialStreams;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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
 * Part of the gate: replaces forbidden code with allowed code that gives the same result, such as a parallel stream
 * with a sequential one. The originals stay forbidden, so {@link TrapInserter} makes anything that is missed here throw.
 */
final class Substitutes {

    private static final String FINALIZE = "finalize";

    /** Finalizers get this name, so that the garbage collector never calls them. No source can declare it. */
    private static final String NOT_FINALIZE = "finalize-";

    /** Parallel JDK methods, each with the name of the sequential method that has the same parameters. */
    private static final Map<String, String> SEQUENTIAL_NAMES = Map.of(
            "java/util/Collection.parallelStream",
            "stream",
            "java/util/stream/BaseStream.parallel",
            "sequential",
            "java/util/Arrays.parallelSort",
            "sort",
            "java/util/Arrays.parallelSetAll",
            "setAll",
            "java/math/BigInteger.parallelMultiply",
            "multiply");

    /** For each JDK class, the class with its static substitutes. A receiver becomes the first parameter. */
    private static final Map<String, Class<?>> SUBSTITUTE_HOLDERS = Map.ofEntries(
            Map.entry("java/util/stream/StreamSupport", SequentialStreams.class),
            Map.entry("java/util/stream/Stream", SequentialStreams.class),
            Map.entry("java/util/stream/IntStream", SequentialStreams.class),
            Map.entry("java/util/stream/LongStream", SequentialStreams.class),
            Map.entry("java/util/stream/DoubleStream", SequentialStreams.class),
            Map.entry("java/util/Arrays", SequentialArrays.class),
            Map.entry("java/lang/System", FixedJvm.class),
            Map.entry("java/lang/Runtime", FixedJvm.class),
            Map.entry("java/lang/String", RepeatableCalls.class),
            Map.entry("java/math/BigInteger", RepeatableCalls.class),
            Map.entry("java/util/random/RandomGeneratorFactory", RepeatableCalls.class),
            Map.entry("java/time/format/DateTimeFormatterBuilder", RepeatableCalls.class));

    private static final Map<String, String> SUBSTITUTE_TYPES = Map.of(
            "java/util/concurrent/ConcurrentSkipListMap", Type.getInternalName(ConcurrentTreeMap.class),
            "java/util/concurrent/ConcurrentSkipListSet", Type.getInternalName(ConcurrentTreeSet.class));

    private final OwnClasses own = new OwnClasses(); // The submission's classes.

    private Substitutes() {}

    /** Rewrites class files by binary name. Throws a {@code RuntimeException} if one cannot be read or written. */
    static SortedMap<String, byte[]> usedIn(SortedMap<String, byte[]> classes) {
        Substitutes substitutes = new Substitutes();
        classes.values().forEach(substitutes.own::add);
        SortedMap<String, byte[]> rewritten = new TreeMap<>();
        classes.forEach((name, bytes) -> rewritten.put(name, substitutes.rewrite(bytes)));
        return rewritten;
    }

    private byte[] rewrite(byte[] classFile) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(type, 0);
        RandomAdapter.fixSeed(type);
        List.copyOf(type.methods).forEach(method -> rewrite(method, type));
        ClassWriter writer = new ClassWriter(0);
        type.accept(new ClassRemapper(writer, new SimpleRemapper(Opcodes.ASM9, SUBSTITUTE_TYPES)));
        return writer.toByteArray();
    }

    private void rewrite(MethodNode method, ClassNode type) {
        if (isFinalizer(method.name, method.desc)) {
            method.name = NOT_FINALIZE;
        }
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof MethodInsnNode call) {
                rewrite(call, method);
            } else if (instruction instanceof InvokeDynamicInsnNode lambda
                    && lambda.bsm.getOwner().equals("java/lang/invoke/LambdaMetafactory")) {
                rewrite(lambda, type);
            }
        }
    }

    private void rewrite(MethodInsnNode call, MethodNode method) {
        int tag = switch (call.getOpcode()) {
            case Opcodes.INVOKESTATIC -> Opcodes.H_INVOKESTATIC;
            case Opcodes.INVOKESPECIAL -> Opcodes.H_INVOKESPECIAL;
            default -> Opcodes.H_INVOKEVIRTUAL;
        };
        Handle target = substitute(new Handle(tag, call.owner, call.name, call.desc, call.itf));
        if (BulkOperationRewriter.isBulkOperation(target, own)) {
            method.instructions.set(call, BulkOperationRewriter.replacementCall(target));
            return;
        }
        if (target.getTag() != tag) { // The kind of call changes only for a static substitute.
            call.setOpcode(Opcodes.INVOKESTATIC);
        }
        call.owner = target.getOwner();
        call.name = target.getName();
        call.desc = target.getDesc();
        call.itf = target.isInterface();
    }

    /** Rewrites a lambda. Its bootstrap arguments begin with the implemented method's type and the code to call. */
    private void rewrite(InvokeDynamicInsnNode lambda, ClassNode type) {
        if (isFinalizer(lambda.name, lambda.bsmArgs[0].toString())) {
            lambda.name = NOT_FINALIZE;
        }
        Handle original = (Handle) lambda.bsmArgs[1];
        Handle target = BulkOperationRewriter.isBulkOperation(original, own)
                ? BulkOperationRewriter.addBridge(type, original)
                : substitute(original);
        lambda.bsmArgs[1] = target;
        Type[] captured = Type.getArgumentTypes(lambda.desc);
        if (target.getTag() != original.getTag() && captured.length > 0) {
            // A receiver may be of a subclass, but an argument must have exactly the type of its parameter.
            captured[0] = Type.getArgumentTypes(target.getDesc())[0];
            lambda.desc = Type.getMethodDescriptor(Type.getReturnType(lambda.desc), captured);
        }
    }

    private Handle substitute(Handle target) {
        if (isFinalizer(target.getName(), target.getDesc())) {
            return own.declare(target.getOwner(), FINALIZE, target.getDesc()) ? renamed(target, NOT_FINALIZE) : target;
        }
        return own.outsideOwners(target.getOwner(), target.getName(), target.getDesc()).stream()
                .flatMap(owner -> Optional.ofNullable(SEQUENTIAL_NAMES.get(owner + "." + target.getName()))
                        .map(name -> renamed(target, name))
                        .or(() -> staticMethod(owner, target))
                        .stream())
                .findFirst()
                .orElse(target);
    }

    /** Finds a static substitute. A {@code super} call gets none, since the substitute would call the override. */
    private static Optional<Handle> staticMethod(String owner, Handle target) {
        if (!SUBSTITUTE_HOLDERS.containsKey(owner) || target.getTag() == Opcodes.H_INVOKESPECIAL) {
            return Optional.empty();
        }
        String descriptor = target.getTag() == Opcodes.H_INVOKESTATIC
                ? target.getDesc()
                : "(L" + owner + ";" + target.getDesc().substring(1);
        return Arrays.stream(SUBSTITUTE_HOLDERS.get(owner).getMethods())
                .filter(method -> method.getName().equals(target.getName()))
                .filter(method -> Type.getMethodDescriptor(method).equals(descriptor))
                .findFirst()
                .map(method -> new Handle(
                        Opcodes.H_INVOKESTATIC,
                        Type.getInternalName(method.getDeclaringClass()),
                        method.getName(),
                        descriptor,
                        false));
    }

    private static Handle renamed(Handle target, String name) {
        return new Handle(target.getTag(), target.getOwner(), name, target.getDesc(), target.isInterface());
    }

    private static boolean isFinalizer(String name, String descriptor) {
        return name.equals(FINALIZE) && descriptor.equals("()V");
    }
}
