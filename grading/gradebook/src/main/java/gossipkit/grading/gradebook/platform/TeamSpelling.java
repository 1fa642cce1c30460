package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.List;

/**
 * A normalised team name, used to detect two spellings of the same team on a roster.
 *
 * @param letters its longer words, joined
 * @param labels its numbers and its short words, such as "B" or "III", in which one character makes another team
 */
record TeamSpelling(String letters, List<String> labels) {

    static TeamSpelling of(String name) {
        // The pattern splits off a capital that ends a word, so that "TeamB" equals "Team B".
        List<String> words = NormalizedWords.of(name.replaceAll("(?<=\\p{Ll})(?=\\p{Lu}\\b)", " ")).stream()
                .filter(word -> !PersonColumns.GROUP.keys().contains(word))
                .map(word -> Roster.withoutZeros(word).orElse(word))
                .toList();
        return new TeamSpelling(
                String.join("", words.stream().filter(word -> !isLabel(word)).toList()),
                words.stream().filter(TeamSpelling::isLabel).toList());
    }

    private static boolean isLabel(String word) {
        return word.matches("\\d+|..?|[ivx]+");
    }

    boolean resembles(TeamSpelling other) {
        return labels.equals(other.labels)
                && NearestNames.misspelt(letters, List.of(other.letters)).isPresent();
    }
}
