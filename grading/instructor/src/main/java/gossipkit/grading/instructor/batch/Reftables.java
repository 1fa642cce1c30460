package gossipkit.grading.instructor.batch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.commons.io.function.IOConsumer;
import org.eclipse.jgit.internal.storage.io.BlockSource;
import org.eclipse.jgit.internal.storage.reftable.LogCursor;
import org.eclipse.jgit.internal.storage.reftable.RefCursor;
import org.eclipse.jgit.internal.storage.reftable.ReftableReader;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.ReflogEntry;

/** Reads untrusted reftables, and gives refs and reflogs as git's text files would have them. */
final class Reftables {

    /** Roughly the memory that a record takes beside its name. */
    private static final int RECORD_BYTES = 200;

    private static final int FILE_HEADER_BYTES = 24;

    private final List<ReftableReader> tables = new ArrayList<>();
    private final IOConsumer<Integer> budget;

    /** @param budget is told of all bytes that are read or unpacked, and throws if they are too many */
    Reftables(IOConsumer<Integer> budget) {
        this.budget = budget;
    }

    /** Adds a table, which overrides the earlier ones. */
    void add(byte[] bytes) {
        ReftableReader table = new ReftableReader(new ChargedBlocks(BlockSource.from(bytes)));
        table.setIncludeDeletes(true);
        tables.add(table);
    }

    Map<String, String> refs() throws IOException {
        Map<String, String> refs = new TreeMap<>();
        readEach(table -> {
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
            }
        });
        return refs;
    }

    /** The old and the new id of each move of those refs. */
    Collection<String> logsOf(Predicate<String> refs) throws IOException {
        Map<String, String> moves = new TreeMap<>();
        readEach(table -> {
            try (LogCursor cursor = table.allLogs()) {
                while (cursor.next()) {
                    String key = cursor.getRefName() + " " + cursor.getUpdateIndex();
                    budget.accept(RECORD_BYTES + key.length());
                    ReflogEntry move = cursor.getReflogEntry();
                    if (move == null) {
                        moves.remove(key);
                    } else if (refs.test(cursor.getRefName())) {
                        moves.put(
                                key,
                                move.getOldId().name() + " " + move.getNewId().name());
                    }
                }
            }
        });
        return moves.values();
    }

    private void readEach(IOConsumer<ReftableReader> reader) throws IOException {
        try {
            for (ReftableReader table : tables) {
                reader.accept(table);
            }
        } catch (OutOfMemoryError e) {
            // JGit allocates the length that a record claims for its name, before it looks at the block's size.
            throw new IOException("a name in a reftable is too long", e);
        }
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
            int start = position == 0 ? FILE_HEADER_BYTES : 0;
            // A compressed block begins with a g, and three bytes for its unpacked size.
            if (block.position() >= start + Integer.BYTES && block.get(start) == 'g') {
                budget.accept(block.getInt(start) & 0xffffff);
            }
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
