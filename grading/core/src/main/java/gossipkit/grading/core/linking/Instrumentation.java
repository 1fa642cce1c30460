package gossipkit.grading.core.linking;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.remote.host.CountedClass;
import gossipkit.grading.remote.host.NoRoomError;
import gossipkit.grading.remote.testrunner.CallMeter;
import gossipkit.grading.remote.testrunner.CheckRunner;
import gossipkit.grading.remote.testrunner.EqualsGuard;
import gossipkit.tests.Check;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/** Rewrites the bytecode of JUnit tests, and of a submission in the same JVM, to limit steps instead of seconds. */
public final class Instrumentation {
    private static final String METER = Type.getInternalName(CallMeter.class);

    private Instrumentation() {}

    /** Gives a test class a simulated clock and seeded random numbers, and removes its timeouts. */
    public static byte[] untimed(byte[] classFile) {
        return ClassFiles.edited(JdkSimulation.CLOCK.in(classFile), type -> {
            type.fields.stream()
                    .filter(field -> field.desc.equals("Lorg/junit/rules/Timeout;"))
                    .forEach(field -> field.visibleAnnotations = null);
            type.methods.forEach(Instrumentation::removeJunit4Timeout);
            forEachInstruction(type, (method, instruction) -> {
                if (instruction instanceof MethodInsnNode call
                        && call.owner.equals("org/junit/jupiter/api/Assertions")
                        && call.name.startsWith("assertTimeout")) {
                    method.instructions.insert(call, withoutTimeout(call.name, call.desc));
                    method.instructions.remove(call);
                }
            });
        });
    }

