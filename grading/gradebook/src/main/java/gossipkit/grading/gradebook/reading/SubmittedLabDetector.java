package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Detects which lab the submissions of a batch are for. Graded as another lab, they would all get 0.
 *
 * @param tests whether the learners' own tests are graded, and not their code
 */
public record SubmittedLabDetector(List<Submission> submissions, boolean tests) {

    /** A lab is chosen only if it has more than this many times the submissions of the runner-up. */
    private static final int LEAD_FACTOR = 2;

    /** The lab that clearly most submissions are for. Throws a {@link UsageError} if there is none. */
    public Lab find() {
        List<Map.Entry<Lab, Long>> counts = counts();
        if (counts.isEmpty()) {
            throw new UsageError("no submission shows which lab it is for: name the lab with --lab");
        }
        if (counts.size() > 1
                && counts.get(0).getValue() <= LEAD_FACTOR * counts.get(1).getValue()) {
            throw new UsageError("it is not clear which lab to grade. " + listed(counts) + ": name the lab with --lab");
        }
        return counts.get(0).getKey();
    }

    /** Returns the lab, or throws a {@link UsageError} if there are readable submissions and none of them fits it. */
    public Lab confirm(Lab lab) {
        Optional<Ungradable> notFound = Optional.empty();
        for (Submission submission : submissions) {
            try {
                requireFitsLab(submission, lab);
                return lab;
            } catch (Ungradable why) {
                if (why.verdict() == Verdict.AMBIGUOUS) {
                    return lab;
                }
                notFound = notFound.or(() -> Optional.of(why).filter(found -> found.verdict() == Verdict.NOT_FOUND));
            }
        }
        if (notFound.isPresent()) {
            throw noSubmissionError(lab, notFound.get());
        }
        return lab;
    }

    private void requireFitsLab(Submission submission, Lab lab) throws Ungradable {
        if (tests || lab.isTestsOnly()) {
            submission.readTests(lab);
        } else if (!submission.read(lab).files().containsKey(lab.exercise().file())
                && !submission.labs().contains(lab)) {
            // The submission only has a class with the same name as one of this lab's other classes.
            throw new Ungradable(Verdict.NOT_FOUND, submission.name(), submission.name() + " is for another lab");
        }
    }

    private UsageError noSubmissionError(Lab lab, Ungradable example) {
        List<Map.Entry<Lab, Long>> counts = counts();
        counts.removeIf(count -> count.getKey().equals(lab));
        return new UsageError("no submission has " + (tests || lab.isTestsOnly() ? "tests" : "the class")
                + " of the lab " + lab
                + ", so no marks are written. "
                + (counts.isEmpty()
                        ? "Check the folder. For example: " + Harmless.line(example.reason(), Harmless.CHARS_MAX)
                        : listed(counts) + ": use --lab " + counts.get(0).getKey()));
    }

    /** How many submissions are for each lab, the commonest first. */
    private List<Map.Entry<Lab, Long>> counts() {
        return submissions.stream()
                .flatMap(submission -> labsOf(submission).stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Comparator.comparing((Map.Entry<Lab, Long> count) -> -count.getValue())
                        .thenComparing(count -> count.getKey().id()))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private List<Lab> labsOf(Submission submission) {
        try {
            List<Lab> labs = tests ? submission.labsOfTests() : submission.labs();
            return labs.isEmpty() && Labs.all().stream().anyMatch(Lab::isTestsOnly)
                    ? submission.labsOfTests().stream().filter(Lab::isTestsOnly).toList()
                    : labs;
        } catch (Ungradable reportedWhenItIsGraded) {
            return List.of();
        }
    }

    private static String listed(List<Map.Entry<Lab, Long>> counts) {
        return "Submissions by lab: "
                + counts.stream()
                        .map(count -> count.getKey() + " " + count.getValue())
                        .collect(Collectors.joining(", "));
    }
}
