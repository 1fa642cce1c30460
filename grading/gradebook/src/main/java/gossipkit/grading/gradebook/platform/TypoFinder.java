package gossipkit.grading.gradebook.platform;

import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Finds the name, id or team on a roster of which an unknown name is probably a misspelling. */
final class TypoFinder {

    /** What the roster writes, by its {@link #keyOf key}. */
    private final Map<String, String> spellings = new HashMap<>();

    private final Map<String, SpellingIndex> keysByDigits = new HashMap<>();

    TypoFinder(Roster roster) {
        for (Learner learner : roster.learners()) {
            Stream.concat(learner.nameOrders().stream(), learner.nameWords().stream())
                    .forEach(form -> spellings.putIfAbsent(keyOf(form), learner.name()));
            Stream.of(
                            Stream.of(learner.name()),
                            learner.ids().stream(),
                            roster.teams().of(learner).map(Teams.Team::name).stream())
                    .flatMap(Function.identity())
                    .filter(form -> !form.isEmpty())
                    .forEach(form -> spellings.put(keyOf(form), form));
        }
        spellings.keySet().stream()
                .collect(Collectors.groupingBy(StringUtils::getDigits))
                .forEach((digits, keys) -> keysByDigits.put(digits, new SpellingIndex(keys)));
    }

    /** Compares the name with the whole roster, and allows for a typo in a number too. */
    Optional<String> ofAnyCharacter(String name) {
        return nearest(keyOf(name), new TreeSet<>(spellings.keySet()));
    }

    /** Takes other digits for another learner: s1002 is not s1001, and jsmith2 is not jsmith. But Byr0n is Byron. */
    Optional<String> ofLetters(String name) {
        String key = keyOf(name);
        String digits = StringUtils.getDigits(key);
        SortedSet<String> candidates = near(key, digits);
        if (digits.length() == 1) {
            candidates.addAll(near(key, ""));
            candidates.remove(key.replace(digits, ""));
        }
        return nearest(key, candidates);
    }

    private SortedSet<String> near(String key, String digits) {
        return keysByDigits.getOrDefault(digits, new SpellingIndex(List.of())).near(key);
    }

    private Optional<String> nearest(String key, SortedSet<String> candidates) {
        Optional<String> meant = NearestNames.misspelt(key, candidates);
        meant.ifPresent(candidates::remove);
        // An id that is near two others is one of a series.
        boolean isInSeries = !StringUtils.getDigits(key).isEmpty()
                && NearestNames.misspelt(key, candidates).isPresent();
        return meant.filter(any -> !isInSeries).map(spellings::get);
    }

    /** Drops the e-mail domain and the file extension, which would make all names look alike. */
    private static String keyOf(String name) {
        return NormalizedWords.key(TypedNameMatcher.withoutEnding(name).split("@", 2)[0]);
    }
}
