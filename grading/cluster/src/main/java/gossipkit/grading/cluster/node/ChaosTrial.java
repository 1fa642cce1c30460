package gossipkit.grading.cluster.node;

import gossipkit.swim.MemberState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Lets things go wrong in a cluster, one after the other, and looks whether its members agree afterwards. Whom it hits is
 * the same each time; how long it takes is the cluster's own affair.
 */
public final class ChaosTrial {

    /** So many are needed: one that fails, two with a broken link, and others who can help. */
    public static final int MEMBERS_MIN = 4;

    private static final Duration BROKEN_LINK = Duration.ofSeconds(8);
    private static final Duration QUIET = Duration.ofSeconds(8);

    private final LocalCluster cluster;
    private final Consumer<String> screen;
    private final Optional<UncertifiedClient> stranger;
    private boolean fine = true;

    /**
     * @param stranger tries to join, if the cluster should keep strangers out
     * @param screen gets a line for each thing that went wrong
     */
    public ChaosTrial(LocalCluster cluster, Optional<UncertifiedClient> stranger, Consumer<String> screen) {
        this.stranger = stranger;
        this.cluster = cluster;
        this.screen = screen;
    }

    /** Whether the members agreed each time. */
    public boolean run() throws IOException, InterruptedException {
        MemberProcess first = cluster.members().get(0);
        MemberProcess second = cluster.members().get(1);
        MemberProcess third = cluster.members().get(2);
        MemberProcess last = cluster.members().get(cluster.members().size() - 1);
        if (agree("all start", "agreed")) {
            leaveAlone();
            stranger.ifPresent(this::keepOut);
            crash(third);
            cluster.restart(third);
            agree(third.name() + " starts again", "alive to all");
            breakLink(first, second);
            cutOff(last);
            leave(second);
        }
        return fine;
    }

    private boolean agree(String what, String result) throws InterruptedException {
        return tell(what, "", result, LocalCluster.await(cluster::agrees));
    }

    /**
     * On a busy machine, one or the other can be late with an Ack. Whoever never answers is suspected again and again.
     */
    private void leaveAlone() throws InterruptedException {
        long before = refutations();
        Thread.sleep(QUIET.toMillis());
        long suspicions = refutations() - before;
        line(
                suspicions <= cluster.members().size(),
                "nothing for " + QUIET.toSeconds() + " s",
                suspicions == 0 ? "nobody suspected" : "members that run were suspected " + suspicions + " times");
    }

    private long refutations() {
        return cluster.members().stream().mapToLong(MemberProcess::refutations).sum();
    }

    private void keepOut(UncertifiedClient intruder) {
        List<String> deceived = cluster.members().stream()
                .filter(member -> intruder.joins(member.address())
                        || member.beliefOf(UncertifiedClient.NAME).isPresent())
                .map(MemberProcess::name)
                .toList();
        line(
                deceived.isEmpty(),
                "a stranger tries to join",
                deceived.isEmpty()
                        ? "refused by all, without TLS and without a certificate"
                        : "let in by " + String.join(", ", deceived));
    }

    private void crash(MemberProcess member) throws InterruptedException {
        member.kill();
        String what = member.name() + " crashes";
        Optional<Duration> noticed = LocalCluster.await(() -> !cluster.allHold(member, MemberState.ALIVE));
        if (noticed.isPresent()) {
            Optional<Duration> dead = LocalCluster.await(() -> cluster.allHold(member, MemberState.DEAD));
            tell(what, "suspected after " + seconds(noticed) + ", ", "dead to all", dead.map(noticed.get()::plus));
        } else {
            tell(what, "", "suspected", noticed);
        }
    }

    /** Others can still reach both: with their help, nobody is suspected. */
    private void breakLink(MemberProcess one, MemberProcess other) throws InterruptedException {
        one.cut(other);
        other.cut(one);
        BooleanSupplier buried =
                () -> cluster.anybodyHolds(one, MemberState.DEAD) || cluster.anybodyHolds(other, MemberState.DEAD);
        boolean dead = LocalCluster.await(buried, BROKEN_LINK).isPresent();
        one.cut();
        other.cut();
        String what = "no way from " + one.name() + " to " + other.name();
        if (dead) {
            line(false, what, "one of them was declared dead");
        } else {
            tell(what, "both stayed alive; ", "agreed", LocalCluster.await(cluster::agrees));
        }
    }

    private void cutOff(MemberProcess member) throws InterruptedException {
        member.cut(cluster.members().stream().filter(other -> other != member).toArray(MemberProcess[]::new));
        String what = member.name() + " is cut off for a while";
        Optional<Duration> noticed = LocalCluster.await(() -> cluster.anybodyHolds(member, MemberState.SUSPECT));
        member.cut();
        if (noticed.isPresent()) {
            tell(what, "suspected after " + seconds(noticed) + ", ", "refuted", LocalCluster.await(cluster::agrees));
        } else {
            tell(what, "", "suspected", noticed);
        }
    }

    private void leave(MemberProcess member) throws InterruptedException {
        member.leave();
        tell(
                member.name() + " leaves",
                "",
                "known to all",
                LocalCluster.await(() -> cluster.allHold(member, MemberState.LEFT)));
    }

    private boolean tell(String what, String seen, String awaited, Optional<Duration> after) {
        String why = after.isPresent() ? "" : cluster.disagreement();
        return line(after.isPresent(), what, account(seen, awaited, after) + (why.isEmpty() ? "" : ": " + why));
    }

    /** If the wait was in vain, only the awaited event is denied, and not the events seen before it. */
    static String account(String seen, String awaited, Optional<Duration> after) {
        return seen
                + (after.isPresent() ? awaited + " after " + seconds(after) : "after a long time still not " + awaited);
    }

    private boolean line(boolean good, String what, String result) {
        fine &= good;
        screen.accept(String.format("%-7s %-32s %s", good ? "ok" : "BROKEN", what, result));
        return good;
    }

    private static String seconds(Optional<Duration> time) {
        return String.format(Locale.ROOT, "%.1f s", time.orElseThrow().toMillis() / 1_000.0);
    }
}
