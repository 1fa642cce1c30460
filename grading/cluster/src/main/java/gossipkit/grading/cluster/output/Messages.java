package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import gossipkit.grading.cluster.simulation.Rows;
import gossipkit.grading.core.base.Harmless;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Called;
import gossipkit.sim.TraceEvent.Crashed;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Noted;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.sim.TraceEvent.Told;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Message.Claim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The messages in the order in which they were sent, what each said, and what became of it. */
@JsonAutoDetect(fieldVisibility = Visibility.ANY)
final class Messages {

    /** More claims than that are left out, all of them: the page would be too big for what they tell. */
    static final int CLAIMS_MAX = 2_000_000;

    private static final int CHARS_MAX = 120;
    private static final String ARRIVED = "arrives";
    private static final String UNDER_WAY = "is still under way at the end";

    private record Fate(long atMillis, String what) {}

    /** Texts, each kept once, in the order in which they came up. In JSON it is an array. */
    private static final class Table {

        private final Map<String, Integer> numbers = new LinkedHashMap<>();

        Integer numberOf(String text) {
            return numbers.computeIfAbsent(text, unseen -> numbers.size());
        }

        @JsonValue
        Set<String> texts() {
            return numbers.keySet();
        }
    }

    private final boolean withContents;

    @JsonUnwrapped
    private final Rows rows = new Rows("at", "takes", "from", "to", "kind", "label", "fate");

    /** For each message, how many of the {@link #claims} it carried. */
    private final List<Integer> carried = new ArrayList<>();

    private final List<Integer> claims = new ArrayList<>();
    private final Table kinds = new Table();
    private final Table labels = new Table();
    private final Table fates = new Table();
    private final Table claimTexts = new Table();

    /** @param numbers of the members, by their names */
    Messages(Map<String, Integer> numbers, TracedRun.Words words, List<TraceEvent> events) {
        List<Sent> all = new ArrayList<>();
        // Looked up by number only, so the order does not matter.
        Map<Long, Fate> known = new HashMap<>();
        long claimCount = 0;
        for (TraceEvent event : events) {
            switch (event) {
                case Sent sent -> {
                    all.add(sent);
                    claimCount +=
                            words.message(sent.message(), sent.from()).claims().size();
                }
                case Arrived arrived -> known.put(arrived.number(), new Fate(arrived.atMillis(), ARRIVED));
                case Lost lost -> known.put(lost.number(), new Fate(lost.atMillis(), lost.why()));
                case Called _, Told _, Crashed _, Noted _ -> {}
            }
        }
        withContents = claimCount <= CLAIMS_MAX;
        fates.numberOf(ARRIVED);
        fates.numberOf(UNDER_WAY);
        for (Sent sent : all) {
            if (numbers.containsKey(sent.from())) {
                add(sent, known.getOrDefault(sent.number(), new Fate(sent.atMillis(), UNDER_WAY)), numbers, words);
            }
        }
    }

    /** Whether the page can say what messages carried. */
    boolean withContents() {
        return withContents;
    }

    private void add(Sent sent, Fate became, Map<String, Integer> numbers, TracedRun.Words words) {
        Message message = words.message(sent.message(), sent.from());
        rows.add(
                sent.atMillis(),
                became.atMillis() - sent.atMillis(),
                numbers.get(sent.from()),
                sent.to().map(numbers::get).orElse(Animation.NOBODY),
                kinds.numberOf(words.kind(sent.message())),
                labels.numberOf(text(message.label())),
                fates.numberOf(became.what()));
        if (withContents) {
            carried.add(message.claims().size());
            for (Claim claim : message.claims()) {
                claims.add(claimTexts.numberOf(text((claim.about() + " " + claim.words()).strip())));
            }
        }
    }

    private static String text(String text) {
        return Harmless.part(text, CHARS_MAX);
    }
}
