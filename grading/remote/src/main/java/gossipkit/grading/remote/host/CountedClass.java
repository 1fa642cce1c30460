package gossipkit.grading.remote.host;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Puts a call of {@link Steps#count} before each jump back, and at the beginning of each method. A method that would
 * then exceed the JVM's 64 KB stays as it is, so only the limits of time stop its loops.
 */
public final class CountedClass {

    private CountedClass() {}

    /**
     * The same class, which counts and uses the {@link StandIns}.
     *
     * @param unshared the fields that each member is to have for itself
     * @throws NoRoomError if it is too large for that
     * @throws ClassFormatError if it is no class file
     */
    static byte[] of(byte[] classFile, StateFields unshared) {
        try {
            return sparingLargeMethods(hasRoom -> {
                ClassNode original = new ClassNode();
                new ClassReader(classFile).accept(original, 0);
                ClassNode changed = new ClassNode();
                original.accept(new UnsharedClass(original, unshared, StandIns.usedIn(changed, true)));
                return counted(changed, hasRoom, new ClassWriter(0), CountedClass::callOfSteps);
            });
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw new NoRoomError(e);
        } catch (RuntimeException e) {
            throw new ClassFormatError("this is no class file that the kit can read: " + e);
        }
    }

    /** Repeats a rewriting until it fits. The rewriting is told which methods have room for more code. */
    public static byte[] sparingLargeMethods(Function<Predicate<MethodNode>, byte[]> rewriting) {
        Set<String> full = new HashSet<>();
        while (true) {
            try {
                return rewriting.apply(method -> !full.contains(method.name + method.desc));
            } catch (MethodTooLargeException e) {
                if (!full.add(e.getMethodName() + e.getDescriptor())) {
                    throw e;
                }
            }
        }
    }

    /** Rewrites a class that tests may inspect by reflection: it gets neither a field nor a {@code hashCode()}. */
    public static byte[] keepingMembers(ClassNode original, Predicate<MethodNode> hasRoom) {
        ClassNode changed = new ClassNode();
        original.accept(StandIns.usedIn(changed, false));
        return counted(
                changed,
                hasRoom,
                new ClassWriter(ClassWriter.COMPUTE_MAXS),
                () -> PausableSteps.instruction(changed.version));
    }

    private static byte[] counted(
            ClassNode type, Predicate<MethodNode> hasRoom, ClassWriter writer, Supplier<AbstractInsnNode> counter) {
        for (int number = 0; number < type.methods.size(); number++) {
            MethodNode method = type.methods.get(number);
            if (method.instructions.size() > 0 && hasRoom.test(method)) {
                addCounting(method.instructions, StepSite.ofMethod(type.name, method.name, number), counter);
                showArgumentsFromStart(method);
                method.maxStack++;
            }
        }
        type.accept(writer);
        return writer.toByteArray();
    }

    /** A step into a method stops before the inserted code, where a debugger would see no variables. */
    private static void showArgumentsFromStart(MethodNode method) {
        AbstractInsnNode body = method.instructions.getFirst();
        while (body != null && !(body instanceof LabelNode)) {
            body = body.getNext();
        }
        LabelNode start = new LabelNode();
        method.instructions.insert(start);
        for (LocalVariableNode variable : method.localVariables) {
            if (variable.start == body) {
                variable.start = start;
            }
        }
    }

    private static void addCounting(InsnList code, int entry, Supplier<AbstractInsnNode> counter) {
        // The labels so far, each with its site: a jump to one of them goes back.
        Map<LabelNode, Integer> sites = new HashMap<>();
        int line = 0;
        countBefore(code.getFirst(), code, entry, counter);
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof LabelNode label) {
                sites.put(label, StepSite.ofLoop(entry, sites.size(), line));
            } else if (instruction instanceof LineNumberNode number) {
                line = number.line;
                sites.put(number.start, StepSite.ofLoop(entry, sites.size() - 1, line));
            }
            for (LabelNode target : targetsOf(instruction)) {
                if (sites.containsKey(target)) {
                    countBefore(instruction, code, sites.get(target), counter);
                    break;
                }
            }
        }
    }

    private static List<LabelNode> targetsOf(AbstractInsnNode instruction) {
        if (instruction instanceof TableSwitchInsnNode table) {
            return Stream.concat(Stream.of(table.dflt), table.labels.stream()).toList();
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            return Stream.concat(Stream.of(lookup.dflt), lookup.labels.stream()).toList();
        }
        return instruction instanceof JumpInsnNode jump ? List.of(jump.label) : List.of();
    }

    private static void countBefore(
            AbstractInsnNode instruction, InsnList code, int site, Supplier<AbstractInsnNode> counter) {
        code.insertBefore(instruction, new LdcInsnNode(site));
        code.insertBefore(instruction, counter.get());
    }

    private static AbstractInsnNode callOfSteps() {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(Steps.class), "count", "(I)V");
    }
}
