package gossipkit.grading.core.submission;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Scans each source text only once. The mutants of a lab have nearly all their files in common. */
final class SourceScanCache {

    private final Map<String, SourceOutline> outlines = new ConcurrentHashMap<>();
    private final Map<String, TypeReferences> references = new ConcurrentHashMap<>();

    SourceOutline outline(String text) {
        return outlines.computeIfAbsent(text, SourceOutline::of);
    }

    TypeReferences references(String text) {
        return references.computeIfAbsent(text, TypeReferences::new);
    }
}
