package gossipkit.grading.instructor.mutation;

import gossipkit.grading.core.base.Checksummed;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.submission.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Results that take minutes to compute, each with the fingerprint of all that it depends on.
 *
 * @param folder may be deleted at any time
 */
public record ResultCache(Path folder) {

    /**
     * The cache of that kit. In a checkout, {@code mvn clean} empties it.
     *
     * @throws UsageError if the user of the package has no cache folder
     */
    public static ResultCache of(KitFolder kit) {
        if (kit.isInstalled() && !kit.canWriteCache()) {
            throw new UsageError(
                    "cannot write to the cache " + kit.cache() + ": set XDG_CACHE_HOME to a folder of your own");
        }
        return new ResultCache(kit.cache().resolve("mutation"));
    }

    Path file(Lab lab, String name) {
        return folder.resolve(lab.id()).resolve(name.replace(' ', '-') + ".txt");
    }

    /** Empty if the result is missing, damaged, or of another fingerprint. */
    <T extends Record> Optional<T> read(Lab lab, String name, String fingerprint, Class<T> type) {
        try {
            return Checksummed.read(fingerprint, Files.readString(file(lab, name)), type);
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    void write(Lab lab, String name, String fingerprint, Record result) {
        OutputFolder.writeFile(file(lab, name), Checksummed.write(fingerprint, result) + "\n");
    }
}
