package gossipkit.grading.cluster.node;

import gossipkit.net.Address;
import gossipkit.swim.MemberState;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some members on this machine. */
public final class LocalCluster implements AutoCloseable {

    /** Far more than anything takes, even if the machine does much else. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static final long POLL_MILLIS = 50;

    private final List<MemberProcess> members = new ArrayList<>();

    /**
     * Chooses their ports, and starts them.
     *
     * @param command starts a node, with its subject, and takes more options
     */
    public LocalCluster(int size, List<String> command) throws IOException {
        for (int number = 1; number <= size; number++) {
            members.add(new MemberProcess(command, "node" + number, freeAddress(), freeAddress()));
        }
        for (MemberProcess member : members) {
            member.start(seedsOf(member));
        }
    }

    /** One that is free for datagrams and streams. */
    public static Address freeAddress() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        while (true) {
            try (ServerSocket streams = new ServerSocket(0, 1, loopback);
                    DatagramSocket datagrams = new DatagramSocket(streams.getLocalPort(), loopback)) {
                return new Address(loopback.getHostAddress(), datagrams.getLocalPort());
            } catch (java.net.BindException e) {
                // Somebody has it for datagrams: the next one.
            }
        }
    }

    private List<Address> seedsOf(MemberProcess member) {
        return members.stream()
                .filter(other -> other != member)
                .limit(2)
                .map(MemberProcess::address)
                .toList();
    }

    void restart(MemberProcess member) throws IOException {
        member.start(seedsOf(member));
    }

    /** All of them, in the order of their numbers. */
    List<MemberProcess> members() {
        return members;
    }

    /** The addresses of their pages, a line each. */
    public String pages() {
        return members.stream()
                .map(member -> member.name() + "  http://" + member.pages() + "/\n")
                .collect(Collectors.joining());
    }

    /** Whether all that run hold it in that state; itself apart. */
    boolean allHold(MemberProcess about, MemberState state) {
        return members.stream()
                .filter(member -> member != about && member.takesPart())
                .allMatch(member -> member.beliefOf(about.name()).equals(Optional.of(state)));
    }

    /** Whether anybody holds it in that state. */
    boolean anybodyHolds(MemberProcess about, MemberState state) {
        return members.stream()
                .filter(member -> member != about && member.takesPart())
                .anyMatch(member -> member.beliefOf(about.name()).equals(Optional.of(state)));
    }

    /** Whether all that run hold all that run ALIVE. */
    public boolean agrees() {
        return members.stream().filter(MemberProcess::takesPart).allMatch(member -> allHold(member, MemberState.ALIVE));
    }

    /** What they do not agree on, for a message. */
    String disagreement() {
        return Stream.concat(failed(), wrongBeliefs()).limit(3).collect(Collectors.joining(", "));
    }

    private Stream<String> failed() {
        return members.stream()
                .filter(MemberProcess::hasFailed)
                .map(member -> "the process of " + member.name() + " has ended");
    }

    private Stream<String> wrongBeliefs() {
        return members.stream()
                .flatMap(member -> members.stream()
                        .filter(other -> other != member && member.takesPart() && other.takesPart())
                        .filter(other -> !member.beliefOf(other.name()).equals(Optional.of(MemberState.ALIVE)))
                        .map(other -> member.name() + " holds " + other.name() + " "
                                + member.beliefOf(other.name()).map(Enum::name).orElse("unknown")));
    }

    /** How long it takes until that is so; empty if it takes too long. */
    public static Optional<Duration> await(BooleanSupplier condition) throws InterruptedException {
        return await(condition, LIMIT);
    }

    static Optional<Duration> await(BooleanSupplier condition, Duration limit) throws InterruptedException {
        long start = System.nanoTime();
        while (System.nanoTime() - start < limit.toNanos()) {
            if (condition.getAsBoolean()) {
                return Optional.of(Duration.ofNanos(System.nanoTime() - start));
            }
            Thread.sleep(POLL_MILLIS);
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        members.forEach(MemberProcess::kill);
    }
}
