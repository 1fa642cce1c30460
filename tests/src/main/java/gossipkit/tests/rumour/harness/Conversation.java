package gossipkit.tests.rumour.harness;

import gossipkit.net.Address;
import gossipkit.rumour.Rumour;
import gossipkit.rumour.RumourSettings;
import gossipkit.tests.Awkward;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Plays generated steps with one member, and a model beside it. */
public final class Conversation {

    /** So many of them last, at the beginning. The others end soon, but never with a tick: then both would be right. */
    static final int LASTING = 3;

    /** So many have tame names. */
    static final int TAME = 5;

    /** The tame ones, then the odd ones, then many that last. */
    static final List<Rumour> RUMOURS = Stream.of(
                    List.of(
                            Values.CAKE,
                            Values.SOUP,
                            Values.RAIN,
                            Values.rumour("bus", Duration.ofMillis(3_500)),
                            Values.rumour("sale", Duration.ofMillis(7_500))),
                    oddRumours(),
                    Values.rumours(Awkward.MANY))
            .flatMap(List::stream)
            .toList();

    /** Five tame ones, then others on the host of the first. */
    static final List<Address> PEERS = Stream.concat(
                    Values.PEERS.stream(),
                    IntStream.rangeClosed(1, Awkward.MANY).mapToObj(port -> new Address(Values.BOB.host(), port)))
            .toList();

    private final Member ann;
    private final Set<Rumour> told = new HashSet<>();

    /** Odd ends, and awkward ids, which all come with the same text and end. */
    private static List<Rumour> oddRumours() {
        List<Rumour> odd = new ArrayList<>(List.of(
                Values.rumour("soon", Duration.ofNanos(2_900_000_001L)),
                Values.rumour("sooner", Duration.ofNanos(1_999_999_999L)),
                new Rumour("for ever", Instant.MAX, "news"),
                new Rumour("long ago", Instant.MIN, "news"),
                new Rumour("", Values.CAKE.expires(), "")));
        Awkward.NAMES.forEach(id -> odd.add(new Rumour(id, Values.CAKE.expires(), "")));
        return odd;
    }

    private Conversation(Member ann) {
        this.ann = ann;
    }

    /** Plays the steps, and looks at what those rules demand. */
    public static void demand(List<Step> steps, RumourSettings settings, String... rules) {
        Conversation conversation = new Conversation(Member.watched(settings, rules));
        steps.forEach(conversation::play);
    }

    private void play(Step step) {
        switch (step.kind()) {
            case PUSH -> {
                told.addAll(List.of(step.rumours()));
                ann.hears(step.from(), step.rumours());
            }
            case PUBLISH -> publish(step.rumours()[0]);
            case TICK -> ann.tick(step.reachable());
            case LONELY_TICK -> ann.tick(List.of());
            case KNOWN -> ann.learnsKnown(step.from(), step.rumours());
            case PULL -> ann.isAsked(step.from(), step.rumours());
            case WAIT -> ann.waitForTick();
            default -> throw new IllegalArgumentException("no such kind: " + step.kind());
        }
    }

    /** What is published is new, so nobody has told it before. */
    private void publish(Rumour rumour) {
        if (told.add(rumour)) {
            ann.publish(rumour);
        }
    }
}