    /** In place of {@code assertTimeout(limit, work, message)}: lets the kit apply the limit. */
    private static InsnList withoutTimeout(String name, String descriptor) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        Type result = Type.getReturnType(descriptor);
        MethodNode code = new MethodNode();
        // Drops the message argument.
        if (parameters.length > 2) {
            code.visitInsn(Opcodes.POP);
        }
        code.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                METER,
                name,
                Type.getMethodDescriptor(result, parameters[0], parameters[1]),
                false);
        return code.instructions;
    }

    private static void removeJunit4Timeout(MethodNode method) {
        Stream.ofNullable(method.visibleAnnotations)
                .flatMap(List::stream)
                .filter(one ->
                        one.desc.equals("Lorg/junit/Test;") && one.values != null && one.values.contains("timeout"))
                .forEach(one -> one.values.set(one.values.indexOf("timeout") + 1, 0L));
    }

    /** Removes {@code @Disabled} and {@code @Ignore} from a test class. */
    public static byte[] enabled(byte[] classFile) {
        return ClassFiles.edited(
                classFile,
                type -> Stream.concat(
                                Stream.ofNullable(type.visibleAnnotations),
                                type.methods.stream().flatMap(method -> Stream.ofNullable(method.visibleAnnotations)))
                        .forEach(marks -> marks.removeIf(mark -> mark.desc.matches(".*/(Disabled|Ignore);"))));
    }

    /** Makes a test class report its calls to the {@link CallMeter}, and take its seeds from {@link CheckRunner}. */
    public static byte[] metered(byte[] classFile) {
        try {
            return CountedClass.sparingLargeMethods(hasRoom -> metered(classFile, hasRoom));
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw new GraderFault(new NoRoomError(e).getMessage(), e);
        }
    }

    private static byte[] metered(byte[] classFile, Predicate<MethodNode> hasRoom) {
        return ClassFiles.edited(
                classFile,
                type -> type.methods.forEach(method -> {
                    // Removes @Check, which would give a property another seed, but only in the grader's process.
                    Optional.ofNullable(method.visibleAnnotations)
                            .ifPresent(all -> all.removeIf(one -> one.desc.equals(Type.getDescriptor(Check.class))));
                    reportCalls(method.instructions, type.sourceFile, hasRoom.test(method));
                    if (!hasRoom.test(method)) {
                        method.instructions.insert(new MethodInsnNode(Opcodes.INVOKESTATIC, METER, "liftSteps", "()V"));
                    } else if (isTest(method)) {
                        reportEntryAndExit(method);
                    }
                }));
    }

    /** Matches by suffix, since courses have their own test annotations, such as {@code PublicTest}. */
    public static boolean isTest(MethodNode method) {
        return method.instructions.size() > 0
                && method.visibleAnnotations != null
                && method.visibleAnnotations.stream()
                        .anyMatch(one -> one.desc.matches(".*(Test|TestTemplate|Theory|Timeout|Property|Example);"))
                && method.visibleAnnotations.stream().noneMatch(one -> one.desc.matches(".*/(Before|After)\\w*;"));
    }

    private static void reportEntryAndExit(MethodNode method) {
        InsnList code = method.instructions;
        rethrowAtEnd(method);
        Stream.of(code.toArray())
                .filter(exit -> exit == code.getLast()
                        || exit.getOpcode() >= Opcodes.IRETURN && exit.getOpcode() <= Opcodes.RETURN)
                .forEach(exit ->
                        code.insertBefore(exit, new MethodInsnNode(Opcodes.INVOKESTATIC, METER, "leaveMethod", "()V")));
        code.insert(new MethodInsnNode(Opcodes.INVOKESTATIC, METER, "beginMethod", "()V"));
    }

    /** Makes each exception leave by the method's last instruction. A test of JUnit 4 may throw one, and pass. */
    private static void rethrowAtEnd(MethodNode method) {
        LabelNode start = new LabelNode();
        LabelNode handler = new LabelNode();
        method.instructions.insert(start);
        method.instructions.add(handler);
        method.visitFrame(Opcodes.F_FULL, 0, new Object[0], 1, new Object[] {Type.getInternalName(Throwable.class)});
        method.visitInsn(Opcodes.ATHROW);
        method.tryCatchBlocks.add(new TryCatchBlockNode(start, handler, handler, null));
    }

    private static void reportCalls(InsnList code, String file, boolean hasRoom) {
        int line = 0;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
            } else if (instruction instanceof MethodInsnNode call && !call.name.equals("valueOf")) {
                if (hasRoom) {
                    code.insertBefore(call, new LdcInsnNode(file + ":" + line));
                    code.insertBefore(
                            call,
                            new MethodInsnNode(Opcodes.INVOKESTATIC, METER, "beforeCall", "(Ljava/lang/String;)V"));
                }
                if (call.owner.equals("gossipkit/tests/Subject") && call.name.startsWith("seed")) {
                    call.owner = Type.getInternalName(CheckRunner.class);
                }
            }
        }
    }

    /** Makes a submission's class count its steps, and report what it throws. */
    public static byte[] counted(byte[] classFile) {
        return CountedClass.sparingLargeMethods(hasRoom -> counted(classFile, hasRoom));
    }

    private static byte[] counted(byte[] classFile, Predicate<MethodNode> hasRoom) {
        ClassNode type = new ClassNode();
        new ClassReader(classFile).accept(new EqualsGuard(type), ClassReader.EXPAND_FRAMES);
        forEachInstruction(type, (method, instruction) -> {
            // A test engine calls toString for its own messages, and tolerates an exception there.
            if (instruction.getOpcode() == Opcodes.ATHROW && !method.name.equals("toString") && hasRoom.test(method)) {
                method.instructions.insertBefore(instruction, new InsnNode(Opcodes.DUP));
                method.instructions.insertBefore(
                        instruction,
                        new MethodInsnNode(Opcodes.INVOKESTATIC, METER, "beforeThrow", "(Ljava/lang/Throwable;)V"));
            }
        });
        return CountedClass.keepingMembers(type, hasRoom);
    }

    private static void forEachInstruction(ClassNode type, BiConsumer<MethodNode, AbstractInsnNode> action) {
        for (MethodNode method : type.methods) {
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                action.accept(method, instruction);
            }
        }
    }
}
