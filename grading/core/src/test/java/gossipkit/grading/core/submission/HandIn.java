package gossipkit.grading.core.submission;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import gossipkit.grading.core.base.FileSelection;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.search.Submission;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds a submission of the lab "seal" in a folder. */
public record HandIn(Path folder) {

    public static final Lab LAB = Labs.of("seal");
    public static final String PACKAGE = "package gossipkit.exercise.seal;\n";

    /** A class Gate that differs from each with other members. */
    public static String gate(String members) {
        return PACKAGE + "public class Gate { " + members + " }\n";
    }

    public static String starter() throws IOException {
        return Files.readString(Checkout.KIT.exercise(LAB).resolve("Gate.java"));
    }

    public static byte[] zipOf(String path, String text) throws IOException {
        return Archives.zip(Map.of(path, text.getBytes(UTF_8)));
    }

    /** Why each file was passed over, by its path. */
    public static Map<String, String> passedOver(SubjectSources sources) {
        Map<String, String> reasons = new LinkedHashMap<>();
        sources.selection().orElseThrow().passedOver().forEach(file -> reasons.put(file.file(), file.reason()));
        return reasons;
    }

    public static String graded(SubjectSources sources) {
        return sources.selection().map(FileSelection::graded).orElseThrow();
    }

    public HandIn with(String path, String text) throws IOException {
        return with(path, text.getBytes(UTF_8));
    }

    public HandIn with(String path, byte[] bytes) throws IOException {
        Path file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
        return this;
    }

    /** The folder as one submission, as a batch reads it. */
    public Submission submission() {
        return new Submission("kim", Optional.empty(), "kim", new TreeMap<>(Map.of("kim", folder)));
    }

    public SubjectSources read() throws Ungradable {
        return submission().read(LAB);
    }

    public Ungradable refusal() {
        return catchThrowableOfType(Ungradable.class, this::read);
    }

    /** Those files of the folder as uploads to Canvas, each named {@code kim_77_NUMBER_FILE}. */
    public Submission fromCanvas(String... downloads) {
        TreeMap<String, Path> uploads = new TreeMap<>();
        for (String download : downloads) {
            uploads.put(download.split("_", 4)[3], folder.resolve(download));
        }
        return new Submission("kim_77", Optional.of("77"), "kim_77", uploads);
    }
}
