package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.LatePolicy;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.MarkingScheme;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Marking schemes for tests. */
public final class Schemes {
    private Schemes() {}

    /** A scheme without parts, in which 70 points pass and a late day costs 10. */
    public static MarkingScheme plain(MarkingScheme.Work work) {
        return new MarkingScheme(work, 70, Map.of(), LatePolicy.DEFAULT, Optional.empty());
    }

    /** A gradebook of that scheme for a download without a roster. */
    public static Gradebook plainGradebook(SubmissionDownload download, MarkingScheme.Work work) {
        List<Submission> all = download.submissions();
        SubmissionAuthors owners = new SubmissionAuthors(Roster.of(all), all, download, Origins.UNKNOWN);
        return new Gradebook(ledger(owners, new Adjustments(owners), plain(work), false), Optional.empty());
    }

    /** The ledger of a course without a deadline. */
    public static Ledger ledger(
            SubmissionAuthors owners, Adjustments entries, MarkingScheme scheme, boolean lateFromRoster) {
        Policy policy = Policy.of(scheme, CourseTerms.NONE, lateFromRoster, false);
        return new LedgerReader(owners, entries, policy, CodeReader.NONE, Optional.empty()).read();
    }
}
