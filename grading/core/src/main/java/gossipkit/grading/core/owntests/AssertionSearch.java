package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.GraphSearch;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Looks for assertions in the bytecode of a learner's tests, of their helpers, and of the given classes that they call.
 * Anything that might be an assertion counts, so that a doubt costs no points.
 */
final class AssertionSearch {

    /** Matches {@code owner.method} of library calls that may assert. Other methods are judged by their code. */
    private static final Pattern ASSERTING_CALL = Pattern.compile("[aA]ssert(?!ionStatus|ion(Failed)?Error)|/truth/"
            + "|BDDMockito.then|junit/rules/(Err|Exp)|\\.(fail|check|verify|require|orElseThrow)(?![a-z])");

    /** The errors that the kit inserts for forbidden code, and that javac adds to an exhaustive switch. */
    private static final Pattern GENERATED_ERROR =
            Pattern.compile("gossipkit/grading/.*|java/lang/(MatchException|IncompatibleClassChangeError)");

    private final Collection<ClassNode> tests;
    private final Map<String, ClassNode> searched = new HashMap<>();
    private final Map<String, Set<String>> supertypeCache = new HashMap<>();
    private final Set<String> underTest = new HashSet<>();

    /** @param given the names of the reference's given top-level classes. Its other classes are the code under test */
    AssertionSearch(Collection<ClassNode> tests, Map<String, byte[]> reference, List<String> given) {
        this.tests = tests;
        reference.forEach((name, bytes) -> {
            ClassNode type = ClassFiles.parse(bytes);
            if (given.contains(ClassFiles.topLevel(name))) {
                searched.put(type.name, type);
            } else {
                underTest.add(type.name);
            }
        });
        tests.forEach(type -> searched.put(type.name, type));
    }

    /** Whether an assertion can be reached without starting at one of the ignored tests. */
    boolean findsOneOutside(List<MethodNode> ignored) {
        List<MethodNode> start = tests.stream()
                .flatMap(type -> type.methods.stream().filter(method -> mayBeCalledByLibrary(type, method)))
                .filter(method -> !ignored.contains(method))
                .toList();
        return GraphSearch.from(
                        start, method -> calls(method).flatMap(this::targetsOf).toList())
                .stream()
                .anyMatch(this::asserts);
    }

    /** JUnit calls fixtures such as {@code @AfterEach}, overrides, and argument sources (which return objects). */
    private static boolean mayBeCalledByLibrary(ClassNode type, MethodNode method) {
        boolean mayOverride = hasSupertype(type) && (method.access & (Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE)) == 0;
        return (method.access & Opcodes.ACC_SYNTHETIC) == 0
                && (mayOverride
                        || method.visibleAnnotations != null
                        || method.name.startsWith("<")
                        || Type.getReturnType(method.desc).getSort() >= Type.ARRAY);
    }

    /** An object that has a supertype may be a hand-written mock, whose methods the class under test calls. */
    private Stream<MethodNode> targetsOf(MethodInsnNode call) {
        ClassNode owner = searched.get(call.owner);
        if (owner == null) {
            return Stream.empty();
        } else if (call.name.equals("<init>")) {
            return owner.methods.stream()
                    .filter(method ->
                            isCalled(method, call) || hasSupertype(owner) && !Modifier.isStatic(method.access));
        }
        Stream<MethodNode> overriding = searched.values().stream()
                .filter(type -> selfAndSupertypesOf(type.name).contains(call.owner))
                .flatMap(type -> type.methods.stream())
                .filter(method -> isCalled(method, call));
        return Stream.concat(declarationsOf(call), overriding);
    }

    private static boolean hasSupertype(ClassNode type) {
        return !type.interfaces.isEmpty() || !type.superName.matches("java/lang/(Object|Record)");
    }

    private static boolean isCalled(MethodNode method, MethodInsnNode call) {
        return method.name.equals(call.name) && method.desc.equals(call.desc);
    }

    private Set<String> selfAndSupertypesOf(String type) {
        return supertypeCache.computeIfAbsent(type, first -> GraphSearch.from(List.of(type), this::supertypesOf));
    }

    private Stream<MethodNode> declarationsOf(MethodInsnNode call) {
        return selfAndSupertypesOf(call.owner).stream()
                .filter(searched::containsKey)
                .flatMap(type -> searched.get(type).methods.stream())
                .filter(method -> isCalled(method, call));
    }

