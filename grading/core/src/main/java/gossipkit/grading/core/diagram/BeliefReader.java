package gossipkit.grading.core.diagram;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.diagram.BeliefChart.Fault;
import gossipkit.grading.core.diagram.BeliefChart.Lane;
import gossipkit.grading.core.diagram.BeliefChart.Span;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Names;
import gossipkit.tests.story.Story;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a {@link BeliefChart} from a recorded run. A member's belief is the messages that it has delivered to the
 * application or, in a run without deliveries, its state.
 */
final class BeliefReader {

    private static final int LANES_MAX = 16;
    private static final int LETTERS_MAX = 8;
    private static final int STATE_TEXTS_MAX = 200;
    private static final int FAULTS_MAX = 12;
    private static final int TOPICS_MAX = 3;
    private static final int CHARS_MAX = 300;

    private final Story story;
    private final List<String> states;
    private final List<Change> changes = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    /** The latest beliefs of each running member, as texts by key. */
    private final Map<String, Map<String, String>> latest = new TreeMap<>(Names.BY_NAME);

    /** @param beliefs empty if they are not known */
    private record Change(long at, String member, Optional<Map<String, String>> beliefs, boolean down) {}

    BeliefReader(Story story, List<RecordedCall> recorded, List<String> states) {
        this.story = story;
        this.states = states;
        Map<Integer, StoryCallMatcher.Call> calls = StoryCallMatcher.of(story, recorded);
        Set<String> membersAndKeys = new HashSet<>();
        for (StoryCallMatcher.Call call : calls.values()) {
            membersAndKeys.add(call.member());
            call.state().ifPresent(state -> membersAndKeys.addAll(state.after().keySet()));
        }
        List<String> changedKeys = story.events().stream()
                .flatMap(event -> event instanceof Event.Changed changed ? Stream.of(changed.about()) : Stream.empty())
                .toList();
        // Changed events are deliveries unless one names a member or state key. A log cut at its start lacks some.
        boolean showsDeliveries = story.earlier() == 0
                && !changedKeys.isEmpty()
                && changedKeys.stream().noneMatch(membersAndKeys::contains);
        readEvents(calls, showsDeliveries);
    }

    private void readEvents(Map<Integer, StoryCallMatcher.Call> calls, boolean showsDeliveries) {
        // Deliveries to the application survive a restart.
        Map<String, Map<String, String>> delivered = new HashMap<>();
        for (int index = 0; index < story.events().size(); index++) {
            Event event = story.events().get(index);
            StoryCallMatcher.Call call = calls.get(index);
            if (call != null && showsDeliveries && !latest.containsKey(call.member())) {
                recordBeliefs(event.at(), call.member(), delivered.getOrDefault(call.member(), Map.of()));
            } else if (call != null && !showsDeliveries) {
                call.state()
                        .ifPresentOrElse(
                                state -> recordBeliefs(event.at(), call.member(), state.after()),
                                () -> clearBeliefs(event.at(), call.member(), /* down= */ false));
            }
            if (showsDeliveries && event instanceof Event.Changed changed) {
                Map<String, String> all = new HashMap<>(delivered.getOrDefault(changed.member(), Map.of()));
                all.merge(
                        changed.about(),
                        changed.change(),
                        (one, other) -> Harmless.part(one + ", " + other, CHARS_MAX));
                delivered.put(changed.member(), all);
                recordBeliefs(event.at(), changed.member(), all);
            }
            readFault(event);
        }
    }

    private void recordBeliefs(long at, String member, Map<String, String> beliefs) {
        if (!beliefs.equals(latest.put(member, beliefs))) {
            changes.add(new Change(at, member, Optional.of(beliefs), false));
        }
    }

    private void readFault(Event event) {
        switch (event) {
            case Event.Crashed crashed -> {
                faults.add(new Fault(event.at(), safe(crashed.member()), "crashed"));
                clearBeliefs(event.at(), crashed.member(), /* down= */ true);
            }
            case Event.Noted noted -> {
                faults.add(new Fault(event.at(), safe(noted.member().orElse("")), safe(noted.what())));
                noted.member()
                        .filter(member -> noted.restarts())
                        .ifPresent(member -> clearBeliefs(event.at(), member, /* down= */ false));
            }
            case Event.Called _, Event.Sent _, Event.Returned _, Event.Arrived _, Event.Lost _, Event.Changed _ -> {}
        }
    }

    private void clearBeliefs(long at, String member, boolean down) {
        latest.remove(member);
        changes.add(new Change(at, member, Optional.empty(), down));
    }

