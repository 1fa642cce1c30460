package gossipkit.grading.core.owntests;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.CompiledTests;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.UngradedCode;
import gossipkit.grading.remote.testrunner.TestMethod;
import gossipkit.grading.remote.testrunner.Trap;
import gossipkit.tests.purity.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inspects the class files of a learner's tests for source lines, assertions, static state, forbidden types and traps.
 * A trap is a call that the kit has put in place of forbidden or broken code; it throws when reached.
 */
final class TestBytecode {

    private static final Pattern TYPE_DESCRIPTOR = Pattern.compile("L([^;]+);");

    /** The gate makes a forbidden annotation invisible. That changes a test only if JUnit or jqwik would act on it. */
    private static final Pattern OF_ENGINE = Pattern.compile("/(org/junit/(jupiter|experimental/theories)|net/jqwik)/");

    private final Map<String, ClassNode> classes = new TreeMap<>();
    private final SubjectSources sources;
    private boolean reachesStaticState;

    TestBytecode(SubjectSources sources, CompiledTests tests) {
        this.sources = sources;
        // This remapper renames nothing. It is only a short way to see the owner of each method that is named.
        Remapper calls = new Remapper(Opcodes.ASM9) {
            @Override
            public String mapMethodName(String owner, String name, String descriptor) {
                reachesStaticState |= Gate.hasStaticState(owner);
                return name;
            }
        };
        tests.classes().forEach((name, bytes) -> {
            ClassNode type = new ClassNode();
            new ClassReader(bytes).accept(new ClassRemapper(type, calls), ClassReader.SKIP_FRAMES);
            if (!Gate.namesForbiddenType(type.name)) {
                classes.put(name, type);
            }
        });
    }

    /** Whether any of the classes calls a type in which it could keep data from one run to the next. */
    boolean reachesStaticState() {
        return reachesStaticState;
    }

    /** Whether one of the chosen tests, or any helper, may assert something. */
    boolean hasAssertion(List<TestMethod> chosen, List<TestMethod> all, CompiledSubject reference) {
        List<MethodNode> otherTests = new ArrayList<>(methodsOf(all));
        otherTests.removeAll(methodsOf(chosen));
        return new AssertionSearch(
                        classes.values(),
                        reference.classes(),
                        sources.lab().project().outline().given())
                .findsOneOutside(otherTests);
    }

    private List<MethodNode> methodsOf(List<TestMethod> tests) {
        return tests.stream().flatMap(test -> method(test).stream()).toList();
    }

    List<String> classNames() {
        return List.copyOf(classes.keySet());
    }

    /** Reports the test as left out, at the line of its name. */
    UngradedCode leftOut(Optional<String> name, TestMethod test, Verdict cause, String reason) {
        String file = Optional.ofNullable(classes.get(test.declaringClass()))
                .map(type -> type.sourceFile)
                .orElse(test.declaringClass());
        int line = method(test).map(method -> lineOf(method, file)).orElse(0);
        return new UngradedCode(name, file, line, cause, reason);
    }

    /** Class files have lines for statements only, so the name is looked for above the first one. */
    private int lineOf(MethodNode method, String file) {
        int first = Stream.of(method.instructions.toArray())
                .filter(LineNumberNode.class::isInstance)
                .mapToInt(node -> ((LineNumberNode) node).line)
                .min()
                .orElse(0);
        List<String> lines = sources.files().entrySet().stream()
                .filter(source -> ("/" + source.getKey()).endsWith("/" + file))
                .limit(1)
                .flatMap(source -> source.getValue().lines().limit(first))
                .toList();
        for (int line = lines.size(); line > 0; line--) {
            if (lines.get(line - 1).contains(" " + method.name + "(")) {
                return line;
            }
        }
        return first;
    }

    private Optional<MethodNode> method(TestMethod test) {
        return Stream.ofNullable(classes.get(test.declaringClass()))
                .flatMap(type -> type.methods.stream())
                .filter(method ->
                        method.name.equals(test.name()) && parametersOf(method).equals(test.parameters()))
                .findFirst();
    }

    private static String parametersOf(MethodNode method) {
        return Stream.of(Type.getArgumentTypes(method.desc))
                .map(type ->
                        type.getSort() == Type.ARRAY ? type.getDescriptor().replace('/', '.') : type.getClassName())
                .collect(Collectors.joining(", "));
    }

    /** A forbidden type among a test's annotations and parameters, or on its class. No trap can replace such a use. */
    Optional<String> forbiddenTypeOf(TestMethod test) {
        return Stream.concat(
                        method(test).stream().flatMap(TestBytecode::descriptorsOf),
                        Stream.concat(runnerOf(test), propertiesAround(test)))
                .flatMap(descriptor -> TYPE_DESCRIPTOR.matcher(descriptor).results())
                .map(type -> type.group(1))
                .filter(Gate::namesForbiddenType)
                .map(type -> type.substring(type.lastIndexOf('/') + 1))
                .findFirst();
    }

    private Stream<String> runnerOf(TestMethod test) {
        return annotationsOf(test.className())
                .filter(annotation -> annotation.desc.equals("Lorg/junit/runner/RunWith;"))
                .map(annotation -> annotation.values.toString());
    }

    /** Without these annotations of its class, a test would fail for a reason that the learner cannot see. */
    private Stream<String> propertiesAround(TestMethod test) {
        return classes.keySet().stream()
                .filter(name -> (test.className() + "$").startsWith(name + "$"))
                .flatMap(this::annotationsOf)
                .map(annotation -> annotation.desc)
                .filter(descriptor -> descriptor.contains("/org/junit/jupiter/api/util/SetSystemProperty"));
    }

    private Stream<AnnotationNode> annotationsOf(String className) {
        return Stream.ofNullable(classes.get(className))
                .flatMap(type -> Stream.ofNullable(type.visibleAnnotations))
                .flatMap(List::stream);
    }

    private static Stream<String> descriptorsOf(MethodNode method) {
        Stream<String> annotations = Stream.concat(
                        Stream.ofNullable(method.visibleAnnotations),
                        Stream.ofNullable(method.visibleParameterAnnotations).flatMap(Stream::of))
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .map(annotation -> annotation.desc)
                .filter(OF_ENGINE.asPredicate());
        return Stream.concat(annotations, Stream.of(method.desc));
    }

    List<UngradedCode> traps() {
        List<UngradedCode> traps = new ArrayList<>();
        for (ClassNode type : classes.values()) {
            for (MethodNode method : type.methods) {
                int line = 0;
                for (AbstractInsnNode code : method.instructions) {
                    if (code instanceof LineNumberNode number) {
                        line = number.line;
                    } else if (code instanceof MethodInsnNode call
                            && call.owner.equals(Type.getInternalName(Trap.class))
                            && call.getPrevious() instanceof LdcInsnNode reason) {
                        Verdict cause = call.name.equals("notCompiled") ? Verdict.NOT_COMPILED : Verdict.FORBIDDEN;
                        traps.add(new UngradedCode(
                                Optional.empty(), type.sourceFile, line, cause, reason.cst.toString()));
                    }
                }
            }
        }
        return traps;
    }
}
