package gossipkit.grading.instructor.importing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What the user has said about an exercise.
 *
 * @param classes the classes that learners write; if empty, the import finds them
 * @param given classes that learners get
 * @param starter the folder with the teacher's own starter
 * @param includeDisabled whether tests count although they are marked as disabled
 */
public record ImportOptions(
        List<String> classes, List<String> given, Optional<Path> starter, boolean includeDisabled) {}
