package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Checksummed;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The folder {@code kept}: results that a later batch need not compute again, each with a checksum. */
final class KeptFolder {

    /** No result is nearly as large. A larger file is not read into memory. */
    private static final int BYTES_MAX = 50_000_000;

    private final Path folder;
    private final OutputFolder files;
    private final Consumer<String> notices;

    /**
     * @param notices told of each file that cannot be used
     * @throws UsageError if the folder cannot be written to
     */
    KeptFolder(Path folder, Consumer<String> notices) {
        this.folder = folder;
        this.files = new OutputFolder(folder);
        this.notices = notices;
    }

    /**
     * The result in a file, if it is there and intact.
     *
     * @param what was graded, for a notice
     */
    <T> Optional<T> find(String name, Class<T> kind, String what) {
        Path file = folder.resolve(name);
        try {
            Optional<T> kept = Files.size(file) > BYTES_MAX
                    ? Optional.empty()
                    : Checksummed.read(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8), kind);
            if (kept.isEmpty()) {
                notices.accept(file + " is damaged or was edited: grading " + what + " again");
            }
            return kept;
        } catch (NoSuchFileException notGradedYet) {
            return Optional.empty();
        } catch (IOException e) {
            notices.accept(file + " cannot be read (" + FileErrors.reason(e) + "): grading " + what + " again");
            return Optional.empty();
        }
    }

    /** Keeps a result for later calls. */
    void keep(String name, Record result) {
        files.write(name, Checksummed.write(name, result));
    }

    /** The names of all files. */
    List<String> names() {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(file -> file.getFileName().toString()).toList();
        } catch (IOException e) {
            throw new UsageError("cannot read " + folder + ": " + FileErrors.reason(e), e);
        }
    }

    /** Says that the files of an earlier batch do not count for this one. */
    void tellOutdated(String what) {
        notices.accept("the results in " + folder + " come from another version of the kit or of its checks: grading "
                + what + " again");
    }
}
