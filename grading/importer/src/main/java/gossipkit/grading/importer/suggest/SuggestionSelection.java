package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.SequenceComparison;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Chooses the tests to suggest by greedy set cover: each catches a mutant or submission that earlier tests miss. */
final class SuggestionSelection {

    private static final SequenceComparison NOT_RUN =
            new SequenceComparison(SequenceComparison.Result.UNKNOWN, 0, "has used up its limits in earlier tests");

    private final Map<FuzzedInput, Suggestion> candidates = new LinkedHashMap<>();
    private final Set<Integer> killed = new HashSet<>();
    private final Set<String> caughtSubmissions = new HashSet<>();

    /** The tests must be sorted best first. Each list of answers must be in the order of the tests. */
    SuggestionSelection(
            List<FuzzedInput> tests,
            TestFiles drafts,
            ReferenceOracle oracle,
            Map<Integer, List<SequenceComparison>> mutants,
            Map<String, List<SequenceComparison>> submissions) {
        for (FuzzedInput test : tests) {
            SortedMap<Integer, SequenceComparison> kills = answersTo(mutants, candidates.size());
            kills.values().removeIf(answer -> !answer.differs());
            List<String> unusual =
                    test.novelty().stream().map(novelty -> novelty.text).toList();
            candidates.put(
                    test,
                    new Suggestion(
                            drafts.method(test),
                            test.sequence().length(),
                            oracle.describe(test.sequence()),
                            unusual,
                            kills,
                            answersTo(submissions, candidates.size())));
        }
    }

    private static <K> SortedMap<K, SequenceComparison> answersTo(Map<K, List<SequenceComparison>> answers, int test) {
        SortedMap<K, SequenceComparison> answersTo = new TreeMap<>();
        answers.forEach((who, all) -> answersTo.put(who, test < all.size() ? all.get(test) : NOT_RUN));
        return answersTo;
    }

    Suggestion resultsOf(FuzzedInput test) {
        return candidates.get(test);
    }

    /** The tests that are the smallest for some submission, but are not among the chosen ones. */
    List<Suggestion> smallerThan(List<FuzzedInput> chosen) {
        Set<String> covered = new HashSet<>();
        List<Suggestion> smaller = new ArrayList<>();
        candidates.forEach((test, results) -> {
            if (covered.addAll(results.failingSubmissions()) && !chosen.contains(test)) {
                smaller.add(results);
            }
        });
        return smaller;
    }

    SortedMap<Integer, Suggestion> smallestByMutant() {
        SortedMap<Integer, Suggestion> smallest = new TreeMap<>();
        candidates
                .values()
                .forEach(test -> test.mutants().keySet().forEach(mutant -> smallest.putIfAbsent(mutant, test)));
        return smallest;
    }

    /** Tests that the teacher may reject are chosen last, so they add only what no safer test catches. */
    List<FuzzedInput> choose() {
        Comparator<FuzzedInput> mostUseful = Comparator.comparing(
                        (FuzzedInput test) -> candidates.get(test).isDisputed())
                .thenComparing(test -> test.distance() == InputNovelty.Distance.OUTSIDE)
                .thenComparingLong(test -> -newlyCaughtCount(test))
                .thenComparing(FuzzedInput.BEST_FIRST);
        List<FuzzedInput> chosen = new ArrayList<>();
        while (true) {
            Optional<FuzzedInput> next = candidates.keySet().stream()
                    .filter(test -> newlyCaughtCount(test) > 0)
                    .min(mostUseful);
            if (next.isEmpty()) {
                return chosen;
            }
            chosen.add(next.get());
            killed.addAll(candidates.get(next.get()).mutants().keySet());
            caughtSubmissions.addAll(candidates.get(next.get()).failingSubmissions());
        }
    }

    private long newlyCaughtCount(FuzzedInput test) {
        Suggestion results = candidates.get(test);
        return results.mutants().keySet().stream()
                        .filter(mutant -> !killed.contains(mutant))
                        .count()
                + results.failingSubmissions().stream()
                        .filter(name -> !caughtSubmissions.contains(name))
                        .count();
    }
}
