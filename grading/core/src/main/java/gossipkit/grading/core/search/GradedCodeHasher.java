package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SourceScanCache;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Hashes the files that a batch would grade, to tell the versions of one submission apart. Comments and layout do not
 * change the hash, so a tutor's remark in the code does not make a new version. Neither does the bonus.
 */
public final class GradedCodeHasher {

    /** The hash of a version in which nothing can be graded. */
    public static final String NONE = "";

    private final StarterCode starter;
    private final List<Submission.Reader<SubjectSources>> searches = new ArrayList<>();
    private final SourceScanCache scans = new SourceScanCache();

    /** @param isBegun false if all graded files are missing, or are the untouched starter */
    public record Summary(String hash, boolean isBegun, boolean isReference) {

        /** Nobody knows what is in such a version, so it may be work. */
        public static final Summary UNREADABLE = new Summary(NONE, true, false);

        private Summary and(Summary more) {
            return new Summary(hash + more.hash, isBegun || more.isBegun, isReference || more.isReference);
        }
    }

    /** The hash covers the lab's classes, the learner's own tests, or both. */
    public GradedCodeHasher(Lab lab, StarterCode starter, boolean classes, boolean tests) {
        this.starter = starter;
        if (classes) {
            searches.add(inventory -> new SourceSearch(inventory).find(List.of(WantedClass.of(lab, lab.exercise()))));
        }
        if (tests) {
            searches.add(inventory -> new TestSearch(inventory).find(lab));
        }
    }

    public String hashOf(Submission version) {
        try {
            return version.open(inventory -> hashOf(inventory, SubjectSources::base));
        } catch (Ungradable reportedIfItIsGraded) {
            return NONE;
        }
    }

    public String hashOf(String name, SourceTree version) throws IOException {
        try {
            return hashOf(inventoryOf(name, version), sources -> sources.base(scans));
        } catch (Ungradable reportedIfItIsGraded) {
            return NONE;
        }
    }

    /** The hash with the bonus, which is what releases up to 1.9.0 have recorded. */
    public String hashWithBonusOf(Submission version) {
        try {
            return version.open(inventory -> hashOf(inventory, UnaryOperator.identity()));
        } catch (Ungradable reportedIfItIsGraded) {
            return NONE;
        }
    }

    /** Searches that version only once. */
    public Summary summaryOf(String name, SourceTree version, Predicate<SubjectSources> isReference)
            throws IOException {
        SubmissionInventory inventory;
        try {
            inventory = inventoryOf(name, version);
        } catch (Ungradable reportedIfItIsGraded) {
            return Summary.UNREADABLE;
        }
        Summary all = new Summary(NONE, false, false);
        for (Submission.Reader<SubjectSources> search : searches) {
            try {
                SubjectSources sources = search.read(inventory).base(scans);
                all = all.and(
                        new Summary(sources.codeHash(scans), !starter.matches(sources), isReference.test(sources)));
            } catch (Ungradable why) {
                all = all.and(new Summary(NONE, why.verdict() != Verdict.NOT_FOUND, false));
            }
        }
        return all;
    }

    private SubmissionInventory inventoryOf(String name, SourceTree version) throws IOException, Ungradable {
        return new SubmissionInventory(name, version, new UnpackLimit(name), scans);
    }

    private String hashOf(SubmissionInventory inventory, UnaryOperator<SubjectSources> graded) throws IOException {
        StringBuilder hashes = new StringBuilder();
        for (Submission.Reader<SubjectSources> search : searches) {
            try {
                hashes.append(graded.apply(search.read(inventory)).codeHash(scans));
            } catch (Ungradable reportedIfItIsGraded) {
                hashes.append(NONE);
            }
        }
        return hashes.toString();
    }
}
