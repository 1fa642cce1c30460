package gossipkit.tests.swim.simulation;

import gossipkit.sim.TraceEvent;
import gossipkit.swim.MembershipProtocol;
import gossipkit.tests.simulation.Pauses;
import gossipkit.tests.simulation.Watcher;
import gossipkit.tests.swim.harness.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What is true of each member, and beside it what each believes of each other, as far as it has reported it to its
 * application. That a member was forgotten is reported by nobody, so it stays as it was. Members are numbers from 0.
 */
public final class ClusterState implements Watcher<MembershipProtocol> {

    /** The number of whoever takes no part. */
    public static final int NOBODY = -1;

    /** Hears of each change, once it has been made. */
    public interface Follower {

        /** Something else is true of a member's process. */
        default void process(long atMillis, int member, ProcessState now) {}

        /** A member believes something else of another one. */
        default void belief(long atMillis, int who, int about, Belief now) {}
    }

    private final Map<String, Integer> numbers = new HashMap<>();
    private final ProcessState fresh;
    private final List<Follower> followers = new ArrayList<>();
    private final int members;
    private final ProcessState[] processes;
    private final Pauses pauses = new Pauses();

    private boolean isBootstrapping;

    private final Hops hops;
    private final byte[][] beliefs;
    // Of members that take part only.
    private final int[][] believers;
    private final int[] wrongOf;
    private final int[] wrongAbout;

    /**
     * Nobody has heard of anybody.
     *
     * @param names who takes part, in the order of their numbers
     * @param fresh what a process is that has just started
     */
    public ClusterState(List<String> names, ProcessState fresh) {
        this.fresh = fresh;
        members = names.size();
        names.forEach(name -> numbers.put(name, numbers.size()));
        processes = new ProcessState[members];
        Arrays.fill(processes, ProcessState.OUTSIDE);
        hops = new Hops(members);
        beliefs = new byte[members][members];
        believers = new int[Belief.values().length][members];
        wrongOf = new int[members];
        wrongAbout = new int[members];
        members().forEach(member -> set(0, member, fresh));
    }

    /** From now on, that one hears of each change. */
    public void follow(Follower follower) {
        followers.add(follower);
    }

    /** The number of a member, or {@link #NOBODY}. */
    public int numberOf(String id) {
        return numbers.getOrDefault(id, NOBODY);
    }

    /** All of them. */
    public IntStream members() {
        return IntStream.range(0, members);
    }

    /** What is true of a member. */
    public ProcessState process(int number) {
        return processes[number];
    }

    @Override
    public int up() {
        return (int) active().count();
    }

    /** How many of them are right about everybody. */
    @Override
    public int informed() {
        return (int) active().filter(member -> wrongOf[member] == 0).count();
    }

    private IntStream active() {
        return members().filter(member -> processes[member].takesPart());
    }

    /** How many that take part believe that of somebody. */
    public int believers(int about, Belief belief) {
        return believers[belief.ordinal()][about];
    }

    /** What a member believes of another. */
    public Belief belief(int who, int about) {
        return Belief.at(beliefs[who][about]);
    }

    /** How many that take part are wrong about somebody. */
    public int wrongAbout(int about) {
        return wrongAbout[about];
    }

    /** Whether a member takes part and is wrong about another. */
    public boolean isWrong(int who, int about) {
        return who != about
                && processes[who].takesPart()
                && !processes[about].agreesWith(Belief.at(beliefs[who][about]));
    }

    /** Over how many members news came; in a {@link Follower}, the news that it hears of. */
    public Hops hops() {
        return hops;
    }

