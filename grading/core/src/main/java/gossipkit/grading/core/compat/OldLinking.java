package gossipkit.grading.core.compat;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.ReferenceCompiler;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.testrunner.CheckAnswer;
import gossipkit.grading.remote.testrunner.CheckAnswer.Ending;
import gossipkit.grading.remote.testrunner.CheckAnswer.Kind;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Gives a failed test of an {@link OldImport} a second run. Release 1.3.0 compiled tests against the reference's
 * declarations, and 1.4.0 against the submission. Each accepts correct code that the other refuses, so either counts.
 */
public final class OldLinking {
    private static final Set<Kind> RETRIED = Set.of(Kind.NOT_COMPILED, Kind.FAILED, Kind.CRASHED);

    private OldLinking() {}

    /** The answer that counts, in any imported lab. The function runs one test. */
    public static CheckAnswer answer(Lab lab, LinkedSubject subject, Function<LinkedSubject, CheckAnswer> run) {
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

    /** A crash outside the submission's lines means a declaration that does not fit, which javac explains better. */
    private static boolean showsBug(Ending ending) {
        return ending.kind() == Kind.FAILED || ending.kind() == Kind.CRASHED && ending.line() > 0;
    }

    /** Empty if a second run would be the same as the first, or is not possible. */
    private static Optional<CompiledSubject> againstReference(CompiledSubject subject) {
        SortedMap<String, byte[]> stubs = subject.lab().project().allDeclarations();
        if (stubs.values().stream().map(ClassFiles::parse).allMatch(stub -> isSame(stub, namesake(stub, subject)))) {
            return Optional.empty();
        }
        stubs.replaceAll((name, bytes) -> ClassFiles.edited(bytes, stub -> copyConstants(namesake(stub, subject), stub)));
        try {
            return Optional.of(Bridges.addTo(ReferenceCompiler.against(stubs, subject), stubs));
        } catch (Ungradable why) {
            why.requireSubjectAtFault();
            return Optional.empty();
        } catch (ClassTooLargeException noRoomForBridges) {
            return Optional.empty();
        }
    }

    /** A class without members if the subject lacks it. */
    private static ClassNode namesake(ClassNode stub, CompiledSubject subject) {
        byte[] classFile = subject.classes().get(stub.name.replace('/', '.'));
        return classFile == null ? new ClassNode() : ClassFiles.parse(classFile);
    }

    /** A further overload counts as a difference, since it can make a call ambiguous. */
    private static boolean isSame(ClassNode stub, ClassNode own) {
        own.methods.removeIf(method -> stub.methods.stream().noneMatch(known -> known.name.equals(method.name)));
        own.fields.removeIf(field -> stub.fields.stream().noneMatch(known -> known.name.equals(field.name)));
        return declarations(stub).equals(declarations(own));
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

    /** javac copies a constant into the test, which must not check the reference's value. */
    private static void copyConstants(ClassNode own, ClassNode stub) {
        for (FieldNode field : stub.fields) {
            field.value = own.fields.stream()
                    .filter(other -> other.name.equals(field.name) && other.desc.equals(field.desc))
                    .filter(other -> !Modifier.isPrivate(other.access))
                    .findFirst()
                    .map(other -> other.value)
                    .orElse(null);
        }
    }
}
