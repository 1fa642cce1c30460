package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Branches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The conditions in a submission, and its classes prepared so that {@link Branches} can turn each of them round. */
final class Conditions {

    /** A loop that is turned round decides nothing: it breaks. */
    private static final Pattern LOOP = Pattern.compile("\\b(for|while|switch)\\b");

    private static final Pattern CONDITION = Pattern.compile("\\bif\\b|[?!<>]|&&|\\|\\||==");

    /** Each costs a run of each scene. */
    private static final int COUNT_MAX = 1_000;

    private final Map<SourceLine, List<Integer>> byLine =
            new TreeMap<>(Comparator.comparing(SourceLine::file).thenComparing(SourceLine::number));
    private final CompiledSubject prepared;
    private int count;

    /** @throws Ungradable if a method has no room left */
    Conditions(SubjectSources sources, CompiledSubject compiled) throws Ungradable {
        try {
            prepared = compiled.with(Bonus.none()).rewritten(type -> prepare(type, sources, compiled.packageName()));
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw new Ungradable(Verdict.NOT_COMPILED, sources.name(), e.getMessage());
        }
    }

    CompiledSubject prepared() {
        return prepared;
    }

    /** The numbers of the conditions in each line that has some, in the order of the sources. */
    Map<SourceLine, List<Integer>> byLine() {
        return byLine;
    }

    private void prepare(ClassNode type, SubjectSources sources, String packageName) {
        String file = subfolderOf(type, packageName) + type.sourceFile;
        List<String> lines = sources.files().getOrDefault(file, "").lines().toList();
        type.methods.stream()
                .filter(method -> !method.name.equals("<clinit>"))
                .forEach(method -> prepare(method.instructions, file, lines));
    }

    /** A class file names its source without the folder of its sub-package. */
    private static String subfolderOf(ClassNode type, String packageName) {
        return type.name.substring(packageName.length() + 1, type.name.lastIndexOf('/') + 1);
    }

    private void prepare(InsnList code, String file, List<String> lines) {
        SourceLine line = new SourceLine(file, 0, "");
        for (AbstractInsnNode instruction : code.toArray()) {
            if (instruction instanceof LineNumberNode at && at.line > 0 && at.line <= lines.size()) {
                line = new SourceLine(file, at.line, lines.get(at.line - 1));
            } else if (instruction instanceof JumpInsnNode jump && isConditional(jump) && isWanted(line)) {
                byLine.computeIfAbsent(line, first -> new ArrayList<>()).add(++count);
                code.insertBefore(jump, askBranches(jump.getOpcode(), count));
                jump.setOpcode(Opcodes.IFNE);
            }
        }
    }

    /** For a part of a record pattern that always matches, javac writes {@code if (true)}. */
    private static boolean isConditional(JumpInsnNode jump) {
        boolean constant =
                jump.getOpcode() == Opcodes.IFEQ && jump.getPrevious().getOpcode() == Opcodes.ICONST_1;
        return jump.getOpcode() != Opcodes.GOTO && !constant;
    }

    private boolean isWanted(SourceLine line) {
        return count < COUNT_MAX
                && CONDITION.matcher(line.code()).find()
                && !LOOP.matcher(line.code()).find();
    }

    /** A comparison with 0 or null becomes one of two values. */
    private static InsnList askBranches(int jump, int condition) {
        InsnList code = new InsnList();
        int comparison = jump;
        if (jump <= Opcodes.IFLE) {
            code.add(new InsnNode(Opcodes.ICONST_0));
            comparison += Opcodes.IF_ICMPEQ - Opcodes.IFEQ;
        } else if (jump >= Opcodes.IFNULL) {
            code.add(new InsnNode(Opcodes.ACONST_NULL));
            comparison += Opcodes.IF_ACMPEQ - Opcodes.IFNULL;
        }
        String value = Type.getDescriptor(comparison < Opcodes.IF_ACMPEQ ? int.class : Object.class);
        code.add(new LdcInsnNode(comparison));
        code.add(new LdcInsnNode(condition));
        code.add(new MethodInsnNode(
                Opcodes.INVOKESTATIC, Type.getInternalName(Branches.class), "taken", "(" + value + value + "II)Z"));
        return code;
    }
}
