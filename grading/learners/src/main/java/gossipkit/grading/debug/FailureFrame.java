package gossipkit.grading.debug;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.engine.PrintedOutput;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure.Place;
import gossipkit.grading.core.result.Outcome;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.Ungradable;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.LineNumberNode;

/** Finds the line of the learner's code that an editor links a failure to. */
public final class FailureFrame {

    private FailureFrame() {}

    /** The line that threw, or else the start of the failing call. If that is unknown, the first code of the class. */
    public static Optional<StackTraceElement> of(CheckReport check, SubjectOrigin subject, CheckCatalogue checks)
            throws Ungradable {
        CompiledSubject compiled = subject.compiled();
        Optional<Place> throwSite =
                check.message().flatMap(message -> message.failure().place());
        Optional<StackTraceElement> found = throwSite.isPresent()
                ? linesIn(compiled, throwSite.get().file())
                        .filter(line -> line.getLineNumber() == throwSite.get().line())
                        .findFirst()
                : failingCall(check, subject, checks);
        return found.or(() -> linesIn(compiled, compiled.lab().exercise().file())
                .min(Comparator.comparing(StackTraceElement::getLineNumber)));
    }

    private static Optional<StackTraceElement> failingCall(
            CheckReport check, SubjectOrigin subject, CheckCatalogue checks) throws Ungradable {
        boolean mayHang =
                check.outcome() == Outcome.TIMED_OUT && check.diagram().isEmpty();
        if (check.replay().isEmpty() || mayHang) {
            return Optional.empty();
        }
        PrintedOutput discarded = new PrintedOutput();
        try (discarded) {
            return new DebuggedRun(subject.loader(), subject.compiled(), checks)
                    .stopIn(Token.parse(check.replay().get()), DebuggedRun.FAILING_CALL);
        }
    }

    private static Stream<StackTraceElement> linesIn(CompiledSubject subject, String file) {
        return subject.classes().values().stream()
                .map(ClassFiles::parse)
                .filter(type -> file.equals(type.sourceFile))
                .flatMap(FailureFrame::linesOf);
    }

    private static Stream<StackTraceElement> linesOf(ClassNode type) {
        String name = type.name.replace('/', '.');
        return type.methods.stream()
                .flatMap(method -> Stream.of(method.instructions.toArray())
                        .filter(LineNumberNode.class::isInstance)
                        .map(LineNumberNode.class::cast)
                        .map(number -> new StackTraceElement(name, method.name, type.sourceFile, number.line)));
    }
}
