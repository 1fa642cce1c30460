package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream.UnicodeExtraFieldPolicy;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DownloadUnpackerTest {

    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "Moodle and Canvas, UTF-8, true, false, Małgorzata",
        "macOS, UTF-8, false, false, Zoe\u0308",
        "Windows Explorer, IBM437, false, false, Jürgen",
        "Info-ZIP, IBM852, false, true, Małgorzata"
    })
    void aNameSurvivesEachWriter(String writer, String charset, boolean hasFlag, boolean hasField, String name)
            throws IOException {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "file names are not UTF-8 here");
        Path download = folder.resolve("download.zip");
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(download)) {
            zip.setEncoding(charset);
            zip.setUseLanguageEncodingFlag(hasFlag);
            zip.setCreateUnicodeExtraFields(hasField ? UnicodeExtraFieldPolicy.ALWAYS : UnicodeExtraFieldPolicy.NEVER);
            addFile(zip, name + "/Gate.java");
        }

        try (DownloadUnpacker unpacker = new DownloadUnpacker()) {
            assertThat(unpacker.folderOf(download).resolve(name + "/Gate.java")).hasContent("a");
        }
    }

    /** The offsets are those of the flags, the method and the size's highest byte in the zip's directory. */
    @ParameterizedTest
    @CsvSource({"8, 1, encrypted", "10, 95, compression method", "27, 250, more than 4 GB"})
    void aZipThatCannotBeUnpackedIsRefusedAsAWhole(int offset, int value, String cause) throws IOException {
        Path download = folder.resolve("download.zip");
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(download)) {
            addFile(zip, "ada/Gate.java");
        }
        byte[] bytes = Files.readAllBytes(download);
        int directory = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
        bytes[directory + offset] = (byte) value;
        Files.write(download, bytes);

        try (DownloadUnpacker unpacker = new DownloadUnpacker()) {
            assertThatThrownBy(() -> unpacker.folderOf(download)).hasMessageContaining(cause);
        }
    }

    private static void addFile(ZipArchiveOutputStream zip, String name) throws IOException {
        zip.putArchiveEntry(new ZipArchiveEntry(name));
        zip.write('a');
        zip.closeArchiveEntry();
    }
}
