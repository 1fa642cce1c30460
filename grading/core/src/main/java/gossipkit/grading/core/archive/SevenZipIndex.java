package gossipkit.grading.core.archive;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.apache.commons.compress.PasswordRequiredException;

/**
 * Reads the expanded size of the index, the file list at the end of a 7z archive. The library would expand it to up to
 * 2 GB, so {@link ArchiveReader} checks the size first. A coder is 7z's word for a compression or encryption method.
 */
final class SevenZipIndex {

    private static final int INDEX_OFFSET_POSITION = 12;
    private static final int START_HEADER_BYTES = 32;
    private static final int COMPRESSED = 0x17;
    private static final String AES_CODER_ID = "\u0006\u00f1\u0007\u0001";
    private static final int AES_WITHIN_BYTES = 128;
    private static final int ID_LENGTH_BITS = 0x0f;
    private static final int HAS_MANY_STREAMS = 0x10;
    private static final int HAS_PROPERTIES = 0x20;

    private final ByteBuffer bytes;

    private SevenZipIndex(byte[] archive) {
        bytes = ByteBuffer.wrap(archive).order(ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * The size of the expanded index in bytes; 0 if the index is not compressed.
     *
     * @throws IOException if it is encrypted, or not laid out as archivers do it: one stream with one coder
     */
    static long expandedSize(byte[] archive) throws IOException {
        return new SevenZipIndex(archive).read();
    }

    private long read() throws IOException {
        bytes.position(Math.toIntExact(START_HEADER_BYTES + bytes.getLong(INDEX_OFFSET_POSITION)));
        if (bytes.get() != COMPRESSED) {
            return 0;
        }
        int length = Math.min(bytes.remaining(), AES_WITHIN_BYTES);
        if (new String(bytes.array(), bytes.position(), length, StandardCharsets.ISO_8859_1).contains(AES_CODER_ID)) {
            throw new PasswordRequiredException("7z");
        }
        skipPackedStream();
        // 7z format: UnpackInfo (0x07), Folder (0x0b), 1 folder, not external (0), 1 coder. Its size follows 0x0c.
        expect(0x07, 0x0b, 1, 0, 1);
        skipCoder();
        expect(0x0c);
        return readVarint();
    }

    /** Skips PackInfo (0x06): the position, 1 stream, its size (0x09), any checksum (0x0a), and the end mark (0). */
    private void skipPackedStream() throws IOException {
        expect(0x06);
        readVarint();
        expect(1, 0x09);
        readVarint();
        if (bytes.get(bytes.position()) != 0) {
            expect(0x0a, 1);
            bytes.getInt();
        }
        expect(0);
    }

    private void skipCoder() throws IOException {
        int flags = bytes.get();
        if ((flags & HAS_MANY_STREAMS) != 0) {
            throw new IOException("a coder with several streams");
        }
        skip(flags & ID_LENGTH_BITS);
        if ((flags & HAS_PROPERTIES) != 0) {
            skip(readVarint());
        }
    }

    private void skip(long count) {
        bytes.position(Math.toIntExact(bytes.position() + count));
    }

    private void expect(int... expected) throws IOException {
        for (int one : expected) {
            if (bytes.get() != one) {
                throw new IOException("an unknown layout of the index");
            }
        }
    }

    /** The first byte's leading 1s count the further bytes; its other bits are the highest. */
    private long readVarint() {
        int first = Byte.toUnsignedInt(bytes.get());
        long value = 0;
        for (int i = 0; i < Long.BYTES; i++) {
            int bit = 0x80 >> i;
            if ((first & bit) == 0) {
                return value | (long) (first & (bit - 1)) << (Byte.SIZE * i);
            }
            value |= Byte.toUnsignedLong(bytes.get()) << (Byte.SIZE * i);
        }
        return value;
    }
}
