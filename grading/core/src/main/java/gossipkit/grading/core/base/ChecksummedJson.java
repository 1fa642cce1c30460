package gossipkit.grading.core.base;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Optional;

/**
 * Stores a grading result as one line of JSON whose first field is a checksum. The checksum covers the name of the
 * entry too, so a copy of another result is rejected. It uses no secret, and so does not stop a forger.
 */
public final class ChecksummedJson {

    private static final int PREFIX_CHARS = checksumPrefix("", "").length();

    private ChecksummedJson() {}

    public static String write(String name, Record value) {
        String fields = WireText.of(value).substring(1);
        return checksumPrefix(name, fields) + fields;
    }

    /** The result in a line that was stored under that name, unless the line is damaged or edited. */
    public static <T> Optional<T> read(String name, String line, Class<T> kind) {
        String fields = line.substring(Math.min(PREFIX_CHARS, line.length())).stripTrailing();
        if (!line.startsWith(checksumPrefix(name, fields))) {
            return Optional.empty();
        }
        try {
            return Optional.of(WireText.read("{" + fields, kind));
        } catch (JsonProcessingException anotherFormat) {
            return Optional.empty();
        }
    }

    private static String checksumPrefix(String name, String fields) {
        return "{\"sha256\":\"" + new Sha256().addPart(name).addPart(fields).hex() + "\",";
    }
}