    private List<String> supertypesOf(String name) {
        return Stream.ofNullable(searched.get(name))
                .flatMap(type -> Stream.concat(Stream.of(type.superName), type.interfaces.stream()))
                .toList();
    }

    private boolean asserts(MethodNode method) {
        return Stream.of(method.instructions.toArray())
                        .anyMatch(code -> code.getOpcode() == Opcodes.ATHROW && !isGeneratedThrow(code, method))
                || calls(method).anyMatch(this::isAssertion)
                || Stream.ofNullable(method.visibleAnnotations)
                        .flatMap(List::stream)
                        .anyMatch(annotation -> demandsResult(annotation, method));
    }

    /** To implement {@code finally}, {@code synchronized} and try-with-resources, javac catches and rethrows everything. */
    private static boolean isGeneratedThrow(AbstractInsnNode athrow, MethodNode method) {
        AbstractInsnNode thrown = instructionsBefore(athrow).findFirst().orElseThrow();
        if (!(thrown instanceof VarInsnNode load)) {
            return thrown instanceof MethodInsnNode call
                    && GENERATED_ERROR.matcher(call.owner).matches();
        }
        boolean closesResource = calls(method).anyMatch(call -> call.name.equals("addSuppressed"));
        return instructionsBefore(load)
                .filter(code -> code instanceof VarInsnNode store
                        && store.getOpcode() == Opcodes.ASTORE
                        && store.var == load.var)
                .limit(1)
                .anyMatch(store -> method.tryCatchBlocks.stream()
                        .filter(block -> block.type == null || closesResource && block.type.endsWith("/Throwable"))
                        .anyMatch(block -> instructionsBefore(block.handler)
                                .findFirst()
                                .equals(instructionsBefore(store).findFirst())));
    }

    /** The nearest comes first. Labels and line numbers are skipped. */
    private static Stream<AbstractInsnNode> instructionsBefore(AbstractInsnNode code) {
        return Stream.iterate(code.getPrevious(), Objects::nonNull, AbstractInsnNode::getPrevious)
                .filter(one -> one.getOpcode() >= 0);
    }

    /** A test may inherit a library's assertions. javac's null check for a method reference does not count. */
    private boolean isAssertion(MethodInsnNode call) {
        if (call.name.equals("requireNonNull")) {
            return instructionsBefore(call).limit(1).noneMatch(code -> code.getOpcode() == Opcodes.DUP);
        }
        return !call.name.startsWith("<")
                && declarationsOf(call).findAny().isEmpty()
                && selfAndSupertypesOf(call.owner).stream()
                        .filter(type -> !searched.containsKey(type) && !underTest.contains(type))
                        .anyMatch(type ->
                                ASSERTING_CALL.matcher(type + "." + call.name).find());
    }

    /** A property of jqwik may return false, and a test of JUnit 4 may expect an exception. */
    private static boolean demandsResult(AnnotationNode annotation, MethodNode method) {
        return annotation.desc.matches("Lnet/jqwik/api/(Property|Example);")
                        && method.desc.matches(".*\\)(Z|Ljava/lang/(Boolean|Object);)")
                || annotation.desc.equals("Lorg/junit/Test;")
                        && annotation.values != null
                        && annotation.values.contains("expected");
    }

    /** The calls in a method, including its lambdas and method references. */
    private static Stream<MethodInsnNode> calls(MethodNode method) {
        return Stream.of(method.instructions.toArray()).flatMap(AssertionSearch::callsMadeBy);
    }

    private static Stream<MethodInsnNode> callsMadeBy(AbstractInsnNode code) {
        if (code instanceof InvokeDynamicInsnNode lambda) {
            return Stream.of(lambda.bsmArgs)
                    .filter(Handle.class::isInstance)
                    .map(Handle.class::cast)
                    .map(to -> new MethodInsnNode(Opcodes.INVOKESTATIC, to.getOwner(), to.getName(), to.getDesc()));
        }
        if (code instanceof FieldInsnNode field
                && field.getOpcode() == Opcodes.GETSTATIC
                && field.desc.startsWith("L")) {
            // A constant may be a lambda that asserts, which the static initialiser makes.
            return Stream.of(new MethodInsnNode(Opcodes.INVOKESTATIC, field.owner, "<clinit>", "()V"));
        }
        return code instanceof MethodInsnNode call ? Stream.of(call) : Stream.empty();
    }
}
