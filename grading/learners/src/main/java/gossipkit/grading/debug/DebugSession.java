package gossipkit.grading.debug;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.InheritedSettings;
import gossipkit.grading.core.base.ThisJava;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.result.Token;
import gossipkit.grading.core.search.Subject;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.remote.host.DebugStop;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Starts a JVM with the debug agent for one run. A JVM that is already running cannot load that agent. */
public final class DebugSession {

    /** A debugger can run any code, so only this machine may connect. */
    private static final String LOOPBACK = "127.0.0.1";

    private static final int PORT_MAX = 65_535;
    private static final String LISTENING = "gossipkit-listening";

    private final int port;
    private boolean listened;

    /**
     * @param port 0 for any free one
     * @throws UsageError if nothing can listen on that port
     */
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
     * @param call its number in the diagram, or {@link DebuggedRun#FAILING_CALL}
     * @throws GraderFault if the JVM does not get as far as that call
     */
    public void run(KitFolder kit, Subject subject, Token token, int call, PrintWriter out) {
        try {
            int status = new Program(command(kit, subject, token, call))
                    .mergingErrors()
                    .relay(StandardCharsets.UTF_8, line -> show(line, out));
            if (status != 0 && !listened) {
                throw new GraderFault("the JVM for the debugger ended with exit code " + status);
            }
        } catch (IOException e) {
            throw new GraderFault("cannot run a JVM for the debugger: " + e.getMessage(), e);
        }
    }

    private List<String> command(KitFolder kit, Subject subject, Token token, int call) {
        List<String> command = ThisJava.command();
        command.addAll(InheritedSettings.flags(kit.root()));
        command.addAll(List.of(
                agent(),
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

    /** With {@code onthrow}, the agent starts at the exception. Once it listens, it launches a command with its port. */
    private String agent() {
        String echo = File.separatorChar == '\\' ? "cmd /c echo" : "echo";
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=" + LOOPBACK + ":" + port + ",onthrow="
                + DebugStop.class.getName() + ",launch=" + echo + " " + LISTENING;
    }

    private void show(String line, PrintWriter out) {
        if (line.contains(LISTENING)) {
            // The agent listens again when the debugger detaches, but then the run goes on.
            if (!listened) {
                out.println("  Waiting for a debugger on " + LOOPBACK + ":" + line.replaceAll(".*[ :]", ""));
            }
            listened = true;
        } else if (!line.startsWith("Listening for transport")) {
            out.println(line);
        }
        out.flush();
    }
}
