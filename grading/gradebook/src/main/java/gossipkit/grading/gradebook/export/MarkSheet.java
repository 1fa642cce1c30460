package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.result.Points;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Plural;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.report.marking.Mark;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of a gradebook that the screen summary and the cohort report show. All text in it is safe to print.
 *
 * @param problems the submissions that fit nobody, and then the learners whose mark is not written
 * @param notices sorted by kind
 * @param authors the learners, by the name of their submission
 * @param total a sentence that says how many learners have passed, have not passed, or have no mark
 * @param points the final marks of all learners who have one, the lowest first
 */
public record MarkSheet(
        List<Problem> problems,
        List<ListedNotice> notices,
        Map<String, List<Author>> authors,
        String total,
        List<Points> points,
        Upload upload) {

    public enum Upload {
        NONE,
        GRADEBOOK,
        CANVAS,
        MOODLE
    }

    /**
     * @param name as on the roster, or else the submission's
     * @param written whether the mark goes to the platform
     */
    public record Author(String name, Optional<Mark> mark, boolean written) {}

    static MarkSheet of(
            Roster roster,
            List<LearnerResult> results,
            List<Problem> problems,
            List<ListedNotice> notices,
            Upload upload) {
        Map<String, List<Author>> authors = new HashMap<>();
        for (LearnerResult result : results) {
            String label = Harmless.name(roster.labelOf(result.learner()));
            for (Submission submission : result.submissions()) {
                String key = Harmless.name(submission.name());
                authors.computeIfAbsent(key, first -> new ArrayList<>())
                        .add(new Author(roster.format().isPresent() ? label : key, result.mark(), result.isWritten()));
            }
        }
        List<Points> points = results.stream()
                .flatMap(result -> result.mark().stream())
                .map(Mark::points)
                .sorted()
                .toList();
        return new MarkSheet(problems, notices, authors, total(results, notices), points, upload);
    }

    private static String total(List<LearnerResult> results, List<ListedNotice> notices) {
        List<Mark> marks =
                results.stream().flatMap(result -> result.mark().stream()).toList();
        long passed = marks.stream().filter(Mark::passed).count();
        long unmatched = notices.stream()
                .filter(listed -> listed.kind() == Notice.Kind.UNMATCHED)
                .count();
        return Plural.counted(results.size(), "learner", "learners") + ": " + passed + " passed, "
                + (marks.size() - passed) + " not passed, " + (results.size() - marks.size()) + " without a mark"
                + (unmatched == 0
                        ? ""
                        : "; " + Plural.counted(unmatched, "submission fits", "submissions fit") + " nobody");
    }

    public Map<Notice.Kind, List<ListedNotice>> noticesByKind() {
        return notices.stream().collect(Collectors.groupingBy(ListedNotice::kind, TreeMap::new, Collectors.toList()));
    }

    /** This sheet with pseudonyms (by printable submission name), and without the roster's revealing order. */
    public MarkSheet anonymous(Map<String, String> pseudonyms) {
        Map<String, List<Author>> anonymousAuthors = new HashMap<>();
        pseudonyms.forEach((name, pseudonym) -> anonymousAuthors.put(
                pseudonym,
                authorsOf(name).stream()
                        .map(author -> new Author(pseudonym, author.mark, author.written))
                        .toList()));
        List<ListedNotice> anonymousNotices = notices.stream()
                .map(listed -> listed.anonymous(pseudonyms))
                .sorted(Comparator.comparing(ListedNotice::kind)
                        .thenComparing(ListedNotice::whoText)
                        .thenComparing(ListedNotice::markText))
                .toList();
        return new MarkSheet(List.of(), anonymousNotices, anonymousAuthors, total, points, upload);
    }

    /** The final mark of each author of a submission, or just one if they all have the same. */
    public String marksOf(String submission) {
        List<String> marks = authorsOf(Harmless.name(submission)).stream()
                .map(author -> author.mark
                        .map(mark -> mark.points() + (author.written ? "" : " (not written)"))
                        .orElse("no mark"))
                .toList();
        return marks.stream().distinct().count() == 1 ? marks.get(0) : String.join(", ", marks);
    }

    /** The lowest final mark among the authors of a submission, if any has a mark. */
    public Optional<Points> lowestMarkOf(String submission) {
        return authorsOf(Harmless.name(submission)).stream()
                .flatMap(author -> author.mark.map(Mark::points).stream())
                .min(Comparator.naturalOrder());
    }

    /** The authors of a submission; empty if the roster does not identify them. */
    public List<Author> authorsOf(String submission) {
        return authors.getOrDefault(submission, List.of());
    }
}
