package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.remote.testrunner.CallMeter;
import gossipkit.tests.purity.Gate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the members of a submission that have a forbidden type in their signature. The gate renames such a type, so
 * the JVM would tell a test that the member does not exist.
 */
public final class ForbiddenSignatures {

    /** A type in a descriptor. The gate's name for a forbidden type is the real one below one more package. */
    private static final Pattern TYPE = Pattern.compile("L([^;/]+/([^;]+)|[^;]+);");

    private final Map<String, byte[]> classes;

    /** By the member's name, followed by the descriptor that tests use. */
    private final SortedMap<String, String> reasons = new TreeMap<>();

    /** @param gated the submission's classes after the gate has rewritten them */
    public ForbiddenSignatures(Map<String, byte[]> gated) {
        classes = gated;
        if (gated.keySet().stream().anyMatch(name -> Gate.namesForbiddenType(name.replace('.', '/')))) {
            gated.values().stream().map(ClassFiles::parse).forEach(this::addMembersOf);
        }
    }

    private void addMembersOf(ClassNode type) {
        type.fields.stream()
                .filter(field -> (field.access & Opcodes.ACC_PRIVATE) == 0)
                .forEach(field -> add(field.name, field.desc, "the field " + field.name, type.sourceFile));
        for (MethodNode method : type.methods) {
            if ((method.access & Opcodes.ACC_PRIVATE) == 0) {
                String member = method.name.equals("<init>") ? "a constructor" : method.name + "()";
                add(method.name, method.desc, member, type.sourceFile + firstLineOf(method));
            }
        }
    }

    private static String firstLineOf(MethodNode method) {
        return Stream.of(method.instructions.toArray())
                .flatMap(code -> code instanceof LineNumberNode number ? Stream.of(":" + number.line) : Stream.empty())
                .findFirst()
                .orElse("");
    }

    private void add(String name, String descriptor, String member, String place) {
        String real =
                TYPE.matcher(descriptor).replaceAll(type -> Gate.namesForbiddenType(type.group()) ? "L$2;" : "$0");
        TYPE.matcher(descriptor)
                .results()
                .filter(type -> Gate.namesForbiddenType(type.group()))
                .findFirst()
                .ifPresent(type -> reasons.putIfAbsent(
                        name + real,
                        place + ": the signature of " + member + " has "
                                + type.group(2).replaceAll("[/$]", ".") + ", which a submission may not use"));
    }

    /** A sentence for each such member, with its place. */
    public List<String> reasons() {
        return List.copyOf(reasons.values());
    }

    /** Makes the subject's tests fail with the reason wherever they use such a member. */
    CompiledSubject explainedIn(CompiledSubject subject) {
        return reasons.isEmpty() ? subject : subject.with(subject.checks().edited(this::explainedIn));
    }

    private byte[] explainedIn(byte[] testClass) {
        return ClassFiles.edited(testClass, type -> type.methods.forEach(this::explainIn));
    }

    private void explainIn(MethodNode test) {
        for (AbstractInsnNode use : test.instructions.toArray()) {
            reasonFor(use).ifPresent(reason -> {
                test.instructions.insertBefore(use, new LdcInsnNode(reason));
                test.instructions.insertBefore(
                        use,
                        new MethodInsnNode(
                                Opcodes.INVOKESTATIC,
                                Type.getInternalName(CallMeter.class),
                                "fail",
                                "(Ljava/lang/String;)V"));
            });
        }
    }

    private Optional<String> reasonFor(AbstractInsnNode use) {
        if (use instanceof MethodInsnNode call) {
            return reasonFor(call.owner, call.name + call.desc);
        } else if (use instanceof FieldInsnNode field) {
            return reasonFor(field.owner, field.name + field.desc);
        } else if (use instanceof InvokeDynamicInsnNode lambda) {
            return Stream.of(lambda.bsmArgs)
                    .flatMap(argument -> argument instanceof Handle target
                            ? reasonFor(target.getOwner(), target.getName() + target.getDesc()).stream()
                            : Stream.empty())
                    .findFirst();
        }
        return Optional.empty();
    }

    private Optional<String> reasonFor(String owner, String member) {
        return Optional.ofNullable(reasons.get(member)).filter(any -> classes.containsKey(owner.replace('/', '.')));
    }
}
