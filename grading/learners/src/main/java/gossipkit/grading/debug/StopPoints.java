package gossipkit.grading.debug;

import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.host.DebugStop;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/**
 * Puts a {@link DebugStop} at the start of each method that a test can call. The exception is thrown there, and not in
 * the grader, so that the debugger opens the learner's source with the arguments in view.
 */
final class StopPoints {

    private static final String STOP = Type.getInternalName(DebugStop.class);

    private StopPoints() {}

    static CompiledSubject in(CompiledSubject subject) {
        return subject.rewritten(StopPoints::addTo).with(subject.bonus().map(StopPoints::in));
    }

    private static void addTo(ClassNode type) {
        type.methods.stream().filter(StopPoints::isCallableByTests).forEach(StopPoints::insert);
    }

    private static boolean isCallableByTests(MethodNode method) {
        boolean callable = (method.access & (Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC)) == 0;
        return callable && !method.name.equals("<clinit>") && method.instructions.size() > 0;
    }

    /** Inserts {@code if (isDue()) try { throw new DebugStop(); } catch (DebugStop e) {}}. */
    private static void insert(MethodNode method) {
        LabelNode thrown = new LabelNode();
        LabelNode caught = new LabelNode();
        LabelNode body = new LabelNode();
        InsnList stop = new InsnList();
        stop.add(new MethodInsnNode(Opcodes.INVOKESTATIC, STOP, "isDue", "()Z"));
        stop.add(new JumpInsnNode(Opcodes.IFEQ, body));
        stop.add(thrown);
        stop.add(new TypeInsnNode(Opcodes.NEW, STOP));
        stop.add(new InsnNode(Opcodes.DUP));
        stop.add(new MethodInsnNode(Opcodes.INVOKESPECIAL, STOP, "<init>", "()V"));
        stop.add(new InsnNode(Opcodes.ATHROW));
        stop.add(caught);
        stop.add(new FrameNode(Opcodes.F_SAME1, 0, null, 1, new Object[] {STOP}));
        stop.add(new InsnNode(Opcodes.POP));
        stop.add(body);
        stop.add(new FrameNode(Opcodes.F_SAME, 0, null, 0, null));
        insertBeforeFirstLine(method, stop);
        method.tryCatchBlocks.add(0, new TryCatchBlockNode(thrown, caught, caught, STOP));
    }

    /**
     * The first label stays with the first instruction, because jumps and frames refer to it. The new code gets a label
     * of its own, with the same line and the same variables.
     */
    private static void insertBeforeFirstLine(MethodNode method, InsnList code) {
        LabelNode start = new LabelNode();
        AbstractInsnNode first = method.instructions.getFirst();
        if (first.getNext() instanceof LineNumberNode line) {
            code.insert(new LineNumberNode(line.line, start));
        }
        if (method.localVariables != null) {
            method.localVariables.stream()
                    .filter(variable -> variable.start == first)
                    .forEach(variable -> variable.start = start);
        }
        code.insert(start);
        // Two frames cannot share an offset.
        code.add(new InsnNode(Opcodes.NOP));
        method.instructions.insert(code);
    }
}
