package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.JavaLexer;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.compiler.CompilerMessages;
import gossipkit.grading.core.compiler.Javac;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import javax.tools.ToolProvider;

/** Compiles an imported lab's reference, and its tests against the reference. Errors are reported to the teacher. */
public final class ReferenceCompiler {

    private static final String NAME = "the reference";

    private final Lab lab;
    private final Function<String, Path> teacherFileOf;

    /**
     * @param declarations what the tests need of the reference and of the given types
     * @param fixedNames the names that a submission must not take over, as listed by {@link ReservedNames}
     */
    public record Tests(
            SortedMap<String, byte[]> classes, SortedMap<String, byte[]> declarations, SortedSet<String> fixedNames) {}

    /** @param teacherFileOf maps the name of a source to the teacher's file */
    public ReferenceCompiler(Lab lab, Function<String, Path> teacherFileOf) {
        this.lab = lab;
        this.teacherFileOf = teacherFileOf;
    }

    /** Compiles the reference and the given types, or throws a {@link UsageError}. */
    public SortedMap<String, byte[]> reference(SortedMap<String, String> files) {
        CompilerMessages messages = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
        try {
            Javac javac = new Javac(ToolProvider.getSystemJavaCompiler());
            return new ProjectCompiler(javac, new SubjectSources(NAME, lab, files)).compileWhole(messages);
        } catch (Ungradable why) {
            throw compileError(why, messages, "");
        }
    }

    /** Compiles the visible tests, or all tests if {@code hidden}. Throws a {@link UsageError} if that fails. */
    public Tests tests(SortedMap<String, byte[]> reference, boolean hidden) {
        CompilerMessages messages = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
        Project project = lab.project();
        ReservedNames names = new ReservedNames(project, List.of());
        try {
            SortedMap<String, byte[]> classes = new ChecksCompiler(NAME, lab, reference)
                    .compileOnce(project.tests(hidden), names.recorder(reference.keySet()), messages);
            Set<String> words = JavaLexer.words(project.tests(hidden).values());
            words.addAll(JavaLexer.words(project.given().values()));
            words.addAll(JavaLexer.words(project.outline().required()));
            if (lab.isTestsOnly()) {
                // Learners read these classes, so their tests may use members that no given test names.
                reference.values().stream().map(ClassFiles::parse).forEach(type -> {
                    words.add(type.name.replaceFirst(".*[/$]", ""));
                    type.fields.forEach(field -> words.add(field.name));
                    type.methods.forEach(method -> words.add(method.name));
                });
            }
            return new Tests(classes, DeclarationStubs.ofReference(reference, words), names.lines());
        } catch (Ungradable why) {
            throw compileError(
                    why,
                    messages,
                    hidden ? "" : "\nA visible test cannot use what is private: make this test hidden too.");
        }
    }

    /** Compiles tests that are not part of the lab against its reference, ready to run. */
    public static SortedMap<String, byte[]> furtherTests(CompiledSubject reference, SortedMap<String, String> tests) {
        return Ungradable.orFault(
                () -> new ChecksCompiler(NAME, reference.lab(), reference.classes()).compileFurther(tests));
    }

    private UsageError compileError(Ungradable why, CompilerMessages messages, String advice) {
        List<CompilerMessages.Located> errors = messages.located();
        if (errors.isEmpty()) {
            return new UsageError("the lab " + lab + " does not compile: " + why.reason());
        }
        CompilerMessages.Located first = errors.get(0);
        return new UsageError(teacherFileOf.apply(first.source().fileName().replace(ProjectCompiler.GIVEN, ""))
                + ", line " + first.line() + ": does not compile: " + first.text()
                + (errors.size() > 1 ? " (the first of " + errors.size() + " errors)" : "") + advice);
    }
}
