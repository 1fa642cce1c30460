package gossipkit.grading.instructor.exam;

import gossipkit.grading.core.base.CodeSources;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.CompiledSubject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Subjects;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.instructor.mutation.Samples;
import gossipkit.grading.remote.disguise.GossipProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Makes all implementations that tests are run on, each in the same package and in disguise. */
public final class Implementations {

    private static final String OF_REFERENCE = "gossipkit.solution.swim";
    private static final String OF_ALL = "gossipkit.exercise.swim";

    private final KitFolder kit;
    private final Subjects subjects;
    private final SortedMap<String, byte[]> disguise;
    private List<Implementation> right;

    /** @param kit has the reference, its variants and its mutants, or else nothing can be made */
    public Implementations(KitFolder kit) {
        this.kit = kit;
        this.subjects = new Subjects(kit);
        this.disguise = disguise();
    }

    /**
     * What the reference is made of.
     *
     * @throws UsageError if this kit has none
     */
    public SubjectSources reference() {
        try {
            return subjects.reference(Labs.flagship()).sources();
        } catch (Ungradable why) {
            throw new GraderFault("the reference cannot be read: " + why.reason(), why);
        }
    }

    /** The right ones, the reference first. */
    public List<Implementation> right() {
        if (right == null) {
            right = Samples.right(Labs.flagship(), kit).stream()
                    .map(sources -> of(sources, Optional.empty()))
                    .toList();
        }
        return right;
    }

    /** A mutant of the catalogue. */
    public Implementation of(KnownMutant mutant) {
        try {
            return of(subjects.mutant(mutant).sources(), Optional.of(mutant));
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    /** Sources of the kit's own, with that mistake in them or none. */
    Implementation of(SubjectSources sources, Optional<KnownMutant> mutant) {
        try {
            return new Implementation(sources.name(), mutant, compiled(sources));
        } catch (Ungradable why) {
            throw why.asFault();
        }
    }

    private CompiledSubject compiled(SubjectSources sources) throws Ungradable {
        TreeMap<String, String> files = new TreeMap<>(sources.files());
        files.replaceAll((file, text) -> text.replace(OF_REFERENCE, OF_ALL));
        return disguised(subjects.compileWithoutLines(new SubjectSources(sources.name(), sources.lab(), files)));
    }

    /** The class that members are made of is that of the disguise; it finds the implementation's beside it. */
    private CompiledSubject disguised(CompiledSubject compiled) {
        TreeMap<String, byte[]> classes = new TreeMap<>(compiled.classes());
        classes.putAll(disguise);
        return new CompiledSubject(compiled.name(), compiled.lab(), GossipProtocol.class.getPackageName(), classes);
    }

    private static SortedMap<String, byte[]> disguise() {
        try {
            return CodeSources.packageOf(GossipProtocol.class);
        } catch (IOException e) {
            throw new GraderFault("the kit's own classes cannot be read: " + e.getMessage(), e);
        }
    }
}
