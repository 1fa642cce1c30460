package gossipkit.grading.core.compiler;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import gossipkit.tests.purity.Violation;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/** How the subjects of a lab are recognised, compiled, gated and loaded. The defaults are those of a built-in lab. */
public interface LabKind {

    /** The service that creates the {@link LabKind} of an imported lab. */
    interface Factory extends Function<Lab, LabKind> {}

    static LabKind of(Lab lab) {
        return lab.choose(Factory.class, BuiltInLabKind::new).apply(lab);
    }

    Lab lab();

    /** Whether the lab's class may be in this package. */
    default boolean accepts(String packageName) {
        return SubjectPackage.isAccepted(lab(), packageName);
    }

    /** The files, after they are moved into the packages in which they are compiled. */
    default SortedMap<String, String> moved(SortedMap<String, String> files) {
        return DefaultPackage.move(lab(), files).files();
    }

    default List<String> remarksOnMove(SortedMap<String, String> files) {
        return DefaultPackage.move(lab(), files).remarks();
    }

    /** The full names by which the lab knows the types of a file. */
    default List<String> typesOf(SourceOutline file) {
        return file.qualifiedTypes();
    }

    /** Whether a file declares nothing but given types. */
    default boolean isGiven(SourceOutline file) {
        return !file.types().isEmpty() && lab().project().outline().given().containsAll(typesOf(file));
    }

    /** Whether a file with the name of the lab's class declares an unrelated class of that name, in another package. */
    default boolean isNamesake(SourceOutline file) {
        return false;
    }

    /** Whether the starter may lack a class, or not compile. */
    default boolean allowsUngradableStarter() {
        return false;
    }

    /** Whether a source declares a given type with other code. */
    default boolean changesGiven(String file, String source) {
        return false;
    }

    /** How many methods the starter of that part leaves to the learner. */
    default long methodsToWrite(Part part) {
        return Arrays.stream(part.type().getDeclaredMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .count();
    }

    /** A source of the lab's class that every working compiler accepts. */
    default String standIn() {
        return LabClassStub.source(lab());
    }

    default Duration timeToCompile() {
        return Limits.COMPILING;
    }

    default TestScope testScope() {
        return this::lab;
    }

    /** Compiles the kit's own implementations, without their bonus and without the gate. */
    default List<CompiledSubject> compileTrusted(Javac javac, List<SubjectSources> all) {
        return new TrustedCompiler(javac).compileInGroups(all);
    }

    /** Compiles a subject without the gate, and writes javac's errors to {@code messages}. */
    CompiledSubject compile(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable;

    /** Like {@link #compile}, but only finds out whether the subject's own files compile, and returns nothing. */
    default void compileAlone(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        compile(javac, sources, messages);
    }

    /** The uses of forbidden code that the gate has not replaced with a trap, which throws when reached. */
    List<Violation> violations(CompiledSubject compiled);

    /** The subject after the gate has replaced its forbidden code. */
    CompiledSubject gated(CompiledSubject compiled) throws Ungradable;

    /** Loads a subject into this process, without running any of it. */
    Instances load(CompiledSubject compiled) throws Ungradable;
}
