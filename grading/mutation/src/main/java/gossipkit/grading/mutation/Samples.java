package gossipkit.grading.mutation;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Implementations of a lab that were written to try its checks on. */
public final class Samples {

    /** The trivial one that must earn nothing at all. */
    private static final String EMPTIEST = "do-nothing";

    private Samples() {}

    /** Those that take no effort, and so must earn next to nothing; the emptiest first. */
    public static List<SubjectSources> trivial(Lab lab, KitFolder kit, Subjects subjects) {
        return in(lab, kit.trivial(lab), subjects).stream()
                .sorted(Comparator.comparing(sources -> !sources.name().equals(EMPTIEST)))
                .toList();
    }

    /** Correct ones, as unlike the reference as the rules permit. Those that break a course's added rule are left out. */
    public static List<SubjectSources> variants(Lab lab, KitFolder kit, Subjects subjects) {
        List<SubjectSources> all = in(lab, kit.variants(lab), subjects);
        // A package has only those that were left.
        return kit.isOnPlatform()
                ? all
                : all.stream()
                        .filter(new AddedRuleTrial(subjects, lab)::isPassedBy)
                        .toList();
    }

    /** The names of the folders of the {@link #variants}. */
    public static List<String> namesOfVariants(Lab lab, KitFolder kit) {
        return variants(lab, kit, new Subjects(kit)).stream()
                .map(SubjectSources::name)
                .toList();
    }

    private static List<SubjectSources> in(Lab lab, Path samples, Subjects subjects) {
        List<SubjectSources> found = new ArrayList<>();
        try {
            for (Path folder : folders(samples)) {
                found.add(subjects.find(lab, folder));
            }
        } catch (Ungradable e) {
            throw new GraderFault("the samples in " + samples + " cannot be read: " + e.getMessage(), e);
        }
        return found;
    }

    /** The folder of each sample, sorted. Empty if their parent does not exist. */
    public static List<Path> folders(Path samples) {
        return CourseFolder.entries(samples).stream().filter(Files::isDirectory).toList();
    }
}
