package gossipkit.grading.report.platform;

import gossipkit.grading.core.lab.CourseTerms;
import java.util.ArrayList;
import java.util.List;

/**
 * How much of a course's final mark the autograder on a platform can compute. Any code is always graded.
 *
 * @param tests whether it can grade learners' tests, which takes the reference and the mutants
 * @param lateness whether it has a hand-in time that learners cannot forge
 */
public record MarkCoverage(CourseTerms terms, boolean tests, boolean lateness) {

    /** The parts of the mark that the platform cannot grade. */
    public List<String> missingParts() {
        return terms.parts().keySet().stream().filter(part -> !grades(part)).toList();
    }

    /** How many of the final mark's 100 points the platform can award. */
    public int points() {
        return 100 - missingParts().stream().mapToInt(terms.parts()::get).sum();
    }

    private boolean grades(String part) {
        return part.equals("code") || tests && part.equals("tests");
    }

    /** What the result leaves out, a line each; empty if it is the final mark. */
    public List<String> omissions() {
        List<String> lines = new ArrayList<>();
        if (!missingParts().isEmpty()) {
            List<String> graded =
                    terms.parts().keySet().stream().filter(this::grades).toList();

            lines.add((graded.isEmpty() ? "feedback" : String.join(" and ", graded)) + " only: " + points()
                    + " of the 100 points of the final mark; parts graded separately: "
                    + String.join(", ", missingParts()));
        }
        if (terms.late().isPresent() && !lateness) {
            lines.add("this score is before lateness: late days count only in the final mark");
        }
        return lines;
    }
}
