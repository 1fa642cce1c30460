package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.submission.CompiledSubject;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The submissions of a cohort that the search for suggested tests compares with the reference.
 *
 * @param fullMarks the classes of each submission that has all points, by its name
 * @param others how many submissions have fewer points, or no grade
 */
public record ComparedSubmissions(SortedMap<String, CompiledSubject> fullMarks, int others) {

    public static final ComparedSubmissions NONE = new ComparedSubmissions(Collections.emptySortedMap(), 0);
}
