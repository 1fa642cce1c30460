package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Looks up learners or teams by name, ignoring case, accents and punctuation. A separator before a number counts: "104
 * (1)" is a second copy from learner 104, and not from 1041.
 */
final class NameIndex<T> {

    private final Pattern significantSeparator;
    private final Map<String, List<T>> byKey = new HashMap<>();

    private NameIndex(String significantSeparator) {
        this.significantSeparator = Pattern.compile(significantSeparator);
    }

    /** An index in which "wei-1" is not the login "wei1". */
    static <T> NameIndex<T> forPeople() {
        return new NameIndex<>("[^\\p{L}\\p{N}](?=\\d)");
    }

    /** An index in which "Team 1" is "team1", but "Team 1-1" is not "Team 11". */
    static <T> NameIndex<T> forTeams() {
        return new NameIndex<>("(?<=\\d)[^\\p{L}\\p{N}]+(?=\\d)");
    }

    void add(String name, T value) {
        for (String key : List.of(NormalizedWords.key(name), keyWithSeparators(name))) {
            if (!key.isEmpty()) {
                byKey.computeIfAbsent(key, first -> new ArrayList<>(2)).add(value);
            }
        }
    }

    /** The values with that name, in the order in which they were added. */
    List<T> find(String name) {
        return byKey.getOrDefault(keyWithSeparators(name), List.of()).stream()
                .distinct()
                .toList();
    }

    private String keyWithSeparators(String name) {
        return significantSeparator
                .splitAsStream(name)
                .map(NormalizedWords::key)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
