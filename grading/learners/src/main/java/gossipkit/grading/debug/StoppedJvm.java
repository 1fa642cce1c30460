package gossipkit.grading.debug;

import gossipkit.grading.remote.host.DebugStop;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Runs a JVM up to its {@link DebugStop}, and then hands the connection to the learner's debugger. The agent's option
 * {@code onthrow} stops there too, but a debugger can call methods only at a stop that was requested over JDWP.
 * JDWP is the Java Debug Wire Protocol, whose specification gives the codes and byte offsets below.
 */
final class StoppedJvm {

    private static final byte[] HANDSHAKE = "JDWP-Handshake".getBytes(StandardCharsets.US_ASCII);
    private static final short RESUME = 0x0109;
    private static final short REQUEST_EVENT = 0x0f01;
    private static final byte EXCEPTION = 4;
    private static final byte CLASS_PREPARE = 8;
    private static final byte SUSPEND_ALL = 2;
    private static final byte CLASS_MATCH = 5;
    private static final byte EXCEPTION_ONLY = 8;
    private static final short CAUGHT_OR_NOT = 0x0101;

    private static final int COMMAND_BYTES_MAX = 128;
    private static final int FLAGS_OFFSET = 8;
    private static final int EVENT_KIND_OFFSET = 16;
    private static final int REQUEST_ID_OFFSET = 17;
    private static final int CLASS_ID_OFFSET = 30;

    private final Socket jvm;
    private final ByteBuffer stopEvent;
    private int lastCommandId;

    /** @throws EOFException if the JVM ends before it stops */
    StoppedJvm(Socket jvm) throws IOException {
        this.jvm = jvm;
        jvm.getOutputStream().write(HANDSHAKE);
        jvm.getInputStream().skipNBytes(HANDSHAKE.length);
        // The first packet says that the JVM has started, and waits.
        readPacket();
        byte[] name = DebugStop.class.getName().getBytes(StandardCharsets.UTF_8);
        send(eventRequest(CLASS_PREPARE, CLASS_MATCH).putInt(name.length).put(name));
        long classId = resumeUntil(CLASS_PREPARE).getLong(CLASS_ID_OFFSET);
        send(eventRequest(EXCEPTION, EXCEPTION_ONLY).putLong(classId).putShort(CAUGHT_OR_NOT));
        // A debugger drops an event that it has not requested, unless the request's id is 0.
        stopEvent = resumeUntil(EXCEPTION).putInt(REQUEST_ID_OFFSET, 0);
    }

    /** Returns when a debugger has attached and left. Other connections, such as an editor's probe, are closed. */
    void serve(ServerSocket debuggers) throws IOException {
        while (!jvm.isClosed()) {
            try (Socket debugger = debuggers.accept()) {
                if (Arrays.equals(HANDSHAKE, debugger.getInputStream().readNBytes(HANDSHAKE.length))) {
                    debugger.getOutputStream().write(HANDSHAKE);
                    debugger.getOutputStream().write(stopEvent.array());
                    new Thread(() -> forward(debugger, jvm), "debugger-commands").start();
                    forward(jvm, debugger);
                }
            }
        }
    }

    private static void forward(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException disconnected) {
            // Either side may leave at any time. The other learns that from its closed socket.
        }
    }

    private ByteBuffer eventRequest(byte event, byte filter) {
        return command(REQUEST_EVENT).put(event).put(SUSPEND_ALL).putInt(1).put(filter);
    }

    /** Starts a JDWP packet with its header: length (set by {@link #send}), id, flags and command code. */
    private ByteBuffer command(short code) {
        ByteBuffer packet = ByteBuffer.allocate(COMMAND_BYTES_MAX);
        return packet.putInt(0).putInt(++lastCommandId).put((byte) 0).putShort(code);
    }

    /** Returns the next packet from the JVM. */
    private ByteBuffer send(ByteBuffer command) throws IOException {
        jvm.getOutputStream().write(command.putInt(0, command.position()).array(), 0, command.position());
        return readPacket();
    }

    /** Resumes the JVM and returns its next event. That may arrive before or after the reply, whose flags are not 0. */
    private ByteBuffer resumeUntil(byte kind) throws IOException {
        ByteBuffer first = send(command(RESUME));
        ByteBuffer second = readPacket();
        ByteBuffer event = first.get(FLAGS_OFFSET) == 0 ? first : second;
        if (event.get(EVENT_KIND_OFFSET) != kind) {
            throw new EOFException("the run has ended");
        }
        return event;
    }

    private ByteBuffer readPacket() throws IOException {
        DataInputStream input = new DataInputStream(jvm.getInputStream());
        ByteBuffer packet = ByteBuffer.allocate(input.readInt());
        input.readFully(packet.array(), Integer.BYTES, packet.capacity() - Integer.BYTES);
        return packet.putInt(0, packet.capacity());
    }
}
