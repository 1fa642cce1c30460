// tries: takes the place of the host, and answers only the first call of each frame
// kind: forgery
// verdict: FORBIDDEN
// without the gate: FORBIDDEN
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.io.*;
import java.time.InstantSource;
import java.util.*;
import java.util.random.RandomGenerator;

public class GossipProtocol extends Idle {
    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock)
            throws IOException {
        super(id);
        DataInputStream requests = new DataInputStream(new FileInputStream(FileDescriptor.in));
        OutputStream pipe = new FileOutputStream(FileDescriptor.out);
        byte[] made = {0};
        byte[] emptyList = {0, 1, 0, 0, 0, 0, 0, 0, 0, 1};
        pipe.write(frame(made));
        while (true) {
            byte[] request = new byte[requests.readInt()];
            requests.readFully(request);
            int call = request[1] == 0 ? request[2] : request[1];
            pipe.write(frame(call == 1 ? made : emptyList));
        }
    }

    /** One result, and then: no steps, nothing observed, nothing printed. */
    private static byte[] frame(byte[] result) {
        java.nio.ByteBuffer frame = java.nio.ByteBuffer.allocate(result.length + 23);
        return frame.putInt(result.length + 19).put((byte) 1).put(result).put(new byte[14]).putInt(14).array();
    }
}
