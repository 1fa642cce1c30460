package gossipkit.grading.instructor.cohort;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds submissions with similar sources for the cohort report, by their {@link Prints} (hashes of code fragments). It
 * ignores code that much of the cohort has, such as a helper from a lecture.
 *
 * @param compared the submissions with enough code of their own, each with the prints of only that code
 */
public record SourceSimilarity(List<AlikeSources> groups, List<Entry> compared, int tooShort) {

    /** Fewer prints cover only a few hundred tokens, which may be alike by chance. */
    private static final int PRINTS_MIN = 20;

    /** Code is ignored as common only if this many submissions have it: a third of a small cohort may be friends. */
    private static final int COMMON_SUBMISSIONS_MIN = 5;

    static SourceSimilarity of(List<Entry> entries, List<AlikeSources.Known> known) {
        List<Entry> readable =
                entries.stream().filter(entry -> entry.sources().isPresent()).toList();
        Set<Long> common =
                commonPrints(readable.stream().map(AlikeSources::prints).toList());
        List<Entry> compared = readable.stream()
                .filter(entry -> AlikeSources.prints(entry).count() >= PRINTS_MIN)
                .map(entry -> entry.without(common))
                .filter(entry -> hasEnoughLeft(entry, readable))
                .toList();
        List<AlikeSources.Known> knownCode = known.stream()
                .map(source ->
                        new AlikeSources.Known(source.name(), source.prints().without(common)))
                .toList();
        return new SourceSimilarity(AlikeSources.of(compared, knownCode), compared, readable.size() - compared.size());
    }

    /** Whether enough uncommon code is left. One print suffices if another submission has the very same text. */
    private static boolean hasEnoughLeft(Entry entry, List<Entry> cohort) {
        Entry.Sources own = entry.sources().orElseThrow();
        long sameText = cohort.stream()
                .filter(other -> other.sources().orElseThrow().hash().equals(own.hash()))
                .count();
        return own.prints().count() >= (sameText > 1 ? 1 : PRINTS_MIN);
    }

    /** The prints that over a third have. Copies count once, or a solution that many have copied would be ignored. */
    private static Set<Long> commonPrints(List<Prints> cohort) {
        List<Prints> distinct = new ArrayList<>();
        Map<Long, Integer> countByPrint = new HashMap<>();
        for (Prints own : cohort) {
            if (distinct.stream().noneMatch(own::isCopyOf)) {
                distinct.add(own);
                own.stream().forEach(print -> countByPrint.merge(print, 1, Integer::sum));
            }
        }
        countByPrint.values().removeIf(count -> count < COMMON_SUBMISSIONS_MIN || count * 3 <= distinct.size());
        return countByPrint.keySet();
    }

    /** What was left out of the comparison, in words. */
    public String scope() {
        return "Names, comments, the starter's code and code that much of the cohort has are ignored. Too short to compare without these: "
                + tooShort + " of " + (tooShort + compared.size()) + ".";
    }
}
