package gossipkit.grading.core.submission;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/** The files in an archive. They are read into memory: nothing is ever extracted. */
final class ArchiveTree implements SourceTree {

    private final SortedMap<String, byte[]> files;

    private ArchiveTree(SortedMap<String, byte[]> files) {
        this.files = files;
    }

    /**
     * What is in an archive that is the whole submission.
     *
     * @param name the subject's name
     * @throws Ungradable if it cannot be unpacked, or holds too much
     * @throws IOException if the file cannot be read
     */
    static ArchiveTree of(String name, Path file, UnpackLimit limit) throws IOException, Ungradable {
        byte[] archive = SourceTree.firstBytes(file, limit.bytesLeft() + 1);
        limit.countBytes(archive.length);
        limit.allowTimeFor(archive.length);
        return new ArchiveTree(UnpackProcess.unpack(name, "", archive, limit));
    }

    /**
     * What is in an archive in another tree. Its paths begin with that of the archive.
     *
     * @throws Ungradable as {@link #of}
     * @throws IOException if the other tree cannot be read
     */
    static ArchiveTree inside(String name, SourceTree outer, String path, UnpackLimit limit)
            throws IOException, Ungradable {
        byte[] archive = outer.read(path, limit.bytesLeft() + 1);
        limit.countBytes(archive.length);
        if (!(outer instanceof ArchiveTree)) {
            limit.allowTimeFor(archive.length);
        }
        return new ArchiveTree(UnpackProcess.unpack(name, path, archive, limit));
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
