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
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.ShutdownHook;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.result.Failure;
import gossipkit.grading.core.submission.LoadedSubject;
import gossipkit.grading.remote.host.DefaultZone;
import gossipkit.net.Address;
import gossipkit.sim.Trace;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** One node, from its start to its end, told on the screen. */
final class OneNode {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss");

    private final Terminal terminal;
    private final NodeSettings settings;
    private final Optional<Address> pages;
    private final Optional<Path> traceFile;

    /**
     * @param pages where it shows what it knows by HTTP
     * @param traceFile where a page goes at the end that plays it all
     */
    OneNode(Terminal terminal, NodeSettings settings, Optional<Address> pages, Optional<Path> traceFile) {
        this.terminal = terminal;
        this.settings = settings;
        this.pages = pages;
        this.traceFile = traceFile;
    }

    /** Lets it join, and stays until it leaves or fails. */
    ExitStatus run(LoadedSubject loaded) throws InterruptedException {
        CountDownLatch end = new CountDownLatch(1);
        Screen screen = new Screen(end);
        try (Node node = node(settings, screen)) {
            Optional<NodeServer> server = pages.map(address -> server(node, address));
            screen.server = server;
            screen.say(settings.name() + " at " + settings.address()
                    + pages.map(address -> ", http://" + address + "/").orElse(""));
            settings.tls()
                    .flatMap(
                            tls -> tls.flaw(IpAddress.socket(settings.address()).getAddress(), Instant.now()))
                    .ifPresent(flaw -> screen.say("other members will refuse the certificate of --tls-cert: " + flaw));
            try (ShutdownHook stopped = new ShutdownHook(() -> finish(node, screen))) {
                node.start(SwimMembers.of(loaded));
                new TypedCommands(node, screen::say, end::countDown).start();
                end.await();
            }
            if (screen.fault != null) {
                throw new GraderFault("the node broke down: " + screen.fault, screen.fault);
            }
            finish(node, screen);
            server.ifPresent(NodeServer::close);
            return node.failure().isEmpty() ? ExitStatus.OK : ExitStatus.BELOW;
        }
    }

    private static Node node(NodeSettings settings, Node.Listener listener) {
        try {
            return new Node(settings, listener);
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

    private void finish(Node node, Screen screen) {
        try {
            node.leave();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (node.failure().isEmpty()) {
            screen.say("left the cluster");
        }
        traceFile.ifPresent(file -> {
            Trace trace = node.trace();
            String title = node.settings().name() + " in a real cluster";
            OutputFolder.writeFile(
                    file, AnimationPage.of(title, SimulatedLabs.of(Labs.flagship()), trace, Recording.notes(trace)));
            screen.say("written: " + file);
        });
    }

    /** Says what happens, with the time. */
    private final class Screen implements Node.Listener {

        private final PrintWriter out = terminal.out();
        private final CountDownLatch end;
        private volatile Optional<NodeServer> server = Optional.empty();
        private volatile Throwable fault;

        Screen(CountDownLatch end) {
            this.end = end;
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

        private synchronized void say(String text) {
            out.println(LocalTime.now(DefaultZone.ofMachine()).format(TIME) + "  "
                    + Harmless.line(text, Harmless.CHARS_MAX));
            out.flush();
        }
    }
}
