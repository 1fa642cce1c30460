package gossipkit.grading.core.base;

import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.mozilla.universalchardet.UniversalDetector;
import org.mozilla.universalchardet.prober.CharsetProber.ProbingState;
import org.mozilla.universalchardet.prober.UTF8Prober;

/** Text that people have saved, in whatever encoding editors and spreadsheets use. */
public final class TextFile {

    private static final int HEAD_BYTES = 1 << 20;

    /** The cause and the remedy, to follow the name of a file for which {@link #isUnmarkedUtf16} holds. */
    public static final String UNMARKED_UTF_16 = "looks like UTF-16 without a byte order mark: save it as UTF-8";

    private static final int BYTES_MAX = 10_000_000;
    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final Pattern ALTERNATING_ZEROS = Pattern.compile("(\0[^\0]){2}|([^\0]\0){2}");

    /** What editors on Windows wrote before UTF-8. It has all letters of Latin-1. */
    private static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private TextFile() {}

    /**
     * The text of a file that a user has named.
     *
     * @throws UsageError if it cannot be read as text, or is larger than 10 MB
     */
    public static String read(Path file) {
        return requireText(file.toString(), bytes(file, BYTES_MAX, "is larger than 10 MB: is it the right file?"));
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
        String text = decode(Files.readAllBytes(file));
        if (isUnmarkedUtf16(text)) {
            throw new CharConversionException("it " + UNMARKED_UTF_16);
        }
        return text;
    }

    /**
     * Like {@link #decode(byte[])}, for the content of a file that must be text.
     *
     * @throws UsageError if it is UTF-16 without a byte order mark
     */
    public static String requireText(String name, byte[] bytes) {
        String text = decode(bytes);
        if (isUnmarkedUtf16(text)) {
            throw new UsageError(Harmless.part(name, Harmless.CHARS_MAX) + " " + UNMARKED_UTF_16);
        }
        return text;
    }

    /** Whether a decoded text came from UTF-16 without a byte order mark, so that every other character is zero. */
    public static boolean isUnmarkedUtf16(String text) {
        return ALTERNATING_ZEROS.matcher(text).lookingAt();
    }

    /** The text in these bytes: UTF-8, UTF-16 with a byte order mark, or else Windows-1252. */
    public static String decode(byte[] bytes) {
        return decode(bytes, WINDOWS_1252);
    }

    /** The text in these bytes, which are in the given code page unless they are Unicode. */
    public static String decode(byte[] bytes, Charset codePage) {
        String text = new String(bytes, unicodeCharset(bytes).orElse(codePage));
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    public static boolean isUnicode(byte[] bytes) {
        return unicodeCharset(bytes).isPresent();
    }

    /**
     * The likeliest code page of Windows for bytes that are not Unicode. Tell the user of this guess, and never use it
     * for a source: one accented word is too little to judge by.
     */
    public static Charset guessCodePage(byte[] bytes) {
        UniversalDetector detector = new UniversalDetector();
        detector.handleData(bytes);
        detector.dataEnd();
        return Optional.ofNullable(detector.getDetectedCharset())
                .filter(name -> name.startsWith("WINDOWS-"))
                .map(Charset::forName)
                .orElse(WINDOWS_1252);
    }

    /** Asks only about Unicode, because the detector's full guess takes UTF-8 with one section sign for Thai. */
    private static Optional<Charset> unicodeCharset(byte[] bytes) {
        // The library rejects control characters, and overlooks a mark or a broken character at the very end.
        byte[] sample = new byte[bytes.length + 2];
        for (int i = 0; i < sample.length; i++) {
            sample[i] = i < bytes.length && bytes[i] < 0 ? bytes[i] : (byte) ' ';
        }
        String marked = UniversalDetector.detectCharsetFromBOM(sample);
        if (marked != null) {
            return Optional.of(Charset.forName(marked));
        }
        boolean isUtf8 = new UTF8Prober().handleData(sample, 0, sample.length) != ProbingState.NOT_ME;
        return isUtf8 ? Optional.of(StandardCharsets.UTF_8) : Optional.empty();
    }

    /** Whether there is a file at that path whose text begins as the regular expression says. */
    public static boolean begins(Path file, String regex) {
        if (!Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream bytes = Files.newInputStream(file)) {
            String head = decode(bytes.readNBytes(HEAD_BYTES));
            return Pattern.compile(regex, Pattern.DOTALL).matcher(head).lookingAt();
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
