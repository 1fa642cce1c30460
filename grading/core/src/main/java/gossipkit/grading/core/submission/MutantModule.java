package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** The module of the mutants, which is not part of a learner's kit: so the grader asks for it at run time only. */
public interface MutantModule {

    /**
     * What {@link #openOrWrite} did.
     *
     * @param open whether the mutant's folder lies open now; else its diff is written
     * @param misfits the hunks of an older diff that no longer fit, and so are not in the folder
     */
    record Opened(boolean open, List<String> misfits) {}

    /**
     * What became of the diffs. A diff of the kit's own tests has its path in the checkout as its id.
     *
     * @param same the ids of those that are as they were
     * @param rewritten the ids of those that were updated
     * @param stuck what is wrong with each that no longer fits, by its id; they are as they were
     */
    record Refreshed(List<String> same, List<String> rewritten, SortedMap<String, String> stuck) {

        /** Whether {@code mutants --new} can open the diff with that id. */
        public static boolean isMutant(String id) {
            return !id.contains("/");
        }
    }

    /**
     * The same with the mutants of a course.
     *
     * @param ofCourse their diffs, each with the name of its lab
     * @throws UsageError if a diff is not as it must be
     */
    MutantModule with(SortedMap<Path, String> ofCourse);

    /** The jars or folders with the classes that apply a diff, which a package that grades tests needs. */
    List<Path> codeSources();

    /**
     * The mutants of all labs, those of an exercise sheet first.
     *
     * @throws UsageError if their catalogue is broken
     */
    List<KnownMutant> list();

    /**
     * The files of a reference with that mistake in them.
     *
     * @param solution where the reference is
     * @throws UsageError if the mutant's diff does not fit the reference
     * @throws IOException if that cannot be read
     */
    SortedMap<String, String> sources(KnownMutant mutant, Path solution) throws IOException;

    /**
     * Those of the mutants whose diff does not apply to a reference that a course has changed, or then does not compile.
     *
     * @throws UsageError if that reference itself does not compile
     */
    List<KnownMutant> misfits(KitFolder kit, Lab lab, List<KnownMutant> mutants);

    /**
     * The text of the diff that turns a reference into those edited files.
     *
     * @param header the lines that say what the mutant is
     * @throws UsageError if no diff can be made of it
     */
    String diff(String id, List<String> header, SortedMap<String, String> reference, SortedMap<String, String> edited);

    /**
     * Lays out {@code mutants/drafts/ID}; or, if it lies there, makes the diff out of it.
     *
     * @throws UsageError if no diff can be made of it yet
     */
    Opened openOrWrite(KitFolder kit, Lab lab, String id);

    /**
     * Lays all diffs onto the reference of today.
     *
     * @throws UsageError if there is no reference, or the diffs cannot be written
     */
    Refreshed refresh(KitFolder kit, Lab lab);
}
