package gossipkit.tests.swim.simulation;

import gossipkit.sim.Sites.Site;
import gossipkit.swim.MemberState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The states of one site's members, as a {@link SiteBridge} publishes them in its metadata: {@code 1-3 ALIVE, 4 DEAD at
 * 21500 ms}. {@code members} is the text before "at". The time is when the bridge wrote it: of two summaries, the later
 * one holds. A suspect counts as ALIVE, so suspicions stay in their site.
 */
record SiteSummary(String members, long atMillis) {

    private static final Pattern SUMMARY = Pattern.compile("(.*) at ([0-9]{1,18}) ms");
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,9})(?:-([0-9]{1,9}))? (ALIVE|DEAD|LEFT)");

    static SiteSummary of(SortedMap<Integer, MemberState> states, long atMillis) {
        List<String> ranges = new ArrayList<>();
        states.forEach((first, state) -> {
            if (states.get(first - 1) != state) {
                int last = first;
                while (states.get(last + 1) == state) {
                    last++;
                }
                ranges.add(range(first, last, state));
            }
        });
        return new SiteSummary(String.join(", ", ranges), atMillis);
    }

    /** Stands in for the summary of a site whose bridges are all gone. Any real summary is later. */
    static SiteSummary unreachable(Site site) {
        return new SiteSummary(range(site.first(), site.last(), MemberState.DEAD), 0);
    }

    private static String range(int first, int last, MemberState state) {
        return first + (last == first ? "" : "-" + last) + " " + state;
    }

    /** The latest summary of a site in the metadata of some bridges. Text that a buggy member garbled is skipped. */
    static Optional<SiteSummary> latest(Site site, Stream<Map<String, String>> metadata) {
        return metadata.map(pairs -> SUMMARY.matcher(pairs.getOrDefault(site.name(), "")))
                .filter(Matcher::matches)
                .map(parts -> new SiteSummary(parts.group(1), Long.parseLong(parts.group(2))))
                .max(Comparator.comparingLong(SiteSummary::atMillis));
    }

    SortedMap<Integer, MemberState> states(Site site) {
        SortedMap<Integer, MemberState> states = new TreeMap<>();
        Matcher range = RANGE.matcher(members);
        while (range.find()) {
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            MemberState state = MemberState.valueOf(range.group(3));
            IntStream.rangeClosed(Math.max(first, site.first()), Math.min(last, site.last()))
                    .forEach(node -> states.put(node, state));
        }
        return states;
    }

    String text() {
        return members + " at " + atMillis + " ms";
    }
}
