package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.time.LocalDateTime;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A commit as the test knows it. Two repositories share a commit if they have the same object. */
final class Revision {

    /** @param score also identifies the code */
    record Code(int score, boolean compiles) {
        static final Code STARTER = new Code(Upload.STARTER, true);
        static final Code SOLUTION = new Code(99, true);

        String source() {
            String source = new Upload(LocalDateTime.MIN, score, "").source();
            return compiles ? source : StoredScores.withTypo(source);
        }

        int earned() {
            return compiles ? score : 0;
        }
    }

    /** The author's date and the committer's, which a rebase sets anew. */
    record Dates(LocalDateTime written, LocalDateTime committed) {
        static Dates of(LocalDateTime time) {
            return new Dates(time, time);
        }
    }

    final String label;
    final Code code;
    final String author;
    final Dates dates;
    final List<Revision> parents;

    /** This commit and its ancestors, parents first. */
    final Set<Revision> history = new LinkedHashSet<>();

    Revision(String label, Code code, String author, Dates dates, List<Revision> parents) {
        this.label = label;
        this.code = code;
        this.author = author;
        this.dates = dates;
        this.parents = parents;
        parents.forEach(parent -> history.addAll(parent.history));
        history.add(this);
    }

    boolean descendsFrom(Revision other) {
        return other != this && history.contains(other);
    }

    @Override
    public String toString() {
        return "%s%s %d%s by %s, dated %s%s"
                .formatted(
                        label,
                        parents.stream().map(parent -> parent.label).toList(),
                        code.score,
                        code.compiles ? "" : " with a typo",
                        author,
                        dates.committed,
                        dates.written.equals(dates.committed) ? "" : ", written " + dates.written);
    }
}
