package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** Parses once the files that all submissions of a batch have from the handout. It stays small, whatever they contain. */
final class RecentOutlines {

    private static final int OUTLINES_MAX = 2_000;
    private static final int TYPES_MAX = 20;

    /** By the hash of the file, the least recently used first. */
    private static final SequencedMap<String, SourceOutline> RECENT = new LinkedHashMap<>();

    private RecentOutlines() {}

    static SourceOutline of(byte[] file) {
        String hash = new Sha256().add(file).hex();
        SourceOutline known = find(hash);
        SourceOutline outline = known != null ? known : SourceOutline.of(TextFile.decode(file));
        if (outline.types().size() <= TYPES_MAX) {
            remember(hash, outline);
        }
        return outline;
    }

    private static synchronized SourceOutline find(String hash) {
        return RECENT.get(hash);
    }

    private static synchronized void remember(String hash, SourceOutline outline) {
        RECENT.putLast(hash, outline);
        if (RECENT.size() > OUTLINES_MAX) {
            RECENT.pollFirstEntry();
        }
    }
}
