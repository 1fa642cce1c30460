package gossipkit.grading.core.process;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** The worker's end of the pipe to a {@link Worker}: it reads requests from standard input, and writes the answers. */
public final class WorkerPipe {

    /** Four characters of stray text, read as a frame's length, exceed this limit and so are detected. */
    static final int FRAME_BYTES_MAX = 128 << 20;

    /** The byte before the first frame. The pool skips earlier output, such as messages of the JVM or an agent. */
    static final int READY = 0;

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final Frames frames = new Frames(System.in, out, FRAME_BYTES_MAX);

    /** Takes over standard output. At exit it kills this process's descendants and deletes the folder. */
    public WorkerPipe(Path temporary) {
        System.setOut(System.err);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
            new TemporaryFolder(temporary).close();
        }));
    }

    /** Answers each request. It never returns: the process ends with its input, even in the middle of a job. */
    public <T> void serve(Class<T> type, Function<T, Record> answers) throws IOException, InterruptedException {
        BlockingQueue<Decoder> requests = new LinkedBlockingQueue<>();
        new DaemonThread("requests", () -> readInto(requests)).start();
        out.write(READY);
        while (true) {
            send(answers.apply(decode(requests.take(), type)));
        }
    }

    private void readInto(BlockingQueue<Decoder> requests) {
        try {
            while (true) {
                requests.add(frames.receive());
            }
        } catch (IOException poolIsGone) {
            System.exit(0);
        }
    }

    /** Sends an answer. A job may send some before its last one, to show progress. */
    public void send(Record answer) {
        try {
            frames.send(encode(answer));
        } catch (IOException poolIsGone) {
            System.exit(0);
        }
    }

    static Encoder encode(Record value) {
        Encoder frame = new Encoder(FRAME_BYTES_MAX);
        frame.raw(WireText.of(value).getBytes(StandardCharsets.UTF_8));
        return frame;
    }

    static <T> T decode(Decoder frame, Class<T> type) {
        return WireText.read(new String(frame.takeRest(), StandardCharsets.UTF_8), type);
    }
}
