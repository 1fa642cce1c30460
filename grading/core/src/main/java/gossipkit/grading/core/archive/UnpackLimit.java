package gossipkit.grading.core.archive;

import gossipkit.grading.remote.host.Limits;
import gossipkit.grading.remote.wire.Decoder;
import gossipkit.grading.remote.wire.Encoder;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** How much is unpacked of one submission, archives in archives included: a small file can hold very much. */
public final class UnpackLimit {

    /** More files than any submission has: whoever names such a folder meant another one. */
    public static final int FILES_MAX = 20_000;

    public static final int BYTES_MAX = 100_000_000;

    /** What a decoder may allocate. It is enough for the highest level of xz, whose dictionary has 64 MiB. */
    static final int MEMORY_KIB_MAX = BYTES_MAX / 1024;

    /** Data files have an allowance of their own, so that they cannot make a submission too large. */
    private static final int DATA_BYTES_MAX = 20_000_000;

    /** Real paths have less than half of this on average. */
    private static final int NAME_CHARS_MAX = 200 * FILES_MAX;

    /** Processor time for unpacking. An ordinary submission needs less than a tenth of it. */
    private static final Duration TIME_MIN = Duration.ofSeconds(4);

    /** A large upload gets more time: the slowest decoder, that of bzip2, needs about this much. */
    private static final Duration TIME_PER_UPLOADED_BYTE = Duration.ofNanos(500);

    private final String name;
    private int files = FILES_MAX;
    private long bytes = BYTES_MAX;
    private int nameChars = NAME_CHARS_MAX;
    private long dataBytes = DATA_BYTES_MAX;
    private Duration time = TIME_MIN;

    /** @param name the subject's name */
    public UnpackLimit(String name) {
        this.name = name;
    }

    /** @throws UnpackException if that was one file too many */
    void countFile() throws UnpackException {
        if (--files < 0) {
            throw tooManyFiles();
        }
    }

    /** @throws UnpackException if that is too much, together with what was counted before */
    public void countBytes(long count) throws UnpackException {
        bytes = count < 0 || count > bytes ? -1 : bytes - count;
        if (bytes < 0) {
            throw tooMuch("more than " + BYTES_MAX / 1_000_000 + " MB");
        }
    }

    /** @throws UnpackException if the paths that are kept are too long in all */
    void countName(String path) throws UnpackException {
        nameChars = Math.max(-1, nameChars - path.length());
        if (nameChars < 0) {
            throw tooMuch("too many long file names");
        }
    }

    /** Whether a data file of that size may be unpacked. If so, its bytes will not count. */
    boolean admitsData(long size) {
        boolean fits = size >= 0 && size <= Math.min(dataBytes, Limits.SOURCE_FILE_BYTES) && bytes >= 0;
        if (fits) {
            dataBytes -= size;
            bytes += size;
        }
        return fits;
    }

    /** Adds the time for an archive of that size, which does not lie in another one. */
    public void allowTimeFor(int uploadedBytes) {
        time = time.isNegative() ? time : time.plus(TIME_PER_UPLOADED_BYTE.multipliedBy(uploadedBytes));
    }

    /** Negative if it is used up. */
    Duration timeLeft() {
        return time;
    }

    void spendTime(Duration spent) {
        time = time.minus(spent);
    }

    /** After one archive has ended a process, the others of this submission must not end more. */
    void spendAllTime() {
        time = Duration.ofNanos(-1);
    }

    /** Writes how many files, bytes and characters are left, for another process. */
    void writeTo(Encoder out) {
        out.i32(files);
        out.i64(bytes);
        out.i64(dataBytes);
        out.i32(nameChars);
    }

    /** Takes over what {@link #writeTo} has written. */
    void readFrom(Decoder in) throws IOException {
        files = in.i32();
        bytes = in.i64();
        dataBytes = in.i64();
        nameChars = in.i32();
    }

    public int bytesLeft() {
        return (int) Math.max(0, bytes);
    }

    /**
     * All that is left in a stream.
     *
     * @throws UnpackException if that is too much, together with what was read before
     */
    byte[] readAll(InputStream in) throws IOException, UnpackException {
        return read(in, BYTES_MAX + 1);
    }

    /** As {@link #readAll}, but at most so many bytes. */
    byte[] read(InputStream in, int bytesMax) throws IOException, UnpackException {
        byte[] read = in.readNBytes(Math.min(bytesMax, bytesLeft() + 1));
        countBytes(read.length);
        return read;
    }

    UnpackException tooManyFiles() {
        return tooMuch("more than " + FILES_MAX + " files");
    }

    UnpackException tooSlow() {
        return new UnpackException(name + " takes too long to unpack: hand in a zip with only your sources");
    }

    UnpackException tooMuchMemory() {
        return new UnpackException(name + " needs too much memory to unpack: hand in a zip with only your sources");
    }

    public UnpackException tooMuch(String what) {
        return new UnpackException(name + " holds " + what + ": hand in only your sources");
    }
}
