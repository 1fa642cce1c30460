package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.MutationDetails;

/** Recognises the mutants of one method that change nothing, or only javac's own code, but pass PIT's filters. */
final class UnchangedMutants {

    private static final AbstractInsnNode UNKNOWN = new InsnNode(Opcodes.NOP);

    private final MethodNode method;
    private final Frame<SourceValue>[] frames;

    private UnchangedMutants(Location location, byte[] classFile) {
        this.method =
                ClassTree.fromBytes(classFile).method(location).orElseThrow().rawNode();
        try {
            this.frames = new Analyzer<>(new Origins())
                    .analyze(location.getClassName().asInternalName(), method);
        } catch (AnalyzerException e) {
            throw new GraderFault("cannot analyse " + location + ": " + e.getMessage(), e);
        }
    }

    /** @param classes the class files that PIT has mutated, by name */
    static Set<MutationDetails> among(List<MutationDetails> mutations, Map<String, byte[]> classes) {
        return mutations.stream()
                .collect(Collectors.groupingBy(one -> one.getId().getLocation()))
                .entrySet()
                .stream()
                .flatMap(method -> method.getValue().stream()
                        .filter(new UnchangedMutants(
                                method.getKey(),
                                classes.get(method.getKey().getClassName().asJavaName()))::includes))
                .collect(Collectors.toSet());
    }

    /** PIT counts instructions from 1. A mutation in a finally block is in each copy of that block. */
    private boolean includes(MutationDetails mutation) {
        return mutation.getId().getIndexes().stream()
                .map(index -> method.instructions.get(index - 1))
                .allMatch(node -> mutation.getMutator().endsWith("EQUAL_IF")
                        ? isNeedless(node)
                        : mutation.getMutator().contains(".returns.") && isReturnedAnyway(node, mutation));
    }

    /** PIT sees a constant only directly before the return, but finally and synchronized put code between them. */
    private boolean isReturnedAnyway(AbstractInsnNode node, MutationDetails mutation) {
        Frame<SourceValue> frame = frames[method.instructions.indexOf(node)];
        return frame != null
                && frame.getStack(frame.getStackSize() - 1).insns.stream()
                        .allMatch(
                                origin -> mutation.getDescription().matches(".* with (" + names(origin) + ") for .*"));
    }

    /** A regular expression for PIT's names of the constant that this instruction yields; empty for anything else. */
    private static String names(AbstractInsnNode node) {
        if (node instanceof FieldInsnNode field && field.owner.equals("java/lang/Boolean")) {
            return "(?i)" + field.name;
        } else if (node instanceof MethodInsnNode call
                && call.owner.startsWith("java/util/")
                && call.getOpcode() == Opcodes.INVOKESTATIC) {
            return call.owner.replaceFirst(".*/", "") + "\\." + call.name;
        }
        return switch (node.getOpcode()) {
            case Opcodes.ICONST_0, Opcodes.LCONST_0, Opcodes.FCONST_0, Opcodes.DCONST_0 -> "(?i)false|0(\\.0)?[lfd]?";
            case Opcodes.ICONST_1 -> "(?i)true";
            case Opcodes.ACONST_NULL -> "null";
            default -> node instanceof LdcInsnNode text && text.cst.equals("") ? "\"\"" : "";
        };
    }

    /** Whether javac has added that condition, and may as well have taken it for true. */
    private boolean isNeedless(AbstractInsnNode jump) {
        // Each primitive component of a record pattern becomes "if (true)".
        return jump.getOpcode() == Opcodes.IFEQ && jump.getPrevious().getOpcode() == Opcodes.ICONST_1
                || confirmsHash(jump)
                || Arrays.stream(method.instructions.toArray())
                        .filter(node -> node instanceof InvokeDynamicInsnNode call && call.name.equals("typeSwitch"))
                        .anyMatch(call -> needlessTypeTests(call).anyMatch(jump::equals));
    }

    /** A switch on strings compares hash codes, and then the text. PIT knows this, unless there is only one case. */
    private static boolean confirmsHash(AbstractInsnNode jump) {
        return isStringCall(before(jump, 1), "equals")
                && before(jump, 4) instanceof LookupSwitchInsnNode cases
                && isStringCall(before(cases, 1), "hashCode")
                && before(cases, 4).getOpcode() == Opcodes.ICONST_M1;
    }

