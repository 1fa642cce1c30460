package gossipkit.grading.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.simulation.SwimMembers;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.grading.cluster.tls.TestCertificates;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.search.Subjects;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Address;
import gossipkit.sim.ProtocolFactory;
import gossipkit.swim.GossipAction;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import gossipkit.swim.MembershipProtocol;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A node on this machine, whose reports can be waited for. */
public final class TestNode implements Node.Listener, AutoCloseable {

    /** Far more than anything takes, even if the machine does much else. */
    private static final long PATIENCE_SECONDS = 120;

    static final ProtocolFactory REFERENCE = reference();

    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
    private final Node node;

    /** One with the reference; it joins by those addresses. */
    public TestNode(String name, Address... seeds) throws IOException {
        this(name, REFERENCE, Envelope.PLAIN, seeds);
    }

    TestNode(String name, ProtocolFactory protocol, Envelope envelope, Address... seeds) throws IOException {
        this(name, protocol, envelope, Optional.empty(), seeds);
    }

    /** One with the reference, and that certificate of {@link TestCertificates}. */
    TestNode(String name, String certificate, Address... seeds) throws IOException {
        this(name, REFERENCE, Envelope.PLAIN, Optional.of(TestCertificates.of(certificate)), seeds);
    }

    private TestNode(
            String name, ProtocolFactory protocol, Envelope envelope, Optional<MutualTls> tls, Address... seeds)
            throws IOException {
        NodeSettings settings = new NodeSettings(
                new MemberId(name),
                LocalCluster.freeAddress(),
                List.of(seeds),
                Map.of("role", name),
                envelope,
                tls,
                GossipConfig.defaults());
        node = new Node(settings, this);
        node.start(protocol);
    }

    private static ProtocolFactory reference() {
        try {
            LoadedSubject solution = new Subjects().load("solution");
            return SwimMembers.of(solution);
        } catch (Ungradable e) {
            throw new IllegalStateException(e);
        }
    }

    /** A protocol that does one thing at each tick. */
    static ProtocolFactory ticking(Supplier<List<GossipAction>> tick) {
        return (id, address, config, random, clock) -> (MembershipProtocol) Proxy.newProxyInstance(
                MembershipProtocol.class.getClassLoader(),
                new Class<?>[] {MembershipProtocol.class},
                (proxy, method, arguments) -> method.getName().equals("tick") ? tick.get() : List.of());
    }

    public Node node() {
        return node;
    }

    public Address address() {
        return node.settings().address();
    }

    /** Waits until it reports something that begins like that, and returns the report. */
    public String awaitReport(String beginning) throws InterruptedException {
        StringBuilder others = new StringBuilder();
        while (true) {
            String report = reports.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
            assertThat(report)
                    .as("waiting for '%s' after %s", beginning, others)
                    .isNotNull();
            if (report.startsWith(beginning)) {
                return report;
            }
            others.append('\n').append(report);
        }
    }

    @Override
    public void changed(Change change) {
        reports.add(change.text());
    }

    @Override
    public void told(String message) {
        reports.add(message);
    }

    @Override
    public void failed(Failure why) {
        reports.add("failed: " + why.found());
    }

    @Override
    public void broken(Throwable why) {
        reports.add("broken: " + why);
    }

    @Override
    public void close() {
        node.close();
    }
}
