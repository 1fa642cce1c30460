package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.SourceNormalizer;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Scans a source only once. The mutants of a lab, like the commits of a clone, have nearly all files in common. */
public final class SourceScanCache {

    /** The scans of a text can be many times its size, so they are dropped after this much text. */
    private static final int CHARS_MAX = 2_000_000;

    private final Map<ByteBuffer, SourceOutline> outlinesOfFiles = new ConcurrentHashMap<>();
    private final Map<String, SourceOutline> outlines = new ConcurrentHashMap<>();
    private final Map<String, TypeReferences> references = new ConcurrentHashMap<>();
    private final Map<String, String> normalised = new ConcurrentHashMap<>();
    private final AtomicLong chars = new AtomicLong();

    public SourceOutline outline(byte[] file) {
        return outlinesOfFiles.computeIfAbsent(ByteBuffer.wrap(file), _ -> RecentOutlines.of(file));
    }

    SourceOutline outline(String text) {
        return scan(text, outlines, SourceOutline::of);
    }

    public TypeReferences references(String text) {
        return scan(text, references, TypeReferences::new);
    }

    String normalised(String text) {
        return scan(text, normalised, SourceNormalizer::ofJava);
    }

    private <T> T scan(String text, Map<String, T> scans, Function<String, T> scanner) {
        if (!scans.containsKey(text) && chars.addAndGet(text.length()) > CHARS_MAX) {
            outlines.clear();
            references.clear();
            normalised.clear();
            chars.set(text.length());
        }
        return scans.computeIfAbsent(text, scanner);
    }
}