    /** For {@code case A _, B _}, javac tests the types again after the switch has found one of them. */
    private Stream<JumpInsnNode> needlessTypeTests(AbstractInsnNode typeSwitch) {
        int selector = ((VarInsnNode) before(typeSwitch, 2)).var;
        List<LabelNode> cases = typeSwitch.getNext() instanceof TableSwitchInsnNode table
                ? table.labels
                : ((LookupSwitchInsnNode) typeSwitch.getNext()).labels;
        return cases.stream().flatMap(start -> {
            List<JumpInsnNode> tests = Stream.iterate(
                            typeTest(start, selector), Objects::nonNull, last -> typeTest(last.label, selector))
                    .toList();
            if (tests.stream()
                    .noneMatch(test -> code(test, AbstractInsnNode::getNext)
                            .limit(2)
                            .anyMatch(node -> node.getOpcode() == Opcodes.CHECKCAST))) {
                return tests.stream();
            }
            // A record pattern needs its test for the cast. The last one does not, unless an earlier match can fail.
            JumpInsnNode last = tests.getLast();
            boolean mayFail = Stream.iterate((AbstractInsnNode) start, node -> node != last, AbstractInsnNode::getNext)
                    .anyMatch(node ->
                            node instanceof JumpInsnNode && node.getOpcode() != Opcodes.GOTO && !tests.contains(node));
            return mayFail ? Stream.empty() : Stream.of(last);
        });
    }

    /** The jump of {@code if (selector instanceof ...)} at that label, or null. */
    private static JumpInsnNode typeTest(LabelNode label, int selector) {
        List<AbstractInsnNode> next =
                code(label, AbstractInsnNode::getNext).limit(3).toList();
        return next.get(0) instanceof VarInsnNode load
                        && load.var == selector
                        && next.get(1).getOpcode() == Opcodes.INSTANCEOF
                        && next.get(2) instanceof JumpInsnNode jump
                ? jump
                : null;
    }

    private static boolean isStringCall(AbstractInsnNode node, String name) {
        return node instanceof MethodInsnNode call && call.owner.equals("java/lang/String") && call.name.equals(name);
    }

    /** The instruction so many places before that one, or {@code UNKNOWN}. */
    private static AbstractInsnNode before(AbstractInsnNode node, int places) {
        return code(node, AbstractInsnNode::getPrevious)
                .skip(places - 1L)
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** The instructions on one side of that node, without labels, frames and line numbers. */
    private static Stream<AbstractInsnNode> code(AbstractInsnNode node, UnaryOperator<AbstractInsnNode> step) {
        return Stream.iterate(step.apply(node), Objects::nonNull, step).filter(one -> one.getOpcode() >= 0);
    }

    /** Follows a value through local variables, casts and boxing. */
    private static final class Origins extends SourceInterpreter {

        Origins() {
            super(Opcodes.ASM9);
        }

        /** A parameter or an exception needs an origin too, or it would vanish when merged with a constant. */
        @Override
        public SourceValue newValue(Type type) {
            return type == null || type.getSize() == 0
                    ? super.newValue(type)
                    : new SourceValue(type.getSize(), UNKNOWN);
        }

        @Override
        public SourceValue copyOperation(AbstractInsnNode node, SourceValue value) {
            return value;
        }

        @Override
        public SourceValue unaryOperation(AbstractInsnNode node, SourceValue value) {
            return node.getOpcode() == Opcodes.CHECKCAST ? value : super.unaryOperation(node, value);
        }

        @Override
        public SourceValue naryOperation(AbstractInsnNode node, List<? extends SourceValue> values) {
            boolean boxes = node instanceof MethodInsnNode call
                    && (call.owner + "." + call.name + call.desc).matches("(java/lang/\\w+)\\.valueOf\\(\\w\\)L\\1;")
                    && !call.owner.equals("java/lang/String");
            return boxes ? new SourceValue(1, values.get(0).insns) : super.naryOperation(node, values);
        }
    }
}
