package gossipkit.grading.core.suspects;

import gossipkit.grading.remote.host.Coverage;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Inserts coverage probes into a method, to find suspicious lines. They record that a line runs, how a comparison comes
 * out, and what a call returns. So even a line that every run executes can stand out by its values.
 *
 * <p>Probes add no jump and no variable: the method keeps its stack map frames and its number of steps.
 */
final class MethodProbes {

    private static final String COVERAGE = Type.getInternalName(Coverage.class);
    private static final String TWO_INTS = "(III)V";
    private static final String TWO_OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;I)V";

    private final InsnList code;
    private final IntBinaryOperator probeAllocator;
    private int line;

    /** @param probeAllocator takes a line and a count, and returns the number of the first new probe */
    MethodProbes(InsnList code, IntBinaryOperator probeAllocator) {
        this.code = code;
        this.probeAllocator = probeAllocator;
    }

    void insert() {
        boolean beginsLine = false;
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
                beginsLine = true;
            } else if (instruction.getOpcode() >= 0 && line > 0) {
                if (beginsLine) {
                    probeLine(instruction);
                    beginsLine = false;
                }
                comparisonProbe(instruction.getOpcode()).ifPresent(probe -> code.insertBefore(instruction, probe));
                if (instruction instanceof MethodInsnNode call) {
                    resultProbe(Type.getReturnType(call.desc)).ifPresent(probe -> code.insert(call, probe));
                }
            }
        }
    }

    private void probeLine(AbstractInsnNode first) {
        InsnList probe = coverageCall("reach", "(I)V", 1);
        // A frame names an object under construction by the label before its NEW: nothing may come between them.
        if (first.getOpcode() == Opcodes.NEW) {
            code.insert(first, probe);
        } else {
            code.insertBefore(first, probe);
        }
    }

    private Optional<InsnList> comparisonProbe(int opcode) {
        if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE) {
            return observe(TWO_INTS, Opcodes.DUP, Opcodes.ICONST_0);
        }
        if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE) {
            return observe(TWO_INTS, Opcodes.DUP2);
        }
        return switch (opcode) {
            case Opcodes.IF_ACMPEQ, Opcodes.IF_ACMPNE -> observe(TWO_OBJECTS, Opcodes.DUP2);
            case Opcodes.IFNULL, Opcodes.IFNONNULL -> observe(TWO_OBJECTS, Opcodes.DUP, Opcodes.ACONST_NULL);
            default -> Optional.empty();
        };
    }

    private Optional<InsnList> resultProbe(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN, Type.BYTE, Type.SHORT, Type.INT -> observe(TWO_INTS, Opcodes.DUP, Opcodes.ICONST_0);
            case Type.LONG -> observe("(JI)V", Opcodes.DUP2);
            case Type.OBJECT -> observe("(Ljava/lang/Object;I)V", Opcodes.DUP);
            default -> Optional.empty();
        };
    }

    /** A probe that reports values. The opcodes in {@code operands} push copies of them, or constants to compare. */
    private Optional<InsnList> observe(String descriptor, int... operands) {
        InsnList probe = new InsnList();
        for (int opcode : operands) {
            probe.add(new InsnNode(opcode));
        }
        probe.add(coverageCall("observe", descriptor, Coverage.OUTCOMES));
        return Optional.of(probe);
    }

    private InsnList coverageCall(String method, String descriptor, int probeCount) {
        InsnList call = new InsnList();
        call.add(new IntInsnNode(Opcodes.SIPUSH, probeAllocator.applyAsInt(line, probeCount)));
        call.add(new MethodInsnNode(Opcodes.INVOKESTATIC, COVERAGE, method, descriptor));
        return call;
    }
}
