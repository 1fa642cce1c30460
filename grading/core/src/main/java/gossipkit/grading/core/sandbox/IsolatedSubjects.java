package gossipkit.grading.core.sandbox;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.course.ActiveCourse;
import gossipkit.grading.core.lab.CheckCatalogue;
import gossipkit.grading.core.lab.CheckInfo;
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
    private final Map<Lab, Boolean> referencePasses = new ConcurrentHashMap<>();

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
        requireFairSandbox(sources, true);
        return LoadedSubject.from(new Origin(sources, compile(sources), this::load));
    }

    /** Ends the compiler's process, which holds a quarter of a grade's memory. */
    @Override
    public LoadedSubject loadLast(SubjectSources sources) throws Ungradable {
        requireFairSandbox(sources, false);
        CompiledSubject compiled = compile(sources);
        compiler.close();
        return LoadedSubject.from(new Origin(sources, compiled, this::load));
    }

    /** @throws Ungradable as {@link #load(SubjectSources)} */
    public CompiledSubject compile(SubjectSources sources) throws Ungradable {
        if (sources.lab().isImported()) {
            sandboxOf(sources.lab()).prepare();
        } else {
            hosts.prepare();
        }
        return compiler.compile(sources);
    }

    private CheckSandbox sandboxOf(Lab lab) {
        return ofImportedLabs.computeIfAbsent(lab, CheckSandbox::new);
    }

    /** Only a course has the reference of an imported lab. Learners may read the reason, so it names no check. */
    private void requireFairSandbox(SubjectSources sources, boolean manyGrades) throws Ungradable {
        Lab lab = sources.lab();
        if (lab.isImported()
                && ActiveCourse.owns(lab.id())
                && !referencePasses.computeIfAbsent(lab, first -> tryReference(lab, manyGrades))) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR,
                    sources.name(),
                    "the lab's own solution fails a check in the sandbox, so nothing was graded."
                            + " The instructor can find the cause with: kit verify --quick --lab " + lab);
        }
    }

    private boolean tryReference(Lab lab, boolean manyGrades) {
        CheckCatalogue checks = CheckCatalogue.of(lab);
        if (manyGrades) {
            sandboxOf(lab).speedUp(() -> reference(lab), checks);
        }
        String hash = ActiveCourse.sourceHash(lab.id(), true).orElseThrow()
                + lab.java()
                + lab.exercise().imported().orElseThrow().limitFactor();
        return sandboxOf(lab).passes(() -> reference(lab), checks, hash);
    }

    /** Runs the reference of an imported lab in the sandbox, and says why each check that it does not pass has failed. */
    public Map<CheckInfo, String> failuresOfReference(CheckCatalogue checks) {
        Lab lab = checks.lab();
        CompiledSubject reference = reference(lab);
        sandboxOf(lab).speedUp(() -> reference, checks);
        return sandboxOf(lab).failures(reference, checks);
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
                lab.isImported()
                        ? new LinkedSubject(compiled, Optional.of(sandboxOf(lab).open(budget)))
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
