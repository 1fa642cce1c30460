package gossipkit.grading.core.search;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.compiler.LabKind;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.KnownMutants;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The code that a command works on. {@link Subjects#parse} makes a subject from a command-line argument. */
public sealed interface Subject {

    String argument();

    Lab lab();

    /**
     * @throws gossipkit.grading.core.base.UsageError if this kit lacks the subject's folder
     * @throws Ungradable if the subject has no class of a lab, or more than one, or none that can be read
     */
    SubjectSources sources() throws Ungradable;

    /** True for the kit's code and for the user's own class. False for a path, which may hold anybody's code. */
    default boolean isOfKit() {
        return !(this instanceof AtPath);
    }

    /** Refuses a learner's code in a tests-only lab. Its teacher may still run the checks on the reference and mutants. */
    default void requireGradableBy(String command) {
        if (this instanceof Starter || this instanceof AtPath) {
            lab().requireCodeFor(command);
        }
    }

    /** The class in the exercise folder: the starter, or what the learner has made of it. */
    record Starter(String argument, Lab lab, Path folder, KitFolder kit) implements Subject {

        static final String OF_FLAGSHIP = "exercise";

        /** How a command line names the learner's class. The default lab, the flagship, has a name of its own. */
        public static String argumentFor(Lab lab) {
            return lab.equals(Labs.flagship()) ? OF_FLAGSHIP : lab.id();
        }

        /** The folder to search for sources. With {@link MisplacedCode} it is the whole handout, as in a batch. */
        public Path searched() {
            return new MisplacedCode(kit, lab).exists() ? kit.root() : folder;
        }

        @Override
        public SubjectSources sources() throws Ungradable {
            Path searched = searched();
            if (LabKind.of(lab).allowsUngradableStarter() && !Files.isDirectory(searched)) {
                // If learners create all classes, the folder is empty at first, and git does not keep it.
                throw new Ungradable(
                        Verdict.NOT_FOUND,
                        argument,
                        "there is no " + lab.exercise().file() + " in " + folder);
            }
            return SubjectFinder.inKit(argument, lab, searched);
        }
    }

    record Reference(String argument, Lab lab, Path folder) implements Subject {

        static final String OF_FLAGSHIP = "solution";
        static final String PREFIX = "solution:";

        public static String argumentFor(Lab lab) {
            return lab.equals(Labs.flagship()) ? OF_FLAGSHIP : PREFIX + lab;
        }

        @Override
        public SubjectSources sources() throws Ungradable {
            return SubjectFinder.inKit(argument, lab, folder);
        }
    }

    /** The reference with one deliberate bug. It includes the bonus class only if the bug is there. */
    record Mutant(KnownMutant mutant, KnownMutants catalogue) implements Subject {

        @Override
        public String argument() {
            return mutant.argument();
        }

        @Override
        public Lab lab() {
            return mutant.lab();
        }

        @Override
        public SubjectSources sources() throws Ungradable {
            return catalogue.gradedSources(mutant);
        }
    }

    /**
     * A folder, an archive or a file. Only its content tells the lab, so it is read when the argument is parsed.
     *
     * @param lab the lab of the sources; if there are none, the requested lab, or else the default lab
     * @param found the sources at the time of parsing
     * @param problem why the path cannot be graded, if no sources were found
     */
    record AtPath(String argument, Lab lab, Optional<SubjectSources> found, Optional<Ungradable> problem)
            implements Subject {

        @Override
        public SubjectSources sources() throws Ungradable {
            return found.orElseThrow(problem::orElseThrow);
        }
    }
}
