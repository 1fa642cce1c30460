package gossipkit.grading.core.submission;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;

/** The process that unpacks archives for an {@link UnpackProcess}. It ends when its input does. */
final class UnpackHost {

    private UnpackHost() {}

    /** Answers one request after another. */
    public static void main(String[] arguments) throws IOException {
        DataInputStream in = new DataInputStream(new BufferedInputStream(System.in));
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(System.out));
        while (in.read() == UnpackProcess.REQUEST) {
            answer(in, out);
            out.flush();
        }
    }

    private static void answer(DataInputStream in, DataOutputStream out) throws IOException {
        String name = in.readUTF();
        String path = in.readUTF();
        UnpackLimit limit = new UnpackLimit(name);
        limit.readFrom(in);
        byte[] archive = UnpackProcess.readBytes(in);
        try {
            SortedMap<String, byte[]> files = new ArchiveReader(name, path, limit).read(archive);
            limit.writeTo(out);
            out.writeInt(files.size());
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                out.writeUTF(file.getKey());
                UnpackProcess.writeBytes(file.getValue(), out);
            }
        } catch (Ungradable why) {
            limit.writeTo(out);
            out.writeInt(UnpackProcess.REFUSED);
            out.writeUTF(why.reason());
        }
    }
}
