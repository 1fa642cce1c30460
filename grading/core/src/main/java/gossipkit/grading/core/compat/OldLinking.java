package gossipkit.grading.core.compat;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.imported.LinkedSubject;
import gossipkit.grading.core.imported.ReferenceCompiler;
import gossipkit.grading.core.imported.Rerun;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives a failed test a second run, if {@link LegacyImportReader} has converted its lab. Release 1.3.0 compiled tests
 * against the reference's declarations, and 1.4.0 against the submission. Each way accepts correct code that the other
 * refuses, so a pass in either counts. A stub is a reference class without code.
 */
public final class OldLinking implements Rerun {
    private static final Set<Kind> RETRIED = Set.of(Kind.NOT_COMPILED, Kind.FAILED, Kind.CRASHED);

    @Override
    public CheckAnswer answer(Lab lab, LinkedSubject subject, Function<LinkedSubject, CheckAnswer> run) {
        CheckAnswer first = run.apply(subject);
        if (!lab.project().isConverted() || !RETRIED.contains(first.ending().kind())) {
            return first;
        }
        LinkedSubject relinked = subject.relinked(OldLinking::againstReference);
        if (relinked == subject) {
            return first;
        }
        CheckAnswer second = run.apply(relinked);
        boolean explainsMore = first.ending().kind() == Kind.NOT_COMPILED && showsBug(second.ending());
        return second.ending().kind() == Kind.PASSED || explainsMore ? second : first;
    }

    /** A crash outside the submission's code comes from a mismatched declaration, which javac explains better. */
    private static boolean showsBug(Ending ending) {
        return ending.kind() == Kind.FAILED || ending.kind() == Kind.CRASHED && ending.line() > 0;
    }

    /** The subject with tests compiled against the reference; empty if that changes nothing or is impossible. */
    private static Optional<CompiledSubject> againstReference(CompiledSubject subject) {
        SortedMap<String, byte[]> stubs = subject.lab().project().allDeclarations();
        stubs.keySet().retainAll(subject.classes().keySet());
        if (stubs.values().stream().map(ClassFiles::parse).allMatch(stub -> isSame(stub, parse(stub.name, subject)))) {
            return Optional.empty();
        }
        BridgeMethods bridges = new BridgeMethods(subject.classes());
        stubs.replaceAll((name, bytes) -> ClassFiles.edited(bytes, stub -> {
            bridges.removeMissing(stub);
            copyFields(subject, stub);
        }));
        try {
            CompiledSubject compiled = ReferenceCompiler.against(stubs, subject);
            Collection<byte[]> tests = compiled.checks().of(true).files().values(); // Including the hidden ones.
            SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
            stubs.forEach(
                    (name, stub) -> classes.put(name, bridges.addTo(classes.get(name), ClassFiles.parse(stub), tests)));
            return Optional.of(compiled.with(classes));
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return Optional.empty();
        } catch (ClassTooLargeException noRoomForBridges) {
            return Optional.empty();
        }
    }

    /** A further overload counts as a difference, since it can make a call ambiguous. */
    private static boolean isSame(ClassNode stub, ClassNode submitted) {
        submitted.methods.removeIf(method -> stub.methods.stream().noneMatch(known -> known.name.equals(method.name)));
        submitted.fields.removeIf(field -> stub.fields.stream().noneMatch(known -> known.name.equals(field.name)));
        return declarations(stub).equals(declarations(submitted));
    }

    private static Set<List<Object>> declarations(ClassNode type) {
        Set<List<Object>> all = new HashSet<>();
        all.add(Arrays.asList(type.access, type.signature, type.superName, type.interfaces));
        type.fields.forEach(field -> all.add(Arrays.asList(field.access, field.name, field.desc, field.signature)));
        for (MethodNode method : type.methods) {
            if (!Modifier.isPrivate(method.access)) {
                all.add(Arrays.asList(method.access, method.name, method.desc, method.signature, method.exceptions));
            }
        }
        return all;
    }

    /** Gives the stub the submission's fields. javac inlines constants, so a test would see the reference's values. */
    private static void copyFields(CompiledSubject subject, ClassNode stub) {
        List<FieldNode> submittedFields =
                fields(stub.name, subject, new HashSet<>()).toList();
        List<FieldNode> kept = new ArrayList<>();
        for (FieldNode wanted : stub.fields) {
            submittedFields.stream()
                    .filter(field -> field.name.equals(wanted.name))
                    .findFirst()
                    .ifPresent(field -> {
                        if (field.desc.equals(wanted.desc)) {
                            field.signature = wanted.signature;
                        }
                        kept.add(field);
                    });
        }
        stub.fields = kept;
    }

    /** The fields that a class declares, and then those that it inherits from the subject's other classes. */
    private static Stream<FieldNode> fields(String internalName, CompiledSubject subject, Set<String> seen) {
        ClassNode type = parse(internalName, subject);
        Stream<String> parents = Stream.concat(type.interfaces.stream(), Stream.ofNullable(type.superName));
        return Stream.concat(
                type.fields.stream(), parents.filter(seen::add).flatMap(parent -> fields(parent, subject, seen)));
    }

    /** Parses a class of the subject; an empty node if the subject has no such class. */
    private static ClassNode parse(String internalName, CompiledSubject subject) {
        byte[] classFile = subject.classes().get(internalName.replace('/', '.'));
        return classFile == null ? new ClassNode() : ClassFiles.parse(classFile);
    }
}
