package gossipkit.grading.cluster.memberlist;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Ends with an error after so many bytes: nobody sends that much. */
final class LimitedStream extends FilterInputStream {

    private long left;

    LimitedStream(InputStream from, long bytesMax) {
        super(from);
        left = bytesMax;
    }

    @Override
    public int read() throws IOException {
        int read = super.read();
        spend(read < 0 ? 0 : 1);
        return read;
    }

    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
        int read = super.read(to, offset, length);
        spend(Math.max(0, read));
        return read;
    }

    private void spend(int bytes) throws Malformed {
        left -= bytes;
        if (left < 0) {
            throw new Malformed("a stream without an end");
        }
    }
}
