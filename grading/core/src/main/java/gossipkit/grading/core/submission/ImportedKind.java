package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.linking.Effects;
import gossipkit.grading.core.linking.Libraries;
import gossipkit.grading.core.linking.Linker;
import gossipkit.grading.core.linking.Simulated;
import gossipkit.tests.purity.Violation;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;

/** A teacher's project. Its tests are compiled against each submission, and call it directly. */
record ImportedKind(Lab lab) implements LabKind {

    @Override
    public CompiledSubject compile(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        SortedMap<String, byte[]> own = new ProjectCompiler(javac, sources).compile(messages);
        FixedNames names = FixedNames.of(lab.project());
        SortedMap<String, byte[]> classes = Linker.withFreeNames(lab, own, names::isTaken);
        return new CompiledSubject(sources.name(), lab, lab.project().outline().mainPackage(), classes)
                .with(new ChecksCompiler(sources.name(), lab, classes).compile(names));
    }

    @Override
    public void compileAlone(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        new ProjectCompiler(javac, sources).compile(messages);
    }

    @Override
    public List<Violation> violations(CompiledSubject compiled) {
        return Effects.gate(lab).violations(Libraries.of(lab).with(compiled.classes()));
    }

    /** The given classes pass the gate too, since the submission can call them. */
    @Override
    public CompiledSubject gated(CompiledSubject compiled) throws Ungradable {
        SortedMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
        Simulated simulated = Effects.of(lab).ofSubmissions();
        try {
            classes.replaceAll((name, bytes) -> simulated.in(bytes));
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw new Ungradable(Verdict.NOT_COMPILED, compiled.name(), e.getMessage() + ": split it");
        }
        Libraries libraries = Libraries.of(lab);
        SortedMap<String, byte[]> gated = Effects.gate(lab).rewrite(libraries.with(classes));
        gated.keySet().removeIf(name -> libraries.has(name) && !classes.containsKey(name));
        return compiled.with(gated);
    }

    @Override
    public Instances load(CompiledSubject compiled) throws Ungradable {
        Part part = lab.exercise();
        if (!compiled.classes().containsKey(compiled.className(part))) {
            throw new Ungradable(
                    Verdict.NOT_FOUND, compiled.name(), part.file() + " declares no class " + part.className());
        }
        try {
            return new LinkedSubject(compiled, Optional.empty());
        } catch (MethodTooLargeException | ClassTooLargeException e) {
            throw new Ungradable(Verdict.NOT_FOUND, compiled.name(), e.getMessage() + ": split it");
        }
    }
}
