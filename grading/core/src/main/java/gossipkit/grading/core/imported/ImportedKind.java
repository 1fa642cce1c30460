package gossipkit.grading.core.imported;

import gossipkit.grading.core.base.ClassFiles;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.CompilerMessages;
import gossipkit.grading.core.compiler.Javac;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.compiler.TestScope;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.lab.Project;
import gossipkit.grading.core.linking.JdkSimulation;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.host.NoRoomError;
import gossipkit.tests.purity.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.Opcodes;

/** How the grader compiles and loads a submission for an imported lab, whose tests call the submission directly. */
record ImportedKind(Lab lab, PackageRelocation relocation) implements LabKind {

    /** The tests are compiled too, several times if parts of them must be cut. */
    private static final int COMPILE_TIME_FACTOR = 4;

    public static final class Provider implements Factory {
        @Override
        public LabKind apply(Lab lab) {
            return new ImportedKind(lab, PackageRelocation.of(lab));
        }
    }

    @Override
    public boolean accepts(String packageName) {
        return packageName.equals(lab.project().outline().mainPackage());
    }

    @Override
    public SortedMap<String, String> moved(SortedMap<String, String> files) {
        return PackageRelocation.intoLab(lab, files);
    }

    @Override
    public List<String> remarksOnMove(SortedMap<String, String> files) {
        return List.of();
    }

    @Override
    public List<String> typesOf(SourceOutline file) {
        return relocation.typesOf(file);
    }

    @Override
    public boolean isNamesake(SourceOutline file) {
        return !typesOf(file).contains(lab.project().outline().mainClass());
    }

    @Override
    public boolean allowsUngradableStarter() {
        return true;
    }

    @Override
    public boolean changesGiven(String file, String source) {
        return !new GivenTypeCopies(lab).changedIn(file, source).isEmpty();
    }

    @Override
    public long methodsToWrite(Part part) {
        Project project = lab.project();
        return ClassFiles.parse(project.declarations().get(project.outline().mainClass())).methods.stream()
                .filter(method -> !method.name.equals("<init>") && (method.access & Opcodes.ACC_SYNTHETIC) == 0)
                .count();
    }

    @Override
    public String standIn() {
        return "package " + SubjectPackage.ofLearners(lab) + "; abstract class "
                + lab.exercise().className() + " {}";
    }

    @Override
    public Duration timeToCompile() {
        return Limits.COMPILING.multipliedBy(COMPILE_TIME_FACTOR);
    }

    @Override
    public TestScope testScope() {
        return new ImportedTestScope(lab);
    }

    /** The classes keep their packages, so each implementation needs its own run of javac. */
    @Override
    public List<CompiledSubject> compileTrusted(Javac javac, List<SubjectSources> all) {
        List<CompiledSubject> compiled = new ArrayList<>();
        for (SubjectSources one : all) {
            CompilerMessages messages = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
            SortedMap<String, byte[]> classes =
                    Ungradable.orFault(() -> new ProjectCompiler(javac, one).compileWhole(messages));
            compiled.add(
                    new CompiledSubject(one.name(), lab, lab.project().outline().mainPackage(), classes));
        }
        return compiled;
    }

    @Override
    public CompiledSubject compile(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        ProjectCompiler compiler = new ProjectCompiler(javac, sources);
        SortedMap<String, byte[]> own = compiler.compile(messages);
        ReservedNames names = ReservedNames.of(lab.project());
        SortedMap<String, byte[]> classes = SubmissionLinker.withFreeNames(lab, own, names::isTaken);
        return new CompiledSubject(sources.name(), lab, lab.project().outline().mainPackage(), classes)
                .with(new ChecksCompiler(sources.name(), lab, classes).compile(names))
                .withRemarks(compiler.remarks());
    }

    @Override
    public void compileAlone(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        new ProjectCompiler(javac, sources).compile(messages);
    }

    @Override
    public List<Violation> violations(CompiledSubject compiled) {
        return SimulatedEffects.gate(lab).violations(LabLibraries.of(lab).addedTo(compiled.classes()));
    }

    /** The given classes pass the gate too, since the submission can call them. */
    @Override
    public CompiledSubject gated(CompiledSubject compiled) throws Ungradable {
        SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
        JdkSimulation simulated = SimulatedEffects.of(lab).ofSubmissions();
        try {
            classes.replaceAll((name, bytes) -> simulated.in(bytes));
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw tooLarge(compiled, e);
        }
        LabLibraries libraries = LabLibraries.of(lab);
        SortedMap<String, byte[]> gated = SimulatedEffects.gate(lab).rewrite(libraries.addedTo(classes));
        gated.keySet().removeIf(name -> libraries.has(name) && !classes.containsKey(name));
        return new ForbiddenSignatures(gated).explainedIn(compiled.with(gated));
    }

    @Override
    public Instances load(CompiledSubject compiled) throws Ungradable {
        Part part = lab.exercise();
        if (!compiled.classes().containsKey(compiled.className(part))
                && lab.project().outline().required().stream().noneMatch(compiled.classes()::containsKey)) {
            throw new Ungradable(
                    Verdict.NOT_FOUND, compiled.name(), part.file() + " declares no class " + part.className());
        }
        try {
            return new LinkedSubject(compiled, Optional.empty());
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw tooLarge(compiled, e);
        }
    }

    private static Ungradable tooLarge(CompiledSubject compiled, RuntimeException cause) {
        return new Ungradable(Verdict.GRADER_ERROR, compiled.name(), new NoRoomError(cause).getMessage());
    }
}
