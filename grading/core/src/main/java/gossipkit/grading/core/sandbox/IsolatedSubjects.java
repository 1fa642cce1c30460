package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Loads untrusted submissions: each runs in a process of its own, in the best box of this machine. */
public final class IsolatedSubjects implements SubjectLoader, AutoCloseable {

    private final TemporaryFolder folder;
    private final Box box;
    private final CompilerProcess compiler;
    private final SpareHost hosts;
    private final Map<Lab, SubmissionHosting> byLab = new ConcurrentHashMap<>();
    private final Map<Lab, Boolean> referencePasses = new ConcurrentHashMap<>();

    private IsolatedSubjects(TemporaryFolder folder, Duration callLimit) {
        this.folder = folder;
        this.box = new Boxes(jar()).best();
        this.compiler = new CompilerProcess(Jvm.compiler(folder.path()));
        this.hosts = new SpareHost(
                Hosts.startedBy(Jvm.host(box, jar()), callLimit),
                Hosts.startedBy(Jvm.optimisingHost(box, jar()), callLimit));
    }

    /**
     * Prepares what a host needs, and finds out which boxes there are.
     *
     * @throws GraderFault if there is no room for temporary files
     */
    public static IsolatedSubjects start() {
        return withCallLimit(Limits.COMPUTING_OF_CALL);
    }

    /** For the kit's tests: a call in a built-in lab gets that much CPU time. Reports still name the usual limit. */
    public static IsolatedSubjects withCallLimit(Duration callLimit) {
        return new IsolatedSubjects(HostFolder.with(HostArchive::install), callLimit);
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
        requireFairSandbox(sources, true);
        return loadUnguarded(sources);
    }

    /** As {@link #load(SubjectSources)}, without first asking whether the reference passes here. */
    public LoadedSubject loadUnguarded(SubjectSources sources) throws Ungradable {
        return LoadedSubject.from(new SubjectOrigin(sources, compile(sources), this::load));
    }

    /** Ends the compiler's process, which holds a quarter of a grade's memory. */
    @Override
    public LoadedSubject loadLast(SubjectSources sources) throws Ungradable {
        requireFairSandbox(sources, false);
        CompiledSubject compiled = compile(sources);
        compiler.close();
        return LoadedSubject.from(new SubjectOrigin(sources, compiled, this::load));
    }

    /** @throws Ungradable as {@link #load(SubjectSources)} */
    public CompiledSubject compile(SubjectSources sources) throws Ungradable {
        hostingOf(sources.lab()).prepare();
        return compiler.compile(sources);
    }

    private SubmissionHosting hostingOf(Lab lab) {
        return byLab.computeIfAbsent(
                lab, first -> SubmissionHosting.Kind.of(lab).open(lab, hosts));
    }

    /**  Learners may read the reason, so it names no check. */
    private void requireFairSandbox(SubjectSources sources, boolean manyGrades) throws Ungradable {
        Lab lab = sources.lab();
        if (!referencePasses.computeIfAbsent(
                lab, first -> hostingOf(lab).canPassHere(() -> reference(lab), manyGrades))) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR,
                    sources.name(),
                    "the lab's own solution fails a check in the sandbox, so nothing was graded."
                            + " The instructor can find the cause with: kit verify --quick --lab " + lab);
        }
    }

    private CompiledSubject reference(Lab lab) {
        return Ungradable.orFault(
                () -> compiler.compile(new Subjects().reference(lab).sources()));
    }

    /** Starts what {@link #compile} has made. */
    public LoadedSubject load(CompiledSubject compiled) {

        Budget budget = new Budget();
        Lab lab = compiled.lab();
        return new LoadedSubject(
                compiled.name(),
                lab,
                isolation(),
                hostingOf(lab).start(compiled, lab.exercise(), budget),
                compiled.bonus().map(bonus -> hosts.start(bonus, lab.bonus().orElseThrow(), budget)),
                budget);
    }

    @Override
    public void close() {
        hosts.close();
        byLab.values().stream().filter(own -> own != hosts).forEach(SubmissionHosting::close);
        compiler.close();
        // A compiler that was killed leaves its own files there.
        folder.close();
    }
}