    Optional<BeliefChart> read(Optional<String> about) {
        if (latest.isEmpty()) {
            return Optional.empty();
        }
        List<String> topics = states.isEmpty() ? topics(about) : oneTopic(about);
        List<String> legend = legend(topics);
        List<String> members = changes.stream()
                .map(Change::member)
                .distinct()
                .sorted(Names.BY_NAME)
                .toList();
        List<Lane> lanes = members.stream()
                .limit(LANES_MAX)
                .map(member -> lane(member, topics, legend))
                .toList();
        int faultsLeftOut = Math.max(0, faults.size() - FAULTS_MAX);
        List<String> leftOut = Stream.of(
                        countLine("more members", members.size() - lanes.size()),
                        countLine("earlier faults", faultsLeftOut),
                        countLine(
                                "lost messages",
                                story.events().stream()
                                        .filter(Event.Lost.class::isInstance)
                                        .count()))
                .flatMap(Optional::stream)
                .toList();
        long end = Math.max(
                story.end(), story.events().get(story.events().size() - 1).at());
        return Optional.of(new BeliefChart(
                safe(String.join(", ", topics)),
                story.events().get(0).at(),
                end,
                lanes,
                legend.stream().map(BeliefReader::safe).toList(),
                topics.isEmpty() ? List.of() : states,
                List.copyOf(faults.subList(faultsLeftOut, faults.size())),
                leftOut));
    }

    private static Optional<String> countLine(String what, long count) {
        return count == 0 ? Optional.empty() : Optional.of(what + ": " + count);
    }

    /** The member that the failure is about, or else a few keys on which the members disagree at the end. */
    private List<String> topics(Optional<String> about) {
        List<String> names = latest.values().stream()
                .flatMap(beliefs -> beliefs.keySet().stream())
                .distinct()
                .sorted(Names.BY_NAME)
                .toList();
        return about.filter(names::contains)
                .map(List::of)
                .orElseGet(() -> names.stream()
                        .filter(name -> latest.values().stream()
                                        .map(beliefs -> beliefs.get(name))
                                        .distinct()
                                        .count()
                                > 1)
                        .limit(TOPICS_MAX)
                        .toList());
    }

    /** A bar has one state, so it is about one key. If the members agree at the end, that is the most changed one. */
    private List<String> oneTopic(Optional<String> about) {
        Map<String, Set<String>> textsByKey = new TreeMap<>(Names.BY_NAME);
        changes.stream()
                .flatMap(change -> change.beliefs().stream())
                .forEach(beliefs -> beliefs.forEach((key, text) -> textsByKey
                        .computeIfAbsent(key, first -> new HashSet<>())
                        .add(text)));
        Optional<String> mostChanged = textsByKey.keySet().stream()
                .max(Comparator.comparingInt(key -> textsByKey.get(key).size()));
        return about
                .filter(textsByKey::containsKey)
                .or(() -> topics(about).stream().findFirst())
                .or(() -> mostChanged)
                .stream()
                .toList();
    }

    /** The beliefs at the end and the latest of the others, in the order in which they first appear. */
    private List<String> legend(List<String> topics) {
        List<String> oldestFirst = changes.stream()
                .flatMap(change -> change.beliefs().stream())
                .map(beliefs -> text(beliefs, topics))
                .toList();
        List<String> newestFirst = new ArrayList<>(oldestFirst);
        Collections.reverse(newestFirst);
        return Stream.concat(latest.values().stream().map(beliefs -> text(beliefs, topics)), newestFirst.stream())
                .distinct()
                .limit(states.isEmpty() ? LETTERS_MAX : STATE_TEXTS_MAX)
                .sorted(Comparator.comparingInt(oldestFirst::indexOf))
                .toList();
    }

    private Lane lane(String member, List<String> topics, List<String> legend) {
        List<Span> spans = new ArrayList<>();
        for (Change change :
                changes.stream().filter(one -> one.member().equals(member)).toList()) {
            int belief = change.beliefs()
                    .map(beliefs -> legend.indexOf(text(beliefs, topics)))
                    .orElse(change.down() ? Span.DOWN : Span.OTHER);
            if (spans.isEmpty() || spans.getLast().belief() != belief) {
                spans.add(new Span(change.at(), belief));
            }
        }
        return new Lane(safe(member), spans);
    }

    private String text(Map<String, String> beliefs, List<String> topics) {
        if (!states.isEmpty() && !topics.isEmpty()) {
            String entry = beliefs.get(topics.get(0));
            return entry == null ? "not in its view" : entry.split(" ", 2)[0];
        }
        Stream<String> names = topics.isEmpty() ? beliefs.keySet().stream().sorted(Names.BY_NAME) : topics.stream();
        String text = names.map(name -> name + ": " + beliefs.getOrDefault(name, "nothing"))
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? "nothing" : text;
    }

    private static String safe(String text) {
        return Harmless.part(Legible.line(text), CHARS_MAX);
    }
}
