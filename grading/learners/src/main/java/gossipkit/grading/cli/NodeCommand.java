package gossipkit.grading.cli;

import gossipkit.grading.cluster.memberlist.Envelope;
import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.node.Node;
import gossipkit.grading.cluster.node.NodeSettings;
import gossipkit.grading.cluster.node.TypedCommands;
import gossipkit.grading.cluster.node.UncertifiedClient;
import gossipkit.grading.cluster.tls.MutualTls;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.RecordedFile;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.search.SubjectFinder;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.net.Address;
import gossipkit.swim.GossipConfig;
import gossipkit.swim.MemberId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit node}. */
@Command(
        name = "node",
        description = {
            "Let your GossipProtocol join a real cluster of Serf, memberlist or Alertmanager. Ctrl-C leaves it.",
            "While it runs, you can type: " + TypedCommands.LIST + "."
        },
        sortOptions = false,
        exitCodeList = {
            "0:it has left the cluster",
            "1:your code crashed or hung",
            "2:wrong usage",
            "3:the subject cannot be loaded",
            "4:the grader itself failed",
            "130, 143:stopped, after it has left"
        })
final class NodeCommand extends Subcommand {

    @Parameters(
            paramLabel = "SUBJECT",
            arity = "0..1",
            defaultValue = "exercise",
            description = "The code to run: ${bundle:subjects}exercise (the default).")
    private String argument;

    @Option(names = "--name", paramLabel = "NAME", description = "Its name in the cluster (default: this computer's).")
    private String name;

    @Option(
            names = "--bind",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1:7946",
            description = "Where it receives messages (default ${DEFAULT-VALUE}).")
    private String bind;

    @Option(
            names = "--join",
            paramLabel = "ADDRESS",
            split = ",",
            description = "A member of the cluster. Repeatable. Without it, this node waits for others to join it.")
    private List<String> join = List.of();

    @Option(names = "--tag", paramLabel = "KEY=VALUE", description = "Metadata of this node. Repeatable.")
    private Map<String, String> tags = new TreeMap<>();

    @Option(
            names = "--http",
            paramLabel = "ADDRESS",
            description = "Serve a page that shows the cluster, and /health, /metrics and /events there.")
    private String http;

    @Mixin
    private final AdmissionOptions admission = new AdmissionOptions();

    @Option(
            names = "--trace",
            paramLabel = "FILE",
            description = "At the end, write an HTML page that replays the run.")
    private Path traceFile;

    @Option(
            names = "--cluster",
            paramLabel = "N",
            description = "Start N members instead of one, all on this computer, each in a process of its own.")
    private Integer clusterSize;

    @Option(
            names = "--chaos",
            description = "With --cluster: crash members, break links, and check whether the others notice and agree.")
    private boolean chaos;

    @Option(names = "--open", description = "Allow addresses that other computers can reach.")
    private boolean open;

    private Subject subject;

    @Override
    protected ExitStatus execute() throws Ungradable, IOException, InterruptedException {
        if (!SubjectFinder.isOfKit(argument)) {
            throw new UsageError(
                    "a node has no sandbox, so it only runs your own class: put it into the exercise folder");
        }
        Envelope envelope = admission.envelope();
        Optional<MutualTls> tls = admission.tls();
        subject = equipment.subjects().parse(argument);
        if (!subject.lab().id().equals(Labs.FLAGSHIP)) {
            throw new UsageError("only members of the lab " + Labs.FLAGSHIP + " can join a real cluster");
        }
        if (clusterSize != null) {
            tls.flatMap(own -> own.flaw(InetAddress.getLoopbackAddress(), Instant.now()))
                    .ifPresent(flaw -> {
                        throw new UsageError("--tls-cert: the members would refuse each other, since " + flaw);
                    });
        }
        return clusterSize != null || chaos
                ? new ManyNodes(terminal, equipment, subject, chaos, admission.arguments())
                        .start(Optional.ofNullable(clusterSize), tls.map(own -> new UncertifiedClient(envelope, own)))
                : one(settings(envelope, tls));
    }

    private ExitStatus one(NodeSettings settings) throws InterruptedException, Ungradable {
        Optional<Address> pages = Optional.ofNullable(http).map(text -> address("--http", text));
        Optional<RecordedFile> trace = outputFile(traceFile);
        try (LoadedSubject loaded = equipment.loader().load(subject.sources())) {
            return new OneNode(terminal, settings, pages, trace, backups).run(loaded);
        }
    }

    private NodeSettings settings(Envelope envelope, Optional<MutualTls> tls) {
        try {
            Node.requireFit(tags);
            return new NodeSettings(
                    new MemberId(name == null ? InetAddress.getLocalHost().getHostName() : name),
                    bound(),
                    join.stream().map(text -> resolved("--join", text)).toList(),
                    tags,
                    envelope,
                    tls,
                    GossipConfig.defaults());
        } catch (UnknownHostException e) {
            throw new UsageError("this computer has no name: choose one with --name");
        } catch (IllegalArgumentException e) {
            throw new UsageError(e.getMessage());
        }
    }

    private Address address(String option, String text) {
        Address address = resolved(option, text);
        if (!open && !IpAddress.socket(address).getAddress().isLoopbackAddress()) {
            throw new UsageError(option + ": other computers can reach " + address + "; add --open if they may");
        }
        return address;
    }

    /** Others are told this address, so it has to be one. */
    private Address bound() {
        Address address = address("--bind", bind);
        if (IpAddress.socket(address).getAddress().isAnyLocalAddress()) {
            throw new UsageError(
                    "--bind: others cannot send anything to " + address + ": name the address of one network");
        }
        return address;
    }

    /** Names are looked up once, here: later on there are only numbers. */
    private static Address resolved(String option, String text) {
        try {
            Address address = Address.parse(text);
            return new Address(InetAddress.getByName(address.host()).getHostAddress(), address.port());
        } catch (IllegalArgumentException e) {
            throw new UsageError(option + ": " + e.getMessage());
        } catch (UnknownHostException e) {
            throw new UsageError(option + ": nobody is called " + text);
        }
    }
}
