package gossipkit.grading.core.search;

import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.remote.host.Limits;
import java.io.IOException;

/** Reads the files that are to be compiled, within the limits of their size. */
final class SourceReader {

    private final String name;
    private int bytesRead;

    /** @param name the subject's name */
    SourceReader(String name) {
        this.name = name;
    }

    /**
     * The content of a file.
     *
     * @throws Ungradable if it is too large, alone or with those before it
     */
    byte[] bytes(SourceTree tree, String path) throws IOException, Ungradable {
        byte[] bytes = tree.read(path, Limits.SOURCE_FILE_BYTES + 1);
        if (bytes.length > Limits.SOURCE_FILE_BYTES) {
            String file = path.substring(path.lastIndexOf('/') + 1);
            throw new Ungradable(
                    Verdict.NOT_FOUND, name, file + " is larger than " + Limits.SOURCE_FILE_BYTES + " bytes");
        }
        bytesRead += bytes.length;
        if (bytesRead > Limits.SOURCE_BYTES) {
            throw new Ungradable(Verdict.NOT_COMPILED, name, "the sources are too large");
        }
        return bytes;
    }
}