    @Override
    public void accept(TraceEvent event) {
        passTo(event.atMillis());
        Change.of(event).ifPresent(this::believe);
        switch (event) {
            case TraceEvent.Sent sent -> {
                hops.send(sent.number(), numberOf(sent.from()));
                change(sent.atMillis(), numberOf(sent.from()), ProcessState.OUTSIDE::equals, ProcessState.RUNNING);
                // A seed joins nobody: it is a member as soon as another one asks it.
                sent.to()
                        .filter(seed -> isBootstrapping)
                        .ifPresent(seed -> change(
                                sent.atMillis(), numberOf(seed), ProcessState.OUTSIDE::equals, ProcessState.RUNNING));
            }
            case TraceEvent.Arrived arrived -> {
                isBootstrapping = false;
                hops.arrive(arrived.number());
            }
            case TraceEvent.Lost lost -> hops.lose(lost.number());
            case TraceEvent.Called called -> {
                isBootstrapping = called.call().contains("bootstrap(");
                hops.call();
                if (called.isLeave()) {
                    change(called.atMillis(), numberOf(called.member()), state -> true, ProcessState.LEFT);
                }
            }
            case TraceEvent.Crashed crashed -> {
                int member = numberOf(crashed.member());
                pauses.forget(member);
                change(crashed.atMillis(), member, state -> state != ProcessState.LEFT, ProcessState.CRASHED);
            }
            case TraceEvent.Noted noted
            when noted.member().isPresent() ->
                note(noted, numberOf(noted.member().get()));
            case TraceEvent.Noted _, TraceEvent.Told _ -> {}
        }
    }

    /** Ends the pauses that are over by then. */
    @Override
    public void passTo(long atMillis) {
        pauses.passTo(
                atMillis,
                (endMillis, member) -> change(endMillis, member, ProcessState.PAUSED::equals, ProcessState.RUNNING));
    }

    private void note(TraceEvent.Noted noted, int member) {
        long nowMillis = noted.atMillis();
        if (member != NOBODY && noted.isRestart()) {
            // A new process knows nobody.
            members().forEach(about -> believe(nowMillis, member, about, Belief.NOTHING));
            set(nowMillis, member, fresh);
        } else if (member != NOBODY && noted.pauseMillis().isPresent() && processes[member].takesPart()) {
            pauses.add(nowMillis + noted.pauseMillis().getAsLong(), member);
            change(nowMillis, member, ProcessState.RUNNING::equals, ProcessState.PAUSED);
        }
    }

    private void believe(Change changed) {
        int who = numberOf(changed.member().value());
        int about = numberOf(changed.about().value());
        if (who != NOBODY && about != NOBODY) {
            hops.change(who, about, changed.after());
            believe(changed.atMillis(), who, about, Belief.of(changed.after()));
        }
    }

    private void believe(long atMillis, int who, int about, Belief belief) {
        if (beliefs[who][about] != belief.ordinal()) {
            int counted = processes[who].takesPart() ? 1 : 0;
            count(who, about, -counted);
            beliefs[who][about] = (byte) belief.ordinal();
            count(who, about, counted);
            followers.forEach(follower -> follower.belief(atMillis, who, about, belief));
        }
    }

    /** Only from certain states. */
    private void change(long atMillis, int member, Predicate<ProcessState> from, ProcessState to) {
        if (member != NOBODY && from.test(processes[member])) {
            set(atMillis, member, to);
        }
    }

    /** Its own beliefs may count now or no longer, and those about it may be right that were wrong, or wrong. */
    private void set(long atMillis, int member, ProcessState now) {
        countAll(member, -1);
        processes[member] = now;
        countAll(member, 1);
        followers.forEach(follower -> follower.process(atMillis, member, now));
    }

    /** Counts what a member believes, and what others believe of it. */
    private void countAll(int member, int step) {
        if (processes[member].takesPart()) {
            members().forEach(about -> count(member, about, step));
        }
        active().forEach(who -> count(who, member, step));
    }

    /** Counts a belief, or with a step of -1 no longer. Nobody is wrong about itself. */
    private void count(int who, int about, int step) {
        if (who == about) {
            return;
        }
        int belief = beliefs[who][about];
        believers[belief][about] += step;
        if (!processes[about].agreesWith(Belief.at(belief))) {
            wrongOf[who] += step;
            wrongAbout[about] += step;
        }
    }
}
