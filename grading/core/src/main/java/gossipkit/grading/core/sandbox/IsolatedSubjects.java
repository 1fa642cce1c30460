package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LinkedSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Origin;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Loads untrusted submissions: each runs in a process of its own, in the best box of this machine. */
public final class IsolatedSubjects implements SubjectLoader, AutoCloseable {

    private final TemporaryFolder folder;
    private final Box box;
    private final CompilerProcess compiler;
    private final SpareHost hosts;
    private final Map<Lab, CheckSandbox> ofImportedLabs = new ConcurrentHashMap<>();

    private IsolatedSubjects(TemporaryFolder folder) {
        this.folder = folder;
        this.box = new Boxes(jar()).best();
        this.compiler = new CompilerProcess(Jvm.compiler(folder.path()));
        this.hosts = new SpareHost(Hosts.startedBy(Jvm.host(box, jar())));
    }

    /**
     * Prepares what a host needs, and finds out which boxes there are.
     *
     * @throws GraderFault if there is no room for temporary files
     */
    public static IsolatedSubjects start() {
        return new IsolatedSubjects(HostFolder.with(HostArchive::install));
    }

    private Path jar() {
        return folder.path().resolve(HostArchive.JAR);
    }

    /** Where its temporary files are. */
    Path folder() {
        return folder.path();
    }

    /** The box that submissions run in. */
    public Box box() {
        return box;
    }

    /** The same for a report. */
    public Isolation isolation() {
        return Isolation.process(box.level(), "the submission ran in a separate process " + box.protection());
    }

    /**
     * Compiles and starts a submission.
     *
     * @throws Ungradable as {@link Subjects#compile} and {@link Subjects#load(CompiledSubject)}
     */
    @Override
    public LoadedSubject load(SubjectSources sources) throws Ungradable {
        return LoadedSubject.from(new Origin(sources, compile(sources), this::load));
    }

    /** Ends the compiler's process, which holds a quarter of a grade's memory. */
    @Override
    public LoadedSubject loadLast(SubjectSources sources) throws Ungradable {
        CompiledSubject compiled = compile(sources);
        compiler.close();
        return LoadedSubject.from(new Origin(sources, compiled, this::load));
    }

    /** @throws Ungradable as {@link #load(SubjectSources)} */
    public CompiledSubject compile(SubjectSources sources) throws Ungradable {
        if (!sources.lab().isImported()) {
            hosts.prepare();
        }
        return compiler.compile(sources);
    }

    /** Starts what {@link #compile} has made. */
    public LoadedSubject load(CompiledSubject compiled) {

        Budget budget = new Budget();
        Lab lab = compiled.lab();
        return new LoadedSubject(
                compiled.name(),
                lab,
                isolation(),
                lab.isImported()
                        ? new LinkedSubject(
                                compiled,
                                Optional.of(ofImportedLabs
                                        .computeIfAbsent(lab, CheckSandbox::new)
                                        .open(budget)))
                        : new RemoteInstances(hosts, compiled, lab.exercise(), budget),
                compiled.bonus()
                        .map(bonus ->
                                new RemoteInstances(hosts, bonus, lab.bonus().orElseThrow(), budget)),
                budget);
    }

    @Override
    public void close() {
        hosts.close();
        ofImportedLabs.values().forEach(CheckSandbox::close);
        compiler.close();
        // A compiler that was killed leaves its own files there.
        folder.close();
    }
}
