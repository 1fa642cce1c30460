package gossipkit.grading.remote.host;

import org.objectweb.asm.Opcodes;

/**
 * Lets {@code kit viva} find out which condition of a submission decides something, by turning one round. Only classes
 * that it has prepared ask here; their conditions have numbers from 1.
 */
public final class Branches {

    /** All conditions come out as they are written. */
    public static final int AS_WRITTEN = 0;

    private static int turned = AS_WRITTEN;

    private Branches() {}

    /** From now on the condition with that number comes out the other way. Its negative makes the condition throw. */
    public static void turn(int condition) {
        turned = condition;
    }

    static boolean isAnyTurned() {
        return turned != AS_WRITTEN;
    }

    /**
     * Whether a jump is taken.
     *
     * @param opcode from {@code IF_ICMPEQ} to {@code IF_ICMPLE}
     */
    public static boolean taken(int left, int right, int opcode, int condition) {
        if (turned == -condition) {
            throw new AssertionError("the condition was reached");
        }
        boolean holds = switch (opcode) {
            case Opcodes.IF_ICMPEQ -> left == right;
            case Opcodes.IF_ICMPNE -> left != right;
            case Opcodes.IF_ICMPLT -> left < right;
            case Opcodes.IF_ICMPGE -> left >= right;
            case Opcodes.IF_ICMPGT -> left > right;
            default -> left <= right;
        };
        return holds != (turned == condition);
    }

    /** The same for {@code IF_ACMPEQ} and {@code IF_ACMPNE}. */
    public static boolean taken(Object left, Object right, int opcode, int condition) {
        return taken(
                left == right ? 0 : 1,
                0,
                opcode == Opcodes.IF_ACMPEQ ? Opcodes.IF_ICMPEQ : Opcodes.IF_ICMPNE,
                condition);
    }
}
