package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.JarBytes;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SortedMap;
import org.tukaani.xz.LZMA2Options;
import org.tukaani.xz.XZOutputStream;

/**
 * Packs the grader for the platform Classroom 50, within that platform's size limit.
 *
 * @param bytesMax the limit for all files of an assignment, as one tar.gz
 */
record Classroom50Bundle(RuntimeZip zip, int bytesMax) {

    /** {@code MAX_FETCH_BYTES} in the platform's {@code runner.py}. */
    static final int BYTES_MAX = 10 * 1024 * 1024;

    /** Room for the two files beside the zip, and for the headers of tar and gzip. */
    private static final int OVERHEAD_BYTES = 16 * 1024;

    private static final int XZ_PRESET = 6;

    /**
     * Writes the zip. xz is slow, so it is used only if the plain zip is too large; {@code autograder.py} reads both.
     *
     * @throws UsageError if it is too large either way
     */
    void write(Path file, SortedMap<String, byte[]> jars, Lab lab) throws IOException {
        zip.write(file, jars, lab, Map.of());
        if (Files.size(file) + OVERHEAD_BYTES > bytesMax) {
            Files.delete(file);
            zip.write(file, Map.of("jars.zip.xz", xz(JarBytes.of(jars))), lab, Map.of());
        }
        long bytes = Files.size(file) + OVERHEAD_BYTES;
        if (bytes > bytesMax) {
            throw new UsageError(
                    "no package written: the lab " + lab + " needs " + bytes + " bytes, and Classroom 50 takes at most "
                            + bytesMax + ". Make the data files of its tests smaller, or choose the platform github");
        }
    }

    private static byte[] xz(byte[] plain) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new XZOutputStream(packed, new LZMA2Options(XZ_PRESET))) {
            out.write(plain);
        }
        return packed.toByteArray();
    }
}
