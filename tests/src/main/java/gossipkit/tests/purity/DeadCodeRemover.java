package gossipkit.tests.purity;

import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;
import org.objectweb.asm.tree.analysis.BasicValue;
import org.objectweb.asm.tree.analysis.Frame;

/** Removes the unreachable bytecode after a throw that the gate has inserted. The JVM would refuse to verify it. */
final class DeadCodeRemover {

    private DeadCodeRemover() {}

    static void removeFrom(ClassNode type, MethodNode method) {
        Frame<BasicValue>[] reached = analyse(type, method); // Null for each unreachable instruction.
        AbstractInsnNode[] code = method.instructions.toArray();
        for (int i = 0; i < code.length; i++) {
            if (reached[i] == null && !(code[i] instanceof LabelNode)) {
                method.instructions.remove(code[i]);
            }
        }
        method.tryCatchBlocks.removeIf(DeadCodeRemover::isEmpty);
        // The scope of a local variable may begin in removed code.
        method.localVariables = null;
        method.visibleLocalVariableAnnotations = null;
        method.invisibleLocalVariableAnnotations = null;
    }

    private static Frame<BasicValue>[] analyse(ClassNode type, MethodNode method) {
        try {
            return new Analyzer<>(new BasicInterpreter()).analyze(type.name, method);
        } catch (AnalyzerException e) {
            throw new IllegalArgumentException("the code of " + method.name + " is invalid", e);
        }
    }

    private static boolean isEmpty(TryCatchBlockNode block) {
        for (AbstractInsnNode code = block.start; code != block.end; code = code.getNext()) {
            if (code.getOpcode() >= 0) { // Labels, frames and line numbers have the opcode -1.
                return false;
            }
        }
        return true;
    }
}
