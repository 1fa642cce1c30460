package gossipkit.grading.core.search;

import gossipkit.grading.core.archive.UnpackException;
import gossipkit.grading.core.archive.UnpackLimit;
import gossipkit.grading.core.archive.UnpackProcess;
import gossipkit.grading.core.submission.Ungradable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/** The files in an archive. They are read into memory: nothing is ever extracted. */
final class ArchiveTree implements SourceTree {

    private final SortedMap<String, byte[]> files;

    /**
     * Unpacks an archive. The paths of its files begin with its own.
     *
     * @param name the subject's name
     * @param path where the archive is in the subject; empty if it is the subject
     * @param isNested whether it lies in another archive, and so gets no time of its own
     * @throws Ungradable if it cannot be unpacked, or holds too much
     */
    ArchiveTree(String name, String path, byte[] archive, boolean isNested, UnpackLimit limit)
            throws IOException, Ungradable {
        try {
            limit.countBytes(archive.length);
            if (!isNested) {
                limit.allowTimeFor(archive.length);
            }
            files = UnpackProcess.unpack(name, path, archive, limit);
        } catch (UnpackException refused) {
            throw new Ungradable(name, refused);
        }
    }

    @Override
    public List<String> files() {
        return List.copyOf(files.keySet());
    }

    @Override
    public byte[] read(String path, int bytesMax) {
        byte[] bytes = files.get(path);
        return bytes.length <= bytesMax ? bytes : Arrays.copyOf(bytes, bytesMax);
    }
}
