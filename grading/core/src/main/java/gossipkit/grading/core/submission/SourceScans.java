package gossipkit.grading.core.submission;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Scans each source text only once. The mutants of a lab have nearly all their files in common. */
final class SourceScans {

    private final Map<String, Outline> outlines = new ConcurrentHashMap<>();
    private final Map<String, References> references = new ConcurrentHashMap<>();

    Outline outline(String text) {
        return outlines.computeIfAbsent(text, Outline::of);
    }

    References references(String text) {
        return references.computeIfAbsent(text, References::new);
    }
}
