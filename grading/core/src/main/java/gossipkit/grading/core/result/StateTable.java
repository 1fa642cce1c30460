package gossipkit.grading.core.result;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.tests.Holdings;
import gossipkit.tests.story.Names;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A table in a failure report: a member's actual state beside its expected state. All text is safe to print.
 *
 * @param headings of its one or two columns: {@code ann holds}, {@code should hold}
 * @param entries the few that matter most: those that differ come first
 * @param more how many are left out, in words; empty if none is
 */
public record StateTable(List<String> headings, List<Entry> entries, String more) {

    private static final int ENTRIES_MAX = 6;
    private static final int CHARS_MAX = 200;
    private static final int JOINED_CHARS_MAX = 24;
    private static final String ABSENT = "-";

    /** One row, with a cell for each heading: an entry of the member's state, or a timer. */
    public record Entry(String name, List<String> cells, String note, boolean differs) {}

    /** Builds the table; empty if the actual state is known and no entry differs. */
    public static Optional<StateTable> of(Holdings holdings) {
        List<String> headings = headings(holdings);
        Map<String, String> actual = holdings.held().or(holdings::expected).orElseThrow();
        Map<String, String> expected = holdings.expected().orElse(actual);
        Predicate<String> differs = name -> !Objects.equals(actual.get(name), expected.get(name));
        List<String> names = Stream.of(actual, expected, holdings.notes())
                .flatMap(map -> map.keySet().stream())
                .distinct()
                .sorted(Comparator.comparing((String name) -> !differs.test(name))
                        .thenComparing(name -> !holdings.notes().containsKey(name))
                        .thenComparing(Names.BY_NAME))
                .toList();
        List<Entry> all = names.stream()
                .map(name -> new Entry(
                        safe(name),
                        cells(actual.get(name), expected.get(name)).subList(0, headings.size()),
                        safe(holdings.notes().getOrDefault(name, "")),
                        differs.test(name)))
                .collect(Collectors.groupingBy(
                        entry -> List.of(entry.cells(), entry.note()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(StateTable::joined)
                .toList();
        List<Entry> entries = all.stream().limit(ENTRIES_MAX).toList();
        int omitted = all.size() - entries.size();
        long omittedWrong =
                all.stream().skip(ENTRIES_MAX).filter(Entry::differs).count();
        String more = omitted == 0
                ? ""
                : "and " + omitted + " more" + (omittedWrong == 0 ? "" : ", " + omittedWrong + " of them wrong");
        boolean isInformative = entries.stream()
                .anyMatch(entry -> entry.differs() || holdings.held().isEmpty());
        return Optional.of(new StateTable(headings, entries, more)).filter(table -> isInformative);
    }

    /** Entries that say the same share a line, if their names are short enough: {@code node2..node9}. */
    private static Stream<Entry> joined(List<Entry> alike) {
        Entry first = alike.get(0);
        String names = Names.of(alike.stream().map(Entry::name).toList());
        return names.length() > JOINED_CHARS_MAX
                ? alike.stream()
                : Stream.of(new Entry(names, first.cells(), first.note(), first.differs()));
    }

    private static List<String> headings(Holdings holdings) {
        String member = safe(holdings.member());
        if (holdings.held().isEmpty()) {
            return List.of(member + " should hold");
        }
        return holdings.expected().isEmpty() ? List.of(member + " holds") : List.of(member + " holds", "should hold");
    }

    private static List<String> cells(String actual, String expected) {
        if (Objects.equals(actual, expected)) {
            return Collections.nCopies(2, actual == null ? "" : safe(actual));
        }
        ValueMismatch texts = ValueMismatch.of(expected == null ? ABSENT : expected, actual == null ? ABSENT : actual)
                .within(CHARS_MAX, CHARS_MAX);
        return List.of(safe(texts.found()), safe(texts.expected()));
    }

    private static String safe(String text) {
        return Harmless.part(Legible.line(text), CHARS_MAX);
    }
}
