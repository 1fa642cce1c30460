package gossipkit.grading.cluster.output;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import gossipkit.grading.cluster.simulation.Column;
import gossipkit.grading.cluster.simulation.Rows;
import gossipkit.grading.core.base.Harmless;
import gossipkit.sim.TraceEvent;
import gossipkit.sim.TraceEvent.Arrived;
import gossipkit.sim.TraceEvent.Lost;
import gossipkit.sim.TraceEvent.Sent;
import gossipkit.tests.TracedRun;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Message.Claim;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** The messages in the order in which they were sent, what each said, and what became of it. */
@JsonAutoDetect(fieldVisibility = Visibility.ANY)
final class Messages implements Consumer<TraceEvent> {

    /** More claims than that are left out, all of them: the page would be too big for what they tell. */
    static final int CLAIMS_MAX = 2_000_000;

    private static final int CHARS_MAX = 120;
    private static final String ARRIVED = "arrives";
    private static final String UNDER_WAY = "is still under way at the end";

    private record Fate(long atMillis, String what) {}

    /** Texts, each kept once, in the order in which they came up. In JSON it is an array. */
    private static final class Table {

        private final Map<String, Integer> numbers = new LinkedHashMap<>();

        int numberOf(String text) {
            return numbers.computeIfAbsent(text, unseen -> numbers.size());
        }

        @JsonValue
        Set<String> texts() {
            return numbers.keySet();
        }
    }

    // Looked up by number only, so the order does not matter.
    @JsonIgnore
    private final Map<Long, Fate> known = new HashMap<>();

    @JsonIgnore
    private final Map<String, Integer> numbers;

    @JsonIgnore
    private final TracedRun.Words words;

    private final boolean withContents;

    @JsonUnwrapped
    private final Rows rows = new Rows("at", "takes", "from", "to", "kind", "label", "fate");

    /** For each message, how many of the {@link #claims} it carried. */
    private final Column carried = new Column();

    private final Column claims = new Column();
    private final Table kinds = new Table();
    private final Table labels = new Table();
    private final Table fates = new Table();
    private final Table claimTexts = new Table();

    /** @param numbers of the members, by their names */
    Messages(Map<String, Integer> numbers, TracedRun.Words words, List<TraceEvent> events) {
        this.numbers = numbers;
        this.words = words;
        withContents = events.stream()
                        .filter(Sent.class::isInstance)
                        .mapToLong(sent -> claims((Sent) sent).size())
                        .sum()
                <= CLAIMS_MAX;
        events.forEach(this::learnFate);
        fates.numberOf(ARRIVED);
        fates.numberOf(UNDER_WAY);
    }

    private List<Claim> claims(Sent sent) {
        return words.message(sent.message(), sent.from()).claims();
    }

    private void learnFate(TraceEvent event) {
        if (event instanceof Arrived arrived) {
            known.put(arrived.number(), new Fate(arrived.atMillis(), ARRIVED));
        } else if (event instanceof Lost lost) {
            known.put(lost.number(), new Fate(lost.atMillis(), lost.why()));
        }
    }

    /** Whether the page can say what messages carried. */
    boolean withContents() {
        return withContents;
    }

    @Override
    public void accept(TraceEvent event) {
        if (event instanceof Sent sent && numbers.containsKey(sent.from())) {
            Fate became = known.getOrDefault(sent.number(), new Fate(sent.atMillis(), UNDER_WAY));
            Message message = words.message(sent.message(), sent.from());
            rows.add(
                    sent.atMillis(),
                    became.atMillis() - sent.atMillis(),
                    numbers.get(sent.from()),
                    sent.to()
                            .map(to -> numbers.getOrDefault(to, Animation.NOBODY))
                            .orElse(Animation.NOBODY),
                    kinds.numberOf(words.kind(sent.message())),
                    labels.numberOf(text(message.label())),
                    fates.numberOf(became.what()));
            if (withContents) {
                carried.add(message.claims().size());
                message.claims()
                        .forEach(claim ->
                                claims.add(claimTexts.numberOf(text((claim.about() + " " + claim.words()).strip()))));
            }
        }
    }

    private static String text(String text) {
        return Harmless.part(text, CHARS_MAX);
    }
}
