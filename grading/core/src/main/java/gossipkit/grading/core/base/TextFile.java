package gossipkit.grading.core.base;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Text that people have saved, in whatever encoding editors and spreadsheets use. */
public final class TextFile {

    private static final int BYTES_MAX = 10_000_000;
    private static final String BYTE_ORDER_MARK = "\ufeff";

    /** What editors on Windows wrote before UTF-8. It has all letters of Latin-1. */
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private TextFile() {}

    /**
     * The text of a file that a user has named.
     *
     * @throws UsageError if it cannot be read, or is larger than 10 MB
     */
    public static String read(Path file) {
        return decode(bytes(file, BYTES_MAX, "is larger than 10 MB: is it the right file?"));
    }

    /** Like {@link #read}, without decoding. The error for a file above the limit is its name and {@code tooLarge}. */
    public static byte[] bytes(Path file, int bytesMax, String tooLarge) {
        String name = Harmless.part(file.toString(), Harmless.CHARS_MAX);
        if (!Files.isRegularFile(file)) {
            throw new UsageError("there is no file " + name);
        }
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new UsageError(name + " " + tooLarge);
            }
            return bytes;
        } catch (IOException e) {
            throw new UsageError(name + " cannot be read: " + e.getClass().getSimpleName());
        }
    }

    /** The text of a file, for a caller who has words of its own for a failure. */
    public static String contentOf(Path file) throws IOException {
        return decode(Files.readAllBytes(file));
    }

    /** The text in these bytes: UTF-8, UTF-16 or Windows-1252, with or without a byte order mark. */
    public static String decode(byte[] bytes) {
        String text = new String(bytes, encoding(bytes));
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Whether the bytes are UTF-8 or UTF-16. For all others, {@link #decode} has to guess. */
    public static boolean isUnicode(byte[] bytes) {
        return !encoding(bytes).equals(WINDOWS_1252);
    }

    /** Sources and tables begin with an ASCII character, or a mark: UTF-16 shows in the first two bytes. */
    private static Charset encoding(byte[] bytes) {
        int start = bytes.length < 2 ? 0x2020 : bytes[0] << 8 & 0xff00 | bytes[1] & 0xff;
        if (start == 0xfeff || start >> 8 == 0) {
            return StandardCharsets.UTF_16BE;
        }
        if (start == 0xfffe || (start & 0xff) == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return isUtf8(bytes) ? StandardCharsets.UTF_8 : WINDOWS_1252;
    }

    private static boolean isUtf8(byte[] bytes) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
