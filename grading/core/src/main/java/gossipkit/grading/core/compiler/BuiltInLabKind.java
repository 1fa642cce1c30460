package gossipkit.grading.core.compiler;

import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.SubjectPackage;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.ForbiddenCall;
import gossipkit.tests.purity.Gate;
import gossipkit.tests.purity.Violation;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/** Compiles, gates and loads subjects of a lab that is not imported. Its checks call one class through an interface. */
record BuiltInLabKind(Lab lab) implements LabKind {

    @Override
    public CompiledSubject compile(Javac javac, SubjectSources sources, CompilerMessages messages) throws Ungradable {
        SortedMap<String, String> files = new TreeMap<>(moved(sources.files()));
        UnusedImports imports = new UnusedImports();
        CompilerMessages latestMessages = messages;
        // Compile again for as long as there are imports with errors to remove.
        while (true) {
            try {
                return compileOnce(javac, new SubjectSources(sources.name(), lab, files), latestMessages)
                        .withRemarks(imports.remarks());
            } catch (Ungradable why) {
                if (!imports.removeFrom(files, latestMessages)) {
                    imports.correct(messages, latestMessages);
                    throw why;
                }
            }
            latestMessages = new CompilerMessages(SubjectCompiler.AVAILABLE, lab);
        }
    }

    private CompiledSubject compileOnce(Javac javac, SubjectSources sources, CompilerMessages messages)
            throws Ungradable {
        AtomicReference<String> packageName = new AtomicReference<>();
        SortedMap<String, byte[]> classes = javac.compile(
                sources,
                files -> MemoryFiles.vocabularyOnly(files, lab),
                // Check the package before types are resolved: in the wrong package, every type may cause an error.
                units -> packageName.set(SubjectPackage.of(sources, units)),
                messages);
        return new CompiledSubject(sources.name(), lab, packageName.get(), classes);
    }

    @Override
    public List<Violation> violations(CompiledSubject compiled) {
        return gate().violations(compiled.classes());
    }

    private Gate gate() {
        return new Gate(lab.vocabulary(), lab.exercise().constructor(), ForbiddenCall.class);
    }

    @Override
    public CompiledSubject gated(CompiledSubject compiled) {
        return compiled.with(gate().rewrite(compiled.classes()));
    }

    @Override
    public Instances load(CompiledSubject compiled) throws Ungradable {
        return new SubjectClass(compiled, lab.exercise()).load();
    }
}
