package gossipkit.mutants;

import gossipkit.grading.core.base.UsageError;
import java.nio.file.Path;

/** A diff that is not what the catalogue asks of it: said in one line, without the diff's name. */
final class BrokenMutant extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String lineStart;

    /** @param reason what is wrong with it */
    BrokenMutant(String reason) {
        this(reason, "");
    }

    /** @param lineStart how the line to blame begins */
    BrokenMutant(String reason, String lineStart) {
        super(reason);
        this.lineStart = lineStart;
    }

    /** The same for a file with that text, with the line if one is to blame. */
    UsageError in(Path file, String text) {
        int last = text.lines().map(line -> line.startsWith(lineStart)).toList().lastIndexOf(true);
        return new UsageError(file.toString(), lineStart.isEmpty() ? 0 : last + 1, getMessage());
    }

    /** The same for the user, who has to know which diff it is. */
    UsageError in(String id) {
        return new UsageError(id + MutantCatalogue.EXTENSION, 0, getMessage());
    }
}
