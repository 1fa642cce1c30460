package gossipkit.grading.cli;

import static gossipkit.grading.cli.LearnersFolder.RUMOUR;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.LocalVariable;
import com.sun.jdi.Method;
import com.sun.jdi.ObjectReference;
import com.sun.jdi.StackFrame;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.event.LocatableEvent;
import com.sun.jdi.request.StepRequest;
import gossipkit.grading.core.fixtures.Background;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class DebugPortTest {

    private static final String REPLAY = "replay hear.own-news-is-delivered-too ";
    private static final Pattern WAITING = Pattern.compile("Waiting for a debugger on 127\\.0\\.0\\.1:(\\d+)");

    private final CompletableFuture<String> port = new CompletableFuture<>();
    private final StringWriter out = new StringWriter() {
        @Override
        public void flush() {
            WAITING.matcher(toString()).results().forEach(found -> port.complete(found.group(1)));
        }
    };

    private LearnersFolder folder;

    @BeforeEach
    void handOut(@TempDir Path root) throws IOException {
        folder = new LearnersFolder(root);
        folder.answerNothing();
    }

    @Test
    @Timeout(300)
    void aDebuggerWithoutBreakpointsStopsInTheFailingCallAndCanEvaluateThere() throws Exception {
        CompletableFuture<KitRun> replay = Background.supply(() -> folder.run(REPLAY + "--debug-port 0", out));
        replay.whenComplete((run, fault) -> port.completeExceptionally(new AssertionError("ended: " + run, fault)));

        // An editor may probe the port first.
        new Socket("127.0.0.1", Integer.parseInt(port.get())).close();
        VirtualMachine jvm = attach(port.get());
        try {
            LocatableEvent stop = nextStop(jvm);
            StackFrame top = stop.thread().frame(0);

            assertThat(top.location().method().name()).isEqualTo("publish");
            assertThat(Files.readAllLines(folder.source(RUMOUR))
                            .get(top.location().lineNumber() - 2))
                    .contains("publish(Rumour rumour)");
            assertThat(top.visibleVariables()).extracting(LocalVariable::name).containsExactly("rumour");

            ObjectReference rumour = (ObjectReference) top.getArgumentValues().get(0);
            Method getClass = rumour.referenceType().methodsByName("getClass").get(0);
            assertThat(rumour.invokeMethod(stop.thread(), getClass, List.of(), ObjectReference.INVOKE_SINGLE_THREADED))
                    .isEqualTo(rumour.referenceType().classObject());
            assertThat(stop.thread().frame(0).location()).isEqualTo(stop.location());
        } finally {
            jvm.dispose();
        }
        assertThat(replay.get().ending(1)).contains("will stop in the failing call: publish(");
    }

    @Test
    @Timeout(300)
    void aStepFromAChosenCallStaysInTheLearnersCode() throws Exception {
        folder.edit(
                RUMOUR,
                "publish\\(Rumour rumour\\) \\{",
                "$0\nreturn ++depth < 20 ? publish(rumour) : null;\n}\nint depth;\nObject unused(Rumour rumour) {");
        CompletableFuture<KitRun> replay = Background.supply(() -> folder.run(REPLAY + "--debug-port 0 --call 1", out));
        replay.whenComplete((run, fault) -> port.completeExceptionally(new AssertionError("ended: " + run, fault)));

        VirtualMachine jvm = attach(port.get());
        try {
            jvm.eventRequestManager()
                    .createStepRequest(nextStop(jvm).thread(), StepRequest.STEP_LINE, StepRequest.STEP_INTO)
                    .enable();
            for (int step = 0; step < 6; step++) {
                jvm.resume();
                StackFrame top = nextStop(jvm).thread().frame(0);
                assertThat(top.location().method().name()).isEqualTo("publish");
                assertThat(top.visibleVariables())
                        .extracting(LocalVariable::name)
                        .containsExactly("rumour");
            }
        } finally {
            jvm.dispose();
        }
        assertThat(replay.get().ending(1))
                .contains("will stop in call 1: publish(")
                .containsOnlyOnce("Waiting for a debugger");
    }

    @Test
    void aCallThatTheRunDoesNotHaveIsRefused() {
        assertThat(folder.run(REPLAY + "--debug-port 0 --call 99").ending(2)).contains("shows no call 99");
        assertThat(folder.run(REPLAY + "--call 1").ending(2)).contains("add --debug-port");
    }

    @Test
    void aPortThatCannotBeUsedIsRefusedAtOnce() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            assertThat(folder.run(REPLAY + "--debug-port " + taken.getLocalPort())
                            .ending(2))
                    .startsWith("kit: cannot listen on port " + taken.getLocalPort());
        }
        assertThat(folder.run(REPLAY + "--debug-port 70000").ending(2)).contains("from 0 to 65535");
    }

    @Test
    void aSubmissionLeavesItsSandboxOnlyOnRequest() {
        assertThat(folder.run(REPLAY + folder.source(RUMOUR) + " --debug-port 0")
                        .ending(2))
                .contains("add --isolation none");
    }

    private static VirtualMachine attach(String port) throws Exception {
        AttachingConnector socket = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(connector -> connector.name().equals("com.sun.jdi.SocketAttach"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = socket.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(port);
        return socket.attach(arguments);
    }

    private static LocatableEvent nextStop(VirtualMachine jvm) throws InterruptedException {
        return (LocatableEvent) jvm.eventQueue().remove().eventIterator().next();
    }
}
