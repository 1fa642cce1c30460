package gossipkit.grading.core.submission;

import gossipkit.grading.core.base.Verdict;
import java.io.IOException;
import java.io.InputStream;

/** How much is unpacked of one submission, archives in archives included: a small file can hold very much. */
final class UnpackLimit {

    static final int BYTES_MAX = 100_000_000;

    /** What a decoder may allocate. It is enough for the highest level of xz, whose dictionary has 64 MiB. */
    static final int MEMORY_KIB_MAX = BYTES_MAX / 1024;

    private final String name;
    private int files = SourceTree.FILES_MAX;
    private long bytes = BYTES_MAX;

    /** @param name the subject's name */
    UnpackLimit(String name) {
        this.name = name;
    }

    /** @throws Ungradable if that was one file too many */
    void countFile() throws Ungradable {
        if (--files < 0) {
            throw tooManyFiles();
        }
    }

    /** @throws Ungradable if that is too much, together with what was counted before */
    void countBytes(long count) throws Ungradable {
        bytes = count < 0 || count > bytes ? -1 : bytes - count;
        if (bytes < 0) {
            throw tooMuch("more than " + BYTES_MAX / 1_000_000 + " MB");
        }
    }

    int bytesLeft() {
        return (int) Math.max(0, bytes);
    }

    /**
     * All that is left in a stream.
     *
     * @throws Ungradable if that is too much, together with what was read before
     */
    byte[] readAll(InputStream in) throws IOException, Ungradable {
        return read(in, BYTES_MAX + 1);
    }

    /** As {@link #readAll}, but at most so many bytes. */
    byte[] read(InputStream in, int bytesMax) throws IOException, Ungradable {
        byte[] read = in.readNBytes(Math.min(bytesMax, bytesLeft() + 1));
        countBytes(read.length);
        return read;
    }

    Ungradable tooManyFiles() {
        return tooMuch("more than " + SourceTree.FILES_MAX + " files");
    }

    Ungradable tooMuch(String what) {
        return new Ungradable(Verdict.UNREADABLE, name, name + " holds " + what + ": hand in only your sources");
    }
}
