package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.export.MarkSheet;
import gossipkit.grading.gradebook.export.Problem;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How a class did. But for times, the same grades give an equal report.
 * All text but the comments is safe to print.
 *
 * @param setting what was graded how
 * @param attention who has no grade, and why, for the programs that read it in {@code class.json}
 * @param marks what the gradebook has
 * @param scores how the scores of the others lie
 * @param shared the mistakes that several make
 * @param otherChecks the checks that several fail, apart from those in {@code shared}
 * @param verdicts how many have which, also those that nobody has
 * @param graded how many submissions have a grade: items, rules and mutants are about these
 * @param items how they did at each item, the hardest first
 * @param bonus how those who tried it did at each item of the bonus, the hardest first; empty if nobody did
 * @param rules what they fail at, the commonest first
 * @param mutants the mutants that fail the same checks, the commonest first
 * @param withoutMutants why they were compared with none, if so
 * @param similarity the sources that are alike
 * @param rows all submissions, sorted by name
 * @param comments as they were typed, for the page's text fields; an anonymous report has none on single submissions
 */
public record ClassReport(
        Setting setting,
        List<Problem> attention,
        MarkSheet marks,
        Scores scores,
        List<SharedMistake> shared,
        List<SharedMistake> otherChecks,
        SortedMap<Verdict, Integer> verdicts,
        int graded,
        List<ItemStanding> items,
        List<ItemStanding> bonus,
        List<RuleStanding> rules,
        List<MutantStanding> mutants,
        Optional<String> withoutMutants,
        SourceSimilarity similarity,
        List<Row> rows,
        Comments comments) {

    /** By what nobody knows of others: an order by name would tell whoever has the list of names. */
    private static final Comparator<Entry> SECRET_ORDER = Comparator.comparing(
                    (Entry entry) -> entry.sources().map(Entry.Sources::hash).orElse(""))
            .thenComparing(Entry::name);

    /**
     * What was graded how.
     *
     * @param lab which lab
     * @param kit the kit's version
     * @param seed what all randomness came from; empty if that is not told
     * @param isolation where submissions ran
     * @param anonymous whether numbers stand for names
     */
    public record Setting(Lab lab, String kit, OptionalLong seed, String isolation, boolean anonymous) {

        /** The seed in words. */
        public String seedText() {
            return seed.isPresent() ? "seed " + seed.getAsLong() : "hidden seed";
        }
    }

    /**
     * One submission.
     *
     * @param entry what is known of it
     * @param likeness the mutants that fail the same checks
     */
    public record Row(Entry entry, Likeness likeness) {}

    /** The groups of similar sources, the largest first. */
    public List<AlikeSources> alike() {
        return similarity.groups();
    }

    /** The names of the submissions that are the untouched starter. */
    public List<String> starters() {
        return rows.stream()
                .map(Row::entry)
                .filter(Entry::isStarter)
                .map(Entry::name)
                .toList();
    }

    /** How many tried the bonus. */
    public int bonusTried() {
        return bonus.stream().mapToInt(ItemStanding::graded).max().orElse(0);
    }

    /**
     * The report on all that was gathered.
     *
     * @param marks what the gradebook has; an anonymous report shows it without names
     */
    public static ClassReport of(
            Gathering gathering, KnownMistakes mistakes, Setting setting, MarkSheet marks, Comments comments) {
        List<Entry> named = gathering.entries();
        List<Entry> entries = setting.anonymous ? anonymous(named) : named;
        List<Entry> graded = entries.stream().filter(Entry::isGraded).toList();
        List<Row> rows = entries.stream()
                .map(entry -> new Row(entry, Likeness.of(entry.failed(), mistakes)))
                .toList();
        MarkSheet shown = setting.anonymous ? marks.anonymous(numbers(named, entries)) : marks;
        List<SharedMistake> shared = SharedMistake.of(setting.lab, graded, gathering.mistakes(), comments);
        return new ClassReport(
                setting,
                attention(entries, shown.problems()),
                shown,
                Scores.of(graded),
                shared,
                SharedMistake.otherChecks(setting.lab, graded, gathering.mistakes(), shared),
                verdicts(entries),
                graded.size(),
                ItemStanding.of(graded, false),
                ItemStanding.of(graded, true),
                RuleStanding.of(graded, gathering.examples()),
                MutantStanding.of(rows, mistakes),
                mistakes.absence(),
                SourceSimilarity.of(entries, gathering.known()),
                rows,
                setting.anonymous ? comments.onMistakes() : comments);
    }

    private static List<Problem> attention(List<Entry> entries, List<Problem> problems) {
        List<Problem> ungraded = entries.stream()
                .filter(entry -> !entry.isGraded())
                .map(entry -> new Problem(entry.name(), entry.whyNoGrade()))
                .toList();
        // Without a roster, a learner has the name of the submission, and would be listed for it again.
        Set<String> withoutScore = entries.stream()
                .filter(entry -> !entry.counts())
                .map(Entry::name)
                .collect(Collectors.toSet());
        return Stream.concat(
                        ungraded.stream(), problems.stream().filter(problem -> !withoutScore.contains(problem.name())))
                .toList();
    }

    /** The same submissions as submission-01, submission-02, and so on. */
    private static List<Entry> anonymous(List<Entry> entries) {
        int digits = Math.max(2, Integer.toString(entries.size()).length());
        List<Entry> sorted = entries.stream().sorted(SECRET_ORDER).toList();
        return IntStream.range(0, sorted.size())
                .mapToObj(i -> sorted.get(i).named(String.format(Locale.ROOT, "submission-%0" + digits + "d", i + 1)))
                .toList();
    }

    private static Map<String, String> numbers(List<Entry> named, List<Entry> numbered) {
        List<Entry> sorted = named.stream().sorted(SECRET_ORDER).toList();
        Map<String, String> numbers = new HashMap<>();
        for (int index = 0; index < sorted.size(); index++) {
            numbers.put(sorted.get(index).name(), numbered.get(index).name());
        }
        return numbers;
    }

    private static SortedMap<Verdict, Integer> verdicts(List<Entry> entries) {
        SortedMap<Verdict, Integer> counts = new TreeMap<>();
        for (Verdict verdict : Verdict.values()) {
            counts.put(verdict, 0);
        }
        entries.forEach(entry -> counts.merge(entry.verdict(), 1, Integer::sum));
        return counts;
    }
}
