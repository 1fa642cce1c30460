package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.io.function.IOConsumer;
import org.eclipse.jgit.internal.storage.io.BlockSource;
import org.eclipse.jgit.internal.storage.reftable.RefCursor;
import org.eclipse.jgit.internal.storage.reftable.ReftableReader;
import org.eclipse.jgit.lib.Ref;

/**
 * Reads the refs in an untrusted clone's reftables, git's binary storage for them. JGit's public API would obey the
 * clone's configuration, and read without a limit. The reflogs are left out, because JGit rejects those that git wrote
 * in some time zones.
 */
final class Reftables {

    /** Roughly the memory that a record takes beside its name. */
    private static final int RECORD_BYTES = 200;

    private static final int FILE_HEADER_BYTES = 24;

    private final List<byte[]> tables = new ArrayList<>();
    private final IOConsumer<Integer> budget;

    /** @param budget is told of all bytes that are read or unpacked, and throws if they are too many */
    Reftables(IOConsumer<Integer> budget) {
        this.budget = budget;
    }

    /** Adds a table, which overrides the earlier ones. */
    void add(byte[] bytes) {
        tables.add(bytes);
    }

    Map<String, String> refs() throws IOException {
        Map<String, String> refs = new TreeMap<>();
        for (byte[] bytes : tables) {
            if (logBlockSizeAt(ByteBuffer.wrap(bytes), FILE_HEADER_BYTES) > 0) {
                continue;
            }
            ReftableReader table = new ReftableReader(new ChargedBlocks(BlockSource.from(bytes)));
            table.setIncludeDeletes(true);
            try (RefCursor cursor = table.allRefs()) {
                while (cursor.next()) {
                    Ref ref = cursor.getRef();
                    budget.accept(RECORD_BYTES + ref.getName().length());
                    if (cursor.wasDeleted()) {
                        refs.remove(ref.getName());
                    } else {
                        refs.put(
                                ref.getName(),
                                ref.isSymbolic()
                                        ? "ref: " + ref.getTarget().getName()
                                        : ref.getObjectId().name());
                    }
                }
            } catch (OutOfMemoryError e) {
                // JGit allocates the length that a record claims for its name, before it looks at the block's size.
                throw new IOException("a name in a reftable is too long", e);
            }
        }
        return refs;
    }

    /** A log block begins with a g, and three bytes for its unpacked size. Any other block gives 0. */
    private static int logBlockSizeAt(ByteBuffer table, int start) {
        return table.limit() >= start + Integer.BYTES && table.get(start) == 'g' ? table.getInt(start) & 0xffffff : 0;
    }

    /** Charges each read, which stops a table whose blocks form a loop or unpack to too much. */
    private final class ChargedBlocks extends BlockSource {
        private final BlockSource source;

        ChargedBlocks(BlockSource source) {
            this.source = source;
        }

        @Override
        public ByteBuffer read(long position, int size) throws IOException {
            budget.accept(Math.max(size, RECORD_BYTES));
            ByteBuffer block = source.read(position, size);
            budget.accept(logBlockSizeAt(block, position == 0 ? FILE_HEADER_BYTES : 0));
            return block;
        }

        @Override
        public long size() throws IOException {
            return source.size();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
