package gossipkit.grading.mutation;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.bytecode.analysis.MethodTree;

/**
 * A method that has logic, but no mutant from PIT. The report lists it, since the score says nothing about it.
 * {@code method} is a text such as {@code Class.method}, and {@code line} is that of its first statement.
 */
public record UnmutatedMethod(String method, int line, String reason) {

    public static final String HEADING = "PIT's score leaves out these methods of the reference, which have no mutant:";

    static UnmutatedMethod of(ClassTree type, MethodTree method, String reason) {
        int line = method.instructions().stream()
                .filter(LineNumberNode.class::isInstance)
                .mapToInt(node -> ((LineNumberNode) node).line)
                .findFirst()
                .orElse(0);
        String owner = type.name().getNameWithoutPackage().asJavaName();
        String name = switch (method.rawNode().name) {
            case "<clinit>" -> "the static initialiser of " + owner;
            case "<init>" -> "a constructor of " + owner;
            default -> method.isGeneratedLambdaMethod() ? "a lambda in " + owner : owner + "." + method.rawNode().name;
        };
        return new UnmutatedMethod(name, line, reason);
    }

    /**
     * Whether the method's source has a calculation, a branch or a call. Calls in constructors and static initialisers
     * do not count, since they usually just fill fields.
     */
    static boolean hasLogic(ClassTree type, MethodTree method) {
        if (isGenerated(type, method)) {
            return false;
        }
        boolean isInitialiser = method.rawNode().name.startsWith("<");
        return method.instructions().stream()
                .anyMatch(node -> calculatesOrDecides(node)
                        || !isInitialiser && node instanceof MethodInsnNode call && !call.name.equals("<init>"));
    }

    private static boolean isGenerated(ClassTree type, MethodTree method) {
        String signature = method.rawNode().name + method.rawNode().desc;
        boolean isImplicitEnumMethod = (type.rawNode().access & Opcodes.ACC_ENUM) != 0
                && (signature.startsWith("values()") || signature.startsWith("valueOf(Ljava/lang/String;)"));
        return isImplicitEnumMethod || type.isSynthetic() || method.isSynthetic() && !method.isGeneratedLambdaMethod();
    }

    private static boolean calculatesOrDecides(AbstractInsnNode node) {
        if (node.getPrevious() instanceof MethodInsnNode call && call.name.equals("desiredAssertionStatus")) {
            // javac adds this decision to each class that has an assert.
            return false;
        }
        return switch (node.getType()) {
            case AbstractInsnNode.JUMP_INSN -> node.getOpcode() != Opcodes.GOTO;
            case AbstractInsnNode.TABLESWITCH_INSN, AbstractInsnNode.LOOKUPSWITCH_INSN -> true;
            default -> node.getOpcode() >= Opcodes.IADD && node.getOpcode() <= Opcodes.IINC;
        };
    }

    @Override
    public String toString() {
        return method + ", line " + line + ": " + reason;
    }
}
