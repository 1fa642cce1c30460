package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.core.result.Message;
import gossipkit.grading.core.result.Outcome;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Submissions that make the same classic mistake, break the same clause, or give the same wrong answer. One bug can
 * cause several failures, so only one that some report shows first makes a group.
 * {@code class.json} has the components as they are.
 *
 * @param id the {@linkplain #keysOf key} that the submissions share
 * @param title the mistake in words
 * @param check the id of the check with the smallest of these failures
 * @param message what the smallest of these failures says
 * @param submissions their names
 * @param comment what the instructor says to all of them; empty if nothing yet
 */
public record SharedMistake(
        String id, String title, String check, String message, List<String> submissions, String comment) {

    /** Follows the id of a check, with a hash of the answer. */
    private static final Pattern ANSWER = Pattern.compile(" answer [0-9a-f]{8}$");

    private static final Comparator<SharedMistake> COMMONEST_FIRST =
            Comparator.comparing((SharedMistake one) -> -one.submissions.size()).thenComparing(SharedMistake::id);

    /** What a submission may share with others, starting with the best description of its first failure. */
    static List<String> keysOf(GradeReport report) {
        return report.diagnosis().mistakes().stream()
                .flatMap(failure -> Stream.concat(failure.classicMistake().stream(), keysOf(failure)))
                .distinct()
                .toList();
    }

    /** The keys under which a comment reaches the author of that report. */
    static List<String> commentKeysOf(GradeReport report) {
        return Stream.concat(keysOf(report).stream(), failedChecksOf(report).map(CheckReport::id))
                .distinct()
                .toList();
    }

    /** Also those of guarantees, of the bonus, and without points. Omits those not run or stopped at a TODO. */
    static Stream<CheckReport> failedChecksOf(GradeReport report) {
        return report.allChecks().filter(check -> !check.passed() && !check.didNotRun() && !check.isUnwritten());
    }

    /** The clause, or else the wrong answer and how the check ended; then the check, since a comment may be for all who fail it. */
    static Stream<String> keysOf(CheckReport failure) {
        Optional<String> clause = failure.message()
                .filter(message -> message.quote().isEmpty())
                .flatMap(message -> message.failure().clause());
        Optional<String> answer =
                answerOf(failure).filter(any -> clause.isEmpty()).map(failure.id()::concat);
        return Stream.concat(
                answer.stream(), Stream.of(clause.orElse(key(failure.id(), failure.outcome())), failure.id()));
    }

    /** A guarantee has no answer, only figures, which differ even for the same bug. */
    private static Optional<String> answerOf(CheckReport check) {
        Optional<Failure> failure = check.message().map(Message::failure).filter(any -> !check.isGuarantee());
        // An exception counts by its type: its text and its line differ between authors.
        Optional<String> answer = failure.flatMap(Failure::exception)
                .or(() ->
                        failure.filter(any -> check.outcome() == Outcome.FAILED).map(Failure::found));
        return answer.map(text -> " answer " + new Sha256().add(text).hex().substring(0, 8));
    }

    /** The check of a key that names a wrong answer. Any other key stays as it is. */
    static String withoutAnswer(String key) {
        return ANSWER.matcher(key).replaceFirst("");
    }

    /** Every key that a submission of that lab can have, {@linkplain #withoutAnswer without answers}. */
    public static List<String> possibleKeys(Lab lab, Collection<String> checks) {
        List<String> keys = new ArrayList<>(lab.clauses().keySet());
        lab.rules().forEach(rule -> keys.add(rule.id()));
        lab.classicMistakes().forEach(mistake -> keys.add(mistake.toString()));
        for (Outcome outcome : List.of(Outcome.FAILED, Outcome.CRASHED, Outcome.TIMED_OUT)) {
            checks.forEach(check -> keys.add(key(check, outcome)));
        }
        return keys;
    }

    private static String key(String check, Outcome outcome) {
        return outcome == Outcome.FAILED ? check : check + " " + outcome;
    }

    /**
     * Those that several make, or that have a comment; the commonest first.
     *
     * @param examples by {@linkplain #keysOf key}
     */
    static List<SharedMistake> of(Lab lab, List<Entry> graded, Map<String, Example> examples, Comments comments) {
        Set<List<String>> seen = new HashSet<>();
        Stream<String> groups = graded.stream()
                .filter(entry -> !entry.isStarter())
                .flatMap(entry -> entry.mistakes().stream().limit(1))
                .sorted()
                .distinct()
                .filter(key -> isShared(key, graded) && seen.add(namesWith(key, graded)));
        return Stream.concat(groups, comments.onMistakes().byKey().keySet().stream())
                .distinct()
                .map(key -> of(lab, key, graded, examples, comments))
                .sorted(COMMONEST_FIRST)
                .toList();
    }

    /** The checks that several fail, apart from those that are {@code listed} already; the commonest first. */
    static List<SharedMistake> otherChecks(
            Lab lab, List<Entry> graded, Map<String, Example> examples, List<SharedMistake> listed) {
        List<String> taken = listed.stream().map(SharedMistake::id).toList();
        return examples.values().stream()
                .map(Example::check)
                .distinct()
                .filter(check -> !taken.contains(check) && isShared(check, graded))
                .map(check -> of(lab, check, graded, examples, Comments.NONE))
                .sorted(COMMONEST_FIRST)
                .toList();
    }

    private static SharedMistake of(
            Lab lab, String key, List<Entry> graded, Map<String, Example> examples, Comments comments) {
        Optional<Example> example = Optional.ofNullable(examples.get(key));
        return new SharedMistake(
                key,
                MistakeTitle.of(lab, key, example),
                example.map(Example::check).orElse(key),
                example.map(Example::message).orElse(""),
                namesWith(key, graded),
                comments.printable(key));
    }

    /** Untouched starters do not count: their authors have made no mistake. */
    private static boolean isShared(String key, List<Entry> graded) {
        return graded.stream()
                        .filter(entry ->
                                !entry.isStarter() && entry.commentKeys().contains(key))
                        .count()
                > 1;
    }

    private static List<String> namesWith(String key, List<Entry> graded) {
        return graded.stream()
                .filter(entry -> entry.commentKeys().contains(key))
                .map(Entry::name)
                .toList();
    }

    /** {@code 11 share this mistake}, or less if they have less in common. */
    public String extent() {
        boolean one = submissions.size() == 1;
        if (ANSWER.matcher(id).find()) {
            return submissions.size() + (one ? " has" : " have") + " this wrong result";
        }
        if (!submissions.isEmpty() && id.startsWith(check)) {
            return submissions.size() + (one ? " fails" : " fail") + " this check";
        }
        return submissions.size() + (one ? " shows this mistake" : " share this mistake");
    }
}
