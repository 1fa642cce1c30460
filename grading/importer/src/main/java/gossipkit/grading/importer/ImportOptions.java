package gossipkit.grading.importer;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The command-line options of {@code lab import}.
 *
 * @param classes the classes that learners write; if empty, the import finds them
 * @param given classes and files that learners get
 * @param hidden tests, classes and files that learners do not get
 * @param visible tests that learners get, although they look hidden
 * @param excluded files, classes and checks that are no part of the lab
 * @param solution the folder with the reference, if the project also holds the starter
 * @param libraries jars, and folders of jars
 * @param includeDisabled whether tests count although they are marked as disabled; empty if no option says so
 * @param testsOnly whether learners get the classes, and write tests for them
 */
public record ImportOptions(
        List<String> classes,
        List<String> given,
        List<String> hidden,
        List<String> visible,
        List<String> excluded,
        Optional<Path> starter,
        Optional<Path> solution,
        List<Path> libraries,
        Optional<Boolean> includeDisabled,
        boolean testsOnly) {

    /** The classes, members, files and folders that the teacher hands out on purpose. */
    Stream<String> published() {
        return Stream.concat(given.stream(), visible.stream());
    }
}
