package gossipkit.grading.debug;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Starts a JVM with the debug agent for one run. A JVM that is already running cannot load that agent. */
public final class DebugSession {

    /** A debugger can run any code, so only this machine may connect. */
    private static final String LOOPBACK = "127.0.0.1";

    private static final int PORT_MAX = 65_535;

    private final int port;
    private final CompletableFuture<Void> stopAnnounced = new CompletableFuture<>();
    private volatile boolean reachedStop;

    /** Port 0 means any free port. Throws a {@link UsageError} if nothing can listen on the port. */
    public DebugSession(int port) {
        if (port < 0 || port > PORT_MAX) {
            throw new UsageError("--debug-port is a number from 0 to " + PORT_MAX + ", such as 5005");
        }
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(LOOPBACK, port));
        } catch (IOException e) {
            throw new UsageError(
                    "cannot listen on port " + port + " (" + e.getMessage()
                            + "): stop the program that uses it, or choose another --debug-port",
                    e);
        }
        this.port = port;
    }

    /**
     * Returns when the debugger has let the run finish.
     *
     * @param call the number in the diagram of the call to stop in, or {@link DebuggedRun#FAILING_CALL}
     * @throws GraderFault if the JVM does not get as far as that call
     */
    public void run(KitFolder kit, Subject subject, Token token, int call, PrintWriter out) {
        try (ServerSocket debuggers = new ServerSocket(port, 0, InetAddress.getByName(LOOPBACK));
                ServerSocket agent = new ServerSocket(0, 0, debuggers.getInetAddress())) {
            new Thread(() -> connect(agent, debuggers, out), "debugger-events").start();
            int status = new Program(command(kit, subject, token, call, agent.getLocalPort()))
                    .mergingErrors()
                    .relay(StandardCharsets.UTF_8, line -> show(line, out));
            if (status != 0 && !reachedStop) {
                throw new GraderFault("the JVM for the debugger ended with exit code " + status);
            }
        } catch (IOException e) {
            throw new GraderFault("cannot run a JVM for the debugger: " + e.getMessage(), e);
        }
    }

    private List<String> command(KitFolder kit, Subject subject, Token token, int call, int agentPort) {
        List<String> command = ThisJava.command();
        command.addAll(InheritedSettings.flags(kit.root()));
        command.addAll(List.of(
                "-agentlib:jdwp=transport=dt_socket,suspend=y,address=" + LOOPBACK + ":" + agentPort,
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-cp",
                System.getProperty("java.class.path"),
                DebuggedRun.class.getName(),
                token.toString(),
                subject.argument(),
                Integer.toString(call)));
        return command;
    }

    private void connect(ServerSocket agent, ServerSocket debuggers, PrintWriter out) {
        try (Socket jvm = agent.accept()) {
            StoppedJvm stopped = new StoppedJvm(jvm);
            reachedStop = true;
            // The task for VS Code expects the two lines in this order.
            stopAnnounced.thenRun(
                    () -> show("  Waiting for a debugger on " + LOOPBACK + ":" + debuggers.getLocalPort(), out));
            stopped.serve(debuggers);
        } catch (IOException e) {
            // A JVM that ends before it stops says why itself.
            if (reachedStop) {
                show("  The debugger could not attach: " + e.getMessage(), out);
            }
        }
    }

    private void show(String line, PrintWriter out) {
        out.println(line);
        out.flush();
        if (line.contains(DebuggedRun.ANNOUNCEMENT)) {
            stopAnnounced.complete(null);
        }
    }
}
