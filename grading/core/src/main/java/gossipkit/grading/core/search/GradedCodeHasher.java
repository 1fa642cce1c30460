package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.SourceOutline;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hashes the files that a batch would grade, to tell the versions of one submission apart. Comments and layout do not
 * change the hash, so a tutor's remark in the code does not make a new version.
 */
public final class GradedCodeHasher {

    /** The hash of a version in which nothing can be graded. */
    public static final String NONE = "";

    private final List<Submission.Reader<SubjectSources>> searches = new ArrayList<>();
    private final Map<ByteBuffer, SourceOutline> outlines = new HashMap<>();

    /** The hash covers the lab's classes, the learner's own tests, or both. */
    public GradedCodeHasher(Lab lab, boolean classes, boolean tests) {
        if (classes) {
            searches.add(inventory -> new SourceSearch(inventory).find(List.of(WantedClass.of(lab, lab.exercise()))));
        }
        if (tests) {
            searches.add(inventory -> new TestSearch(inventory).find(lab));
        }
    }

    public String hashOf(Submission version) {
        try {
            return version.open(this::hashOf);
        } catch (Ungradable reportedIfItIsGraded) {
            return NONE;
        }
    }

    public String hashOf(String name, SourceTree version) throws IOException {
        try {
            return hashOf(new SubmissionInventory(name, version, new UnpackLimit(name), outlines));
        } catch (Ungradable reportedIfItIsGraded) {
            return NONE;
        }
    }

    private String hashOf(SubmissionInventory inventory) throws IOException {
        StringBuilder hashes = new StringBuilder();
        for (Submission.Reader<SubjectSources> search : searches) {
            try {
                hashes.append(search.read(inventory).codeHash());
            } catch (Ungradable reportedIfItIsGraded) {
                hashes.append(NONE);
            }
        }
        return hashes.toString();
    }
}
