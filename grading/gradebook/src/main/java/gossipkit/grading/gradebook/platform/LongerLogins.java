package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds folders that may belong to a stranger whose login contains that of a learner, as {@code mary-kay} contains
 * {@code kay}. A git host names all clones alike, so the sign is a word that no other folder has beside its authors.
 */
public final class LongerLogins {

    private LongerLogins() {}

    /**
     * The names of those folders. There are none if such words are usual, since learners have then chosen the names.
     *
     * @param authors by the name of each folder, the learners that it seems to belong to
     */
    public static Set<String> among(Map<String, List<Learner>> authors, Roster roster) {
        Map<String, Set<String>> extraWords = authors.keySet().stream()
                .collect(Collectors.toMap(Function.identity(), name -> besideAuthors(name, authors.get(name), roster)));
        Map<String, Long> uses = extraWords.values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        Set<String> unusual = authors.keySet().stream()
                .filter(name -> authors.get(name).size() == 1
                        && hasOnlyLoginOf(authors.get(name).getFirst(), name))
                .filter(name -> extraWords.get(name).stream().anyMatch(word -> uses.get(word) == 1))
                .collect(Collectors.toSet());
        return 2 * unusual.size() < authors.size() ? unusual : Set.of();
    }

    /** The words of a folder's name that belong neither to its authors nor to the lab. */
    private static Set<String> besideAuthors(String name, List<Learner> authors, Roster roster) {
        Set<String> words = new HashSet<>(NormalizedWords.of(name));
        for (Learner author : authors) {
            words.removeAll(author.nameWords());
            author.idsAndLogins().map(NormalizedWords::of).forEach(words::removeAll);
        }
        words.removeIf(roster.teams()::hasOnlyLabWords);
        return words;
    }

    /** A number or a full name shows the author, whatever stands beside it. */
    private static boolean hasOnlyLoginOf(Learner learner, String name) {
        List<String> words = NormalizedWords.of(name);
        List<String> ids = learner.idsAndLogins()
                .filter(id -> words.containsAll(NormalizedWords.of(id)))
                .toList();
        boolean hasFullName = learner.named() && words.containsAll(learner.nameWords());
        boolean hasNumber = words.contains(learner.id()) || ids.stream().anyMatch(NamePartMatcher::isIdLike);
        return !ids.isEmpty() && !hasFullName && !hasNumber;
    }
}
