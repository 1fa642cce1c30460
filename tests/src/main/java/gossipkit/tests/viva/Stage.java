package gossipkit.tests.viva;

import gossipkit.net.Address;
import gossipkit.net.Outgoing;
import gossipkit.net.TimerRequest;
import gossipkit.tests.story.Event;
import gossipkit.tests.story.Message;
import gossipkit.tests.story.Names;
import gossipkit.tests.story.Story;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Where a {@link Scene} is played once: the clock and the timers of node1, and a record of what it does. */
public final class Stage {

    private static final String SELF = "node1";
    private static final String NETWORK = "10.0.0.";
    private static final int PORT = 7946;

    /** A member whose timers set timers at once would never let time pass. */
    private static final int TIMERS_MAX = 1_000;

    private final SplittableRandom variation;
    private final long stream;
    private final Runnable onQuestion;
    private final List<Timer> timers = new ArrayList<>();
    private final List<Event> all = new ArrayList<>();
    private final List<Event> shown = new ArrayList<>();
    private final List<String> answer = new ArrayList<>();
    private String settings;
    private Function<Object, String> words;
    private String question;
    private boolean countsReceivers;
    private long now;

    private record Timer(long dueMillis, String name) {}

    /**
     * @param variation chooses the numbers in the scene
     * @param stream the seed of the member's own random numbers
     * @param onQuestion runs where the question begins
     */
    public Stage(long variation, long stream, Runnable onQuestion) {
        this.variation = new SplittableRandom(variation);
        this.stream = stream;
        this.onQuestion = onQuestion;
    }

    /** The address of node1, node2, and so on. */
    public static Address node(int number) {
        return new Address(NETWORK + number, PORT);
    }

    /** What the member at an address is called. */
    public static String name(Address address) {
        return address.host().replace(NETWORK, "node");
    }

    /** A number for the script, both ends included. */
    public int draw(int min, int max) {
        return variation.nextInt(min, max + 1);
    }

    /** For the member's constructor. */
    public RandomGenerator random() {
        return new SplittableRandom(stream);
    }

    /** For the member's constructor; it begins at the epoch. */
    public InstantSource clock() {
        return () -> Instant.ofEpochMilli(now);
    }

    /**
     * Comes first in a script.
     *
     * @param settings what the reader has to know of them
     * @param words for a message, its kind and then what it holds; for any other action, what it tells the application
     */
    public void begin(String settings, Function<Object, String> words) {
        this.settings = settings;
        this.words = words;
    }

    /** All that the member does from now on is the answer to this. */
    public void ask(String text) {
        question = text;
        add(new Event.Noted(now, Optional.empty(), "the question begins here", false), true);
        onQuestion.run();
    }

    /** Answers say how many get a message, and not who: nobody can know what a member draws. */
    public void countReceivers() {
        countsReceivers = true;
    }

    /** A call has returned these actions. */
    public void called(String call, List<?> actions) {
        add(new Event.Called(now, SELF, call, false), true);
        perform(actions);
    }

    /** A message from the member with that number has led to these actions. */
    public void received(int sender, Object message, List<?> actions) {
        send(name(node(sender)), SELF, words.apply(message), true);
        perform(actions);
    }

    /** Time passes, and the timers that run out are handed to the member. */
    public void pass(long millis, Function<String, List<?>> handleTimer) {
        long end = now + millis;
        for (int fired = 0; !timers.isEmpty() && timers.get(0).dueMillis <= end; fired++) {
            if (fired == TIMERS_MAX) {
                throw new IllegalStateException("its timers never end");
            }
            Timer timer = timers.remove(0);
            now = timer.dueMillis;
            perform(handleTimer.apply(timer.name));
        }
        now = end;
    }

    /** Time passes for a member without timers. */
    public void pass(long millis) {
        now += millis;
    }

    /** What a view of the member says at the end is a part of the answer. */
    public void see(String view) {
        add(new Event.Noted(now, Optional.of(SELF), view, false), false);
        answer.add("in the end: " + view);
    }

    /** The order of actions is free, so they are told in one order. */
    private void perform(List<?> actions) {
        SortedMap<String, List<String>> receivers = new TreeMap<>();
        List<String> done = new ArrayList<>();
        for (Object action : actions) {
            if (action instanceof TimerRequest timer) {
                timers.add(new Timer(now + timer.delay().toMillis(), timer.name()));
            } else if (action instanceof Outgoing sent) {
                receivers
                        .computeIfAbsent(words.apply(sent.message()), first -> new ArrayList<>())
                        .add(name(sent.to()));
            } else {
                done.add(words.apply(action));
            }
        }
        timers.sort(Comparator.comparingLong(Timer::dueMillis));
        Collections.sort(done);
        done.forEach(told -> add(new Event.Noted(now, Optional.of(SELF), told, false), question == null));
        receivers.forEach((message, to) -> {
            to.stream().sorted().forEach(one -> send(SELF, one, message, question == null));
            done.add("sends " + message + " to " + (countsReceivers ? to.size() + " of them" : Names.of(to)));
        });
        if (question != null && !done.isEmpty()) {
            answer.add("at " + now + " ms: " + String.join("; ", done));
        }
    }

    private void send(String from, String to, String text, boolean inQuestion) {
        String kind = text.split(" ")[0];
        Message message = Message.of(kind, text.substring(kind.length()));
        long number = all.size();
        add(new Event.Sent(now, number, from, Optional.of(to), message), inQuestion);
        add(new Event.Arrived(now, number), inQuestion);
    }

    private void add(Event event, boolean inQuestion) {
        all.add(event);
        if (inQuestion) {
            shown.add(event);
        }
    }

    /** What the script has asked. */
    public String question() {
        return question;
    }

    /** What the member has done since, a line for each call in which it did something. */
    public String answer() {
        return answer.isEmpty() ? "nothing" : String.join("\n", answer);
    }

    /** The run without the answer. */
    public Story situation() {
        return new Story(settings, "ms", shown, 0, now, Story.Prelude.NONE);
    }

    /** The whole run. */
    public Story story() {
        return new Story(settings, "ms", all, 0, now, Story.Prelude.NONE);
    }
}
