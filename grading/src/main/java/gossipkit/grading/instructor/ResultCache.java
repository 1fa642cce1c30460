package gossipkit.grading.instructor;

import gossipkit.grading.Sha256;
import gossipkit.grading.batch.WireText;
import gossipkit.grading.lab.Lab;
import gossipkit.grading.report.OutputFolder;
import gossipkit.grading.subject.KitFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Results that take minutes to compute, each with the fingerprint of all that it depends on.
 *
 * @param folder may be deleted at any time
 */
public record ResultCache(Path folder) {

    /** The cache of that kit, which {@code mvn clean} empties. */
    public static ResultCache of(KitFolder kit) {
        return new ResultCache(kit.root().resolve("grading/target/mutation"));
    }

    Path file(Lab lab, String name) {
        return folder.resolve(lab.id()).resolve(name.replace(' ', '-') + ".txt");
    }

    /** Empty if the result is missing, damaged, or of another fingerprint. */
    <T extends Record> Optional<T> read(Lab lab, String name, String fingerprint, Class<T> type) {
        try {
            List<String> lines = Files.readAllLines(file(lab, name));
            boolean fits = lines.size() == 2 && lines.get(0).equals(checksum(fingerprint, lines.get(1)));
            return fits ? Optional.of(WireText.read(lines.get(1), type)) : Optional.empty();
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    void write(Lab lab, String name, String fingerprint, Record result) {
        String json = WireText.of(result);
        OutputFolder.writeFile(file(lab, name), checksum(fingerprint, json) + "\n" + json + "\n");
    }

    private static String checksum(String fingerprint, String json) {
        return new Sha256().addPart(fingerprint).addPart(json).hex();
    }
}
