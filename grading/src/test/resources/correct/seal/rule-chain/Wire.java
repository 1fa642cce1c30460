package gossipkit.exercise.seal;

import gossipkit.net.Bytes;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;

final class Wire {
    private static final HexFormat HEX = HexFormat.of();

    private Wire() { throw new UnsupportedOperationException("utility class"); }

    static Bytes of(Object... fields) { return new Bytes(Arrays.stream(fields).map(Wire::hex).collect(Collectors.joining())); }

    private static String hex(Object field) {
        if (field instanceof String s) return hex(Bytes.utf8(s));
        if (field instanceof Long n) return HEX.toHexDigits(n.longValue());
        if (field instanceof Bytes b) return HEX.toHexDigits(b.size()) + b;
        throw new IllegalArgumentException("cannot encode " + field.getClass().getName());
    }
}
