package gossipkit.grading.gradebook.export;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.OwnFiles;
import gossipkit.grading.core.base.Sha256;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The checksums of the files to upload in a results folder. These files look like an instructor's own gradebook, so only
 * this record shows that the kit wrote them.
 */
public record UploadRecord(Path out) {
    public static final String FILE = "uploads.sha256";

    /** The paths of all files to upload. Each run deletes them, and writes those of its platform. */
    public static final List<String> UPLOADS = List.of(
            MarkExport.IMPORT,
            MoodleUpload.FOLDER + "/" + PlatformUpload.MARKS,
            MoodleUpload.FOLDER + "/" + MoodleUpload.FEEDBACK,
            CanvasUpload.FOLDER + "/" + PlatformUpload.MARKS);

    public boolean exists() {
        return Files.exists(out.resolve(FILE));
    }

    /** Whether that file to upload is there, and is as the kit wrote it. */
    public boolean has(String upload) {
        return exists()
                && Files.isRegularFile(out.resolve(upload))
                && TextFile.read(out.resolve(FILE)).contains(lineOf(upload));
    }

    /** @throws UsageError if somebody else has saved or edited a file under the name of one to upload */
    public void requireOwnFiles() {
        UPLOADS.forEach(upload -> OwnFiles.require(out.resolve(upload), file -> has(upload)));
    }

    /** Records the files to upload that are there now. */
    public void write() {
        String lines = UPLOADS.stream()
                .filter(upload -> Files.isRegularFile(out.resolve(upload)))
                .map(upload -> lineOf(upload) + "\n")
                .collect(Collectors.joining());
        new OutputFolder(out).write(FILE, lines);
    }

    private String lineOf(String upload) {
        Path file = out.resolve(upload);
        try {
            return new Sha256().add(Files.readAllBytes(file)).hex() + "  " + upload;
        } catch (IOException e) {
            throw new UsageError("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }
}
