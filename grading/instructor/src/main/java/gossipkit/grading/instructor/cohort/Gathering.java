package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.lab.Rule;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import gossipkit.grading.instructor.cohort.Entry.Sources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * What is needed of all reports for that of the class, taken from each as it comes, in whatever order, on any thread.
 */
public final class Gathering {

    /** Different names may look the same once they are safe to print; folders are always different. */
    private static final Comparator<Entry> ORDER = Comparator.comparing(Entry::name)
            .thenComparing(entry -> entry.folder().orElse(""));

    private static final BinaryOperator<Example> SMALLER = BinaryOperator.minBy(Example.SMALLEST_FIRST);

    private final Fingerprinting fingerprinting;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Rule, Example> examples = new TreeMap<>();
    private final Map<String, Example> mistakes = new TreeMap<>();
    private final Set<String> commentKeys = new HashSet<>();
    private final List<AlikeSources.Known> known = new ArrayList<>();

    /** @param starter the texts of what everybody was given */
    public Gathering(Collection<String> starter) {
        fingerprinting = new Fingerprinting(starter);
    }

    /**
     * What of a submission's sources can be compared.
     *
     * @param hash of all of them
     * @param texts of its files
     */
    public Sources sources(String hash, Collection<String> texts) {
        return new Sources(hash, fingerprinting.of(texts));
    }

    /** Adds sources that submissions may have been copied from, by the texts of their files. */
    public synchronized void compareWith(String name, Collection<String> texts) {
        known.add(new AlikeSources.Known(Harmless.line(name, Harmless.CHARS_MAX), fingerprinting.of(texts)));
    }

    /** Adds a submission with the report that its entry was made of. */
    public synchronized void add(Entry entry, GradeReport report) {
        entries.add(entry);
        commentKeys.addAll(entry.commentKeys());
        commentKeys.add(Comments.keyOf(entry.name()));
        for (CheckReport failure : report.diagnosis().mistakes()) {
            SharedMistake.keysOf(failure).forEach(key -> mistakes.merge(key, Example.of(failure), SMALLER));
            failure.classicMistake()
                    .ifPresent(name -> mistakes.merge(name, Example.ofClassicMistake(failure), SMALLER));
        }
        SharedMistake.failedChecksOf(report)
                .forEach(failure -> mistakes.merge(failure.id(), Example.of(failure), SMALLER));
        for (CheckReport failure : Entry.breaches(report)) {
            Entry.rulesOf(failure, report.lab())
                    .forEach(rule -> examples.merge(rule, Example.of(failure, rule), SMALLER));
        }
    }

    /** Masks what the examples quote, once all submissions are added. */
    public synchronized void mask(UnaryOperator<String> mask) {
        examples.replaceAll((rule, example) -> example.masked(mask));
        mistakes.replaceAll((key, example) -> example.masked(mask));
    }

    /** The failed checks of the submissions that fail any. Each list is there once, and the order depends on no name. */
    public synchronized List<List<String>> failures() {
        return entries.stream()
                .map(Entry::failed)
                .filter(failed -> !failed.isEmpty())
                .distinct()
                .sorted(Comparator.comparing(List::toString))
                .toList();
    }

    /** All so far, sorted by name. */
    synchronized List<Entry> entries() {
        return entries.stream().sorted(ORDER).toList();
    }

    /** The smallest example of each rule. */
    synchronized Map<Rule, Example> examples() {
        return Collections.unmodifiableMap(new TreeMap<>(examples));
    }

    /** The smallest failure for each key of a {@link SharedMistake}. */
    synchronized Map<String, Example> mistakes() {
        return new TreeMap<>(mistakes);
    }

    synchronized List<AlikeSources.Known> known() {
        return List.copyOf(known);
    }

    synchronized boolean hasCommentKey(String key) {
        return commentKeys.contains(key);
    }
}
