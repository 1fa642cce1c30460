package gossipkit.grading.core.archive;

import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import gossipkit.grading.remote.wire.Frames;
import gossipkit.grading.remote.wire.Protocol;
import java.io.IOException;
import java.util.SortedMap;

/** The main class of the child process that unpacks archives for {@link UnpackProcess}. */
final class UnpackHost {

    private UnpackHost() {}

    /** Answers one request after another, until the end of its input throws. */
    public static void main(String[] arguments) throws IOException {
        Frames frames = Frames.ofStandardStreams();
        while (true) {
            answer(frames.receive(), frames);
        }
    }

    /** One frame has the names and lengths of the files, or the reason for a refusal. Their contents follow it. */
    private static void answer(Decoder request, Frames frames) throws IOException {
        String name = request.text();
        String path = request.text();
        UnpackLimit limit = new UnpackLimit(name);
        limit.readFrom(request);
        byte[] archive = frames.receiveBytes(request.i32());
        Encoder answer = new Encoder(Protocol.FRAME_BYTES_MAX);
        try {
            SortedMap<String, byte[]> files = new ArchiveReader(name, path, limit).read(archive);
            limit.writeTo(answer);
            answer.bool(true);
            files.forEach((file, content) -> {
                answer.text(file);
                answer.i32(content.length);
            });
            frames.send(answer);
            for (byte[] content : files.values()) {
                frames.sendBytes(content);
            }
        } catch (UnpackException why) {
            limit.writeTo(answer);
            answer.bool(false);
            answer.text(why.getMessage());
            frames.send(answer);
        }
    }
}
