package gossipkit.grading.gradebook.platform;

import gossipkit.grading.gradebook.table.NormalizedWords;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Somebody in the class.
 *
 * @param name as the roster writes it; one of the ids if the roster has no name
 * @param named whether the roster has a name
 * @param id the number by which the roster's platform names downloads; empty if there is none
 * @param ids all others: student numbers, logins and e-mail addresses
 * @param row where the learner stands in the roster, counted from 0
 */
public record Learner(String name, boolean named, String id, List<String> ids, int row) {

    private static final Pattern BETWEEN_NAMES = Pattern.compile("[\\s\\h,]+");
    private static final Pattern NOT_ASCII = Pattern.compile("\\P{ASCII}");
    private static final int NAME_PARTS_MAX = 12;
    private static final int ASCII_LETTERS_MIN = 4;

    /** What Java reads where unzip has written a name in another encoding. */
    private static final String UNDECODED = "\ufffd";

    /** The name, beginning with each of its parts: nobody can tell where the family name begins. */
    public List<String> nameOrders() {
        List<String> parts = new ArrayList<>(List.of(BETWEEN_NAMES.split(name, NAME_PARTS_MAX)));
        List<String> orders = new ArrayList<>();
        while (named && orders.size() < parts.size()) {
            orders.add(String.join(" ", parts));
            Collections.rotate(parts, 1);
        }
        return orders;
    }

    /** Identifies the learner in later rosters of the same kind. */
    public String key() {
        return id.isEmpty() ? ids.stream().findFirst().orElse(name) : id;
    }

    /** Whether one of the ids is a number. */
    boolean hasNumber() {
        return !id.isEmpty()
                || ids.stream().anyMatch(other -> Roster.withoutZeros(other).isPresent());
    }

    /** Whether the id is an e-mail address. A mention such as {@code @ada} is a login. */
    static boolean isAddress(String id) {
        return Logins.loginIn(id).contains("@");
    }

    /** The words of the name; none if the roster has no name. */
    List<String> nameWords() {
        return named ? NormalizedWords.of(name) : List.of();
    }

    /** The other ids, and the login in each e-mail address, mention or URL of a profile. */
    public Stream<String> idsAndLogins() {
        return ids.stream()
                .flatMap(other -> Stream.of(other, Logins.loginIn(other).split("@", 2)[0]))
                .distinct();
    }

    /**
     * Whether a name that came with this learner's id agrees with the roster. The id has chosen the learner already, so
     * a missing middle name or letters that an encoding has lost make no difference.
     */
    public boolean answersTo(String written) {
        String key = NormalizedWords.key(written);
        if (!named) {
            return idsAndLogins().map(NormalizedWords::key).anyMatch(key::equals);
        }
        String ascii = asciiKey(written);
        return nameOrders().stream()
                        .anyMatch(order -> NormalizedWords.key(order).equals(key)
                                || (ascii.length() >= ASCII_LETTERS_MIN || written.contains(UNDECODED))
                                        && asciiKey(order).equals(ascii))
                || isPartOf(nameWords(), NormalizedWords.of(written))
                || isPartOf(NormalizedWords.of(written), nameWords())
                // Moodle before 4.1 gives each member of a team a copy, named TEAM-MEMBER.
                || written.endsWith("-" + name);
    }

    private static boolean isPartOf(List<String> some, List<String> all) {
        return some.size() > 1 && all.containsAll(some);
    }

    /** The key of what is left of a name if all letters beyond ASCII are lost. */
    static String asciiKey(String text) {
        return NormalizedWords.key(NOT_ASCII
                .matcher(Normalizer.normalize(text, Normalizer.Form.NFC))
                .replaceAll(""));
    }

    /** Whether the text has a login of this learner, but no student number, address or full name. */
    public boolean isNamedOnlyByLoginIn(String text) {
        List<String> words = NormalizedWords.of(text);
        List<String> found = idsAndLogins()
                .filter(other -> words.containsAll(NormalizedWords.of(other)))
                .toList();
        boolean hasFullName = named && words.containsAll(nameWords());
        boolean hasMore = words.contains(id)
                || found.stream().anyMatch(other -> isAddress(other) || NamePartMatcher.isIdLike(other));
        return !found.isEmpty() && !hasFullName && !hasMore;
    }

    /** The name, with the platform's number: two learners may have the same name. */
    @Override
    public String toString() {
        return id.isEmpty() ? name : name + "_" + id;
    }
}
