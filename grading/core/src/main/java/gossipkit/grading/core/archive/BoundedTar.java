package gossipkit.grading.core.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Reads a tar, and rejects large extended headers: the library applies all their fields to each later file. */
final class BoundedTar extends TarArchiveInputStream {

    /** Archivers put long names and file attributes into extended headers, and these need a few kilobytes. */
    static final int HEADER_BYTES_MAX = 1_000_000;

    static final class HeaderTooLarge extends IOException {
        private static final long serialVersionUID = 1L;
    }

    BoundedTar(byte[] archive) {
        super(new ByteArrayInputStream(archive));
    }

    /** The library reads an extended header through this method, as the content of an entry. */
    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        TarArchiveEntry entry = getCurrentEntry();
        if (entry != null && entry.getSize() > HEADER_BYTES_MAX && isHeader(entry)) {
            throw new HeaderTooLarge();
        }
        return super.read(buffer, offset, length);
    }

    private static boolean isHeader(TarArchiveEntry entry) {
        return entry.isPaxHeader()
                || entry.isGlobalPaxHeader()
                || entry.isGNULongNameEntry()
                || entry.isGNULongLinkEntry();
    }
}
