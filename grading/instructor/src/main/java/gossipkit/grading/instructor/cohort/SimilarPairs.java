package gossipkit.grading.instructor.cohort;

import gossipkit.grading.core.base.CsvLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Submissions with similar sources, in pairs, as schema 1 of the cohort report lists them. The components of this
 * record are written to {@code class.json} unchanged.
 *
 * @param identical groups of submissions with the same text
 * @param pairs the most similar first; of identical submissions, the first stands for all
 */
record SimilarPairs(List<List<String>> identical, List<Pair> pairs, int pairsLeftOut) {

    private static final int PAIRS_MAX = 1_000;

    record Pair(String one, String other, int percent) {}

    static SimilarPairs of(ClassReport report) {
        Set<String> inSimilarGroups = report.alike().stream()
                .flatMap(group -> group.submissions().stream())
                .collect(Collectors.toSet());
        Map<String, List<Entry>> byText = report.similarity().compared().stream()
                .filter(entry -> inSimilarGroups.contains(entry.name()))
                .collect(Collectors.groupingBy(
                        entry -> entry.sources().orElseThrow().hash(), LinkedHashMap::new, Collectors.toList()));
        List<List<String>> identical = byText.values().stream()
                .filter(group -> group.size() > 1)
                .map(group -> group.stream().map(Entry::name).toList())
                .toList();
        List<Pair> pairs =
                pairs(byText.values().stream().map(group -> group.get(0)).toList());
        int shown = Math.min(pairs.size(), PAIRS_MAX);
        return new SimilarPairs(identical, pairs.subList(0, shown), pairs.size() - shown);
    }

    private static List<Pair> pairs(List<Entry> entries) {
        List<Pair> pairs = new ArrayList<>();
        for (int index = 0; index < entries.size(); index++) {
            Entry one = entries.get(index);
            for (Entry other : entries.subList(index + 1, entries.size())) {
                int percent = AlikeSources.prints(one).percentAlike(AlikeSources.prints(other));
                if (percent >= AlikeSources.PERCENT_MIN) {
                    pairs.add(new Pair(one.name(), other.name(), percent));
                }
            }
        }
        pairs.sort(Comparator.comparing(Pair::percent).reversed());
        return pairs;
    }

    String csv() {
        StringBuilder table = new StringBuilder(CsvLine.of("kind", "one", "other", "percent"));
        for (List<String> group : identical) {
            group.stream()
                    .skip(1)
                    .forEach(other -> table.append(line("identical", new Pair(group.get(0), other, 100))));
        }
        pairs.forEach(pair -> table.append(line("similar", pair)));
        return table.toString();
    }

    private static String line(String kind, Pair pair) {
        return CsvLine.of(kind, CsvLine.text(pair.one()), CsvLine.text(pair.other()), pair.percent());
    }
}
