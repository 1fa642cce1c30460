package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.Term.Student;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Where a term takes place, and what the instructor downloads from there. */
interface Site {

    String FILE = "VersionedRegister.java";
    String PATH = "exercise/src/main/java/gossipkit/exercise/versions/" + FILE;

    /** Brings the submissions in that folder up to date. */
    void download(Term term, Path folder) throws IOException;

    /** The roster and any other table that the site needs, by option. */
    Map<String, String> tables(Term term);

    /** The extension that the instructor enters in --adjust. */
    Optional<LocalDateTime> until(Term term, Student student);

    Evidence evidence();

    default MarkModel model(Term term) {
        return new MarkModel(term.course, evidence(), flags());
    }

    /** The file among the results that the instructor uploads. */
    default String export() {
        return "gradebook.csv";
    }

    default List<String> flags() {
        return List.of();
    }

    /** Whether the times come in another file than the code, so that one of the two can be outdated. */
    default boolean hasSeparateTimes() {
        return false;
    }

    static String table(String header, List<Student> students, Function<Student, String> row) {
        return students.stream().map(row).collect(Collectors.joining("\n", header + "\n", "\n"));
    }
}
