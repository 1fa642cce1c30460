package gossipkit.grading.cli;

import gossipkit.grading.cluster.memberlist.IpAddress;
import gossipkit.grading.cluster.node.Change;
import gossipkit.grading.cluster.node.Node;
import gossipkit.grading.cluster.node.NodeServer;
import gossipkit.grading.cluster.node.NodeSettings;
import gossipkit.grading.cluster.node.TypedCommands;
import gossipkit.grading.cluster.output.AnimationPage;
import gossipkit.grading.cluster.simulation.Recording;
import gossipkit.grading.cluster.simulation.SimulatedLabs;
import gossipkit.grading.cluster.simulation.SwimMembers;
import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.output.Backups;
import gossipkit.grading.core.output.RecordedFile;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.net.Address;
import gossipkit.sim.Trace;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** One node, from its start to its end, told on the screen. */
final class OneNode implements Node.Listener {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Terminal terminal;
    private final NodeSettings settings;
    private final Optional<Address> pages;
    private final Optional<RecordedFile> traceFile;
    private final Backups backups;
    private final CountDownLatch end = new CountDownLatch(1);
    private volatile Optional<NodeServer> server = Optional.empty();
    private volatile Throwable fault;

    /**
     * @param pages where it shows what it knows by HTTP
     * @param traceFile where a page goes at the end that plays it all
     */
    OneNode(
            Terminal terminal,
            NodeSettings settings,
            Optional<Address> pages,
            Optional<RecordedFile> traceFile,
            Backups backups) {
        this.terminal = terminal;
        this.settings = settings;
        this.pages = pages;
        this.traceFile = traceFile;
        this.backups = backups;
    }

    /** Lets it join, and stays until it leaves or fails. */
    @SuppressWarnings("try")
    ExitStatus run(LoadedSubject loaded) throws InterruptedException {
        try (Node node = node()) {
            server = pages.map(address -> server(node, address));
            say(settings.name() + " at " + settings.address()
                    + pages.map(address -> ", http://" + address + "/").orElse(""));
            settings.tls()
                    .flatMap(
                            tls -> tls.flaw(IpAddress.socket(settings.address()).getAddress(), Instant.now()))
                    .ifPresent(flaw -> say("other members will refuse the certificate of --tls-cert: " + flaw));
            try (ShutdownHook stopped = new ShutdownHook(() -> finish(node))) {
                node.start(SwimMembers.of(loaded));
                new TypedCommands(node, this::say, end::countDown).start();
                end.await();
            }
            if (fault != null) {
                throw new GraderFault("the node broke down: " + fault, fault);
            }
            finish(node);
            server.ifPresent(NodeServer::close);
            return node.failure().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
        }
    }

    private Node node() {
        try {
            return new Node(settings, this);
        } catch (IOException e) {
            throw new UsageError(cannotListen("--bind", settings.address(), e));
        }
    }

    private static NodeServer server(Node node, Address address) {
        try {
            return new NodeServer(node, address);
        } catch (IOException e) {
            throw new UsageError(cannotListen("--http", address, e));
        }
    }

    private static String cannotListen(String option, Address address, IOException why) {
        return option + ": cannot listen on " + address + " (" + ErrorLine.firstLine(why)
                + "): choose a free port and an address of this computer";
    }

    private void finish(Node node) {
        try {
            node.leave();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (node.failure().isEmpty()) {
            say("left the cluster");
        }
        traceFile.ifPresent(file -> {
            Trace trace = node.trace();
            String title = node.settings().name() + " in a real cluster";
            file.write(AnimationPage.of(title, SimulatedLabs.of(Labs.flagship()), trace, Recording.notes(trace)));
            say("written: " + file);
            // After a signal, the command may not get to its own end.
            backups.takeNotices().forEach(terminal::notice);
        });
    }

    @Override
    public void changed(Change change) {
        say(change.text());
        server.ifPresent(one -> one.tell(change));
    }

    @Override
    public void told(String message) {
        say(message);
    }

    @Override
    public void failed(Failure why) {
        say("your class failed: " + why.found());
        end.countDown();
    }

    @Override
    public void broken(Throwable why) {
        fault = why;
        end.countDown();
    }

    /** Says what happens, with the time. */
    private synchronized void say(String text) {
        terminal.println(
                LocalTime.now(DefaultZone.ofMachine()).format(TIME) + "  " + Harmless.line(text, Harmless.CHARS_MAX));
    }
}
