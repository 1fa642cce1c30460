package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.submission.CompiledSubject;
import java.util.Collections;
import java.util.SortedMap;

/** For suggesting tests: the submissions with full marks, by name, and the number of all other submissions. */
public record ComparedSubmissions(SortedMap<String, CompiledSubject> fullMarks, int others) {

    public static final ComparedSubmissions NONE = new ComparedSubmissions(Collections.emptySortedMap(), 0);
}
