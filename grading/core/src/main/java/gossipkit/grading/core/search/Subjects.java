package gossipkit.grading.core.search;

import gossipkit.grading.core.base.Isolation;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.compiler.SubjectClass;
import gossipkit.grading.core.compiler.SubjectCompiler;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.Bonus;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.Instances;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.SubjectLoader;
import gossipkit.grading.core.submission.SubjectOrigin;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.tests.purity.Gate;
import gossipkit.tests.purity.Violation;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * The path from a SUBJECT to something that can be graded: find its sources, compile them, put traps in the place of
 * forbidden code, load it. Nothing of the subject runs before its first member is made.
 */
public final class Subjects implements SubjectLoader {

    private final SubjectCompiler compiler = new SubjectCompiler();
    private KitFolder kit;
    private KnownMutants mutants;

    /** Those of the kit that this runs in. It is looked for at first use: the compiler's process has none. */
    public Subjects() {}

    /** Subjects by path, and the ones that come with that kit. */
    public Subjects(KitFolder kit) {
        this.kit = kit;
    }

    /** The kit's folder. */
    public synchronized KitFolder kit() {
        if (kit == null) {
            kit = KitFolder.find();
        }
        return kit;
    }

    /** The kit's catalogue of mistakes, which is read once. */
    public synchronized KnownMutants mutants() {
        if (mutants == null) {
            mutants = new KnownMutants(kit());
        }
        return mutants;
    }

    /**
     * @param argument {@code exercise}, a lab, {@code solution}, {@code solution:LAB}, {@code mutant:ID}, or a path
     * @throws gossipkit.grading.core.base.UsageError if there is no such lab, mutant or path
     */
    public Subject parse(String argument) {
        return new SubjectFinder(kit(), mutants(), Path.of("")).parse(argument);
    }

    /**
     * The code of that lab in a subject that can hold several labs: {@code exercise}, {@code solution} or a path. A
     * subject that has only another lab's code is returned as it is.
     */
    public Subject inLab(Subject subject, Lab lab) {
        return new SubjectFinder(kit(), mutants(), Path.of("")).inLab(subject, lab);
    }

    /** The learner's class of that lab. */
    public Subject starter(Lab lab) {
        return new Subject.Starter(Subject.Starter.argumentFor(lab), lab, kit().exercise(lab), kit());
    }

    /** The reference of that lab. */
    public Subject reference(Lab lab) {
        return new Subject.Reference(Subject.Reference.argumentFor(lab), lab, kit().solution(lab));
    }

    /** The reference with that mistake. */
    public Subject mutant(KnownMutant mutant) {
        return new Subject.Mutant(mutant, mutants());
    }

    @Override
    public LoadedSubject load(SubjectSources sources) throws Ungradable {
        return LoadedSubject.from(new SubjectOrigin(sources, compile(sources), this::load));
    }

    @Override
    public LoadedSubject loadLast(SubjectSources sources, Consumer<SubjectOrigin> early) throws Ungradable {
        CompiledSubject base = compileTogether(sources.base());
        early.accept(new SubjectOrigin(sources.base(), base, this::load));
        return LoadedSubject.from(new SubjectOrigin(sources, withBonus(base, sources), this::load));
    }

    /** Parses, reads and loads. */
    public LoadedSubject load(String argument) throws Ungradable {
        return load(find(argument));
    }

    /** The sources that an argument names, as they are now. */
    public SubjectSources find(String argument) throws Ungradable {
        return parse(argument).sources();
    }

    /**
     * The sources at a path, whatever it is called.
     *
     * @throws gossipkit.grading.core.base.UsageError if it is neither a folder, nor a zip, nor a .java file
     * @throws Ungradable as {@link Subject#sources}
     */
    public SubjectSources find(Path path) throws Ungradable {
        return SubjectFinder.at(path);
    }

    /** The sources in a folder of that lab. Another lab may have a class of the same name. */
    public SubjectSources find(Lab lab, Path folder) throws Ungradable {
        return SubjectFinder.inKit(folder.getFileName().toString(), lab, folder);
    }

    /**
     * Compiles sources from anywhere, and passes them through the {@link Gate}: first the base alone, then all of it once more if
     * there is a bonus. What is wrong with the bonus is no fault of the base.
     *
     * @throws Ungradable if the base does not compile, lies in the wrong package, or cannot be checked
     */
    public CompiledSubject compile(SubjectSources sources) throws Ungradable {
        return withBonus(compileTogether(sources.base()), sources);
    }

    private CompiledSubject withBonus(CompiledSubject base, SubjectSources sources) throws Ungradable {
        return base.with(Bonus.in(sources).then(this::compileTogether));
    }

    /**
     * Compiles base and bonus as one.
     *
     * @throws Ungradable as {@link #compile}, for the fault of either
     */
    public CompiledSubject compileTogether(SubjectSources sources) throws Ungradable {
        CompiledSubject compiled = compileWithoutGate(sources);
        CompiledSubject withTraps = LabKind.of(compiled.lab()).gated(compiled);
        requireAllowed(withTraps);
        return withTraps;
    }

    /**
     * Base and bonus as javac makes them, for a tool that changes the kit's own classes.
     *
     * @throws Ungradable if they do not compile
     */
    public CompiledSubject compileWithoutGate(SubjectSources sources) throws Ungradable {
        return compiler.compile(sources);
    }

    /** @throws Ungradable if the classes have forbidden code that is not behind a trap */
    public static void requireAllowed(CompiledSubject compiled) throws Ungradable {
        List<Violation> violations = LabKind.of(compiled.lab()).violations(compiled);
        if (!violations.isEmpty()) {
            throw new Ungradable(
                    Verdict.FORBIDDEN,
                    compiled.name(),
                    SubjectCompiler.listed(violations, one -> one.use() + ": " + one.because()));
        }
    }

    /**
     * Loads compiled classes, each time in a new class loader: what is static in one is not in the other.
     *
     * @param compiled what {@link #compile} made
     * @throws Ungradable if there is no usable class of the lab among them
     */
    public LoadedSubject load(CompiledSubject compiled) throws Ungradable {
        Lab lab = compiled.lab();
        return new LoadedSubject(
                compiled.name(),
                lab,
                Isolation.NONE,
                LabKind.of(lab).load(compiled),
                compiled.bonus().then(this::loadBonus),
                new Budget());
    }

    /**
     * Loads the bonus, in a class loader of its own.
     *
     * @param compiled what {@link #compileTogether} made
     * @throws Ungradable if there is no usable second class among the classes
     */
    public Instances loadBonus(CompiledSubject compiled) throws Ungradable {
        return new SubjectClass(compiled, compiled.lab().bonus().orElseThrow()).load();
    }
}
