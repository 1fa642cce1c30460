package gossipkit.exercise.repair;

import gossipkit.net.Bytes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

enum Hasher {
    SHA_256;

    Bytes hash(Bytes... parts) {
        try {
            MessageDigest md = MessageDigest.getInstance(name().replace('_', '-'));
            for (Bytes part : parts) md.update(ByteBuffer.wrap(part.toArray()));
            return Bytes.of(md.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new UnsupportedOperationException(e);
        }
    }
}
