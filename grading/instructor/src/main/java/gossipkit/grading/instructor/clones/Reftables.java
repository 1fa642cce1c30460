package gossipkit.grading.instructor.clones;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.apache.commons.io.function.IOConsumer;
import org.eclipse.jgit.internal.storage.io.BlockSource;
import org.eclipse.jgit.internal.storage.reftable.RefCursor;
import org.eclipse.jgit.internal.storage.reftable.ReftableReader;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;

/** Reads an untrusted clone's reftables, git's binary storage for refs. Returns refs and reflogs as text. */
final class Reftables {

    /** Roughly the memory that a record takes beside its name. */
    private static final int RECORD_BYTES = 200;

    private static final int FILE_HEADER_BYTES = 24;

    /** The footer has the position of the first log block this far from the end of the file. */
    private static final int LOG_POSITION_FROM_END = 20;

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

    /**
     * The old and the new commit id of each move of a branch. JGit cannot read these logs: it misreads a time zone such
     * as 1100 as minutes, and rejects it. A damaged log is skipped, since no mark needs a log.
     */
    Collection<String> branchLogs() throws IOException {
        Map<String, String> moves = new TreeMap<>();
        for (byte[] bytes : tables) {
            Inflater zlib = new Inflater();
            try {
                ByteBuffer table = ByteBuffer.wrap(bytes);
                table.position((int) Math.max(FILE_HEADER_BYTES, table.getLong(bytes.length - LOG_POSITION_FROM_END)));
                while (logBlockSizeAt(table, table.position()) > 0) {
                    readLogs(inflate(table, zlib), moves);
                }
            } catch (DataFormatException
                    | IndexOutOfBoundsException
                    | IllegalArgumentException
                    | BufferUnderflowException damaged) {
                continue;
            } finally {
                zlib.end();
            }
        }
        moves.keySet().removeIf(key -> !key.startsWith(Constants.R_HEADS) && !key.startsWith(Constants.R_REMOTES));
        return moves.values();
    }

    /** A log block begins with a g, and three bytes for its unpacked size. Any other block gives 0. */
    private static int logBlockSizeAt(ByteBuffer table, int start) {
        return table.limit() >= start + Integer.BYTES && table.get(start) == 'g' ? table.getInt(start) & 0xffffff : 0;
    }

    /** The records of the next log block. They are followed by offsets of three bytes each, and the count of those. */
    private ByteBuffer inflate(ByteBuffer table, Inflater zlib) throws IOException, DataFormatException {
        ByteBuffer block = ByteBuffer.allocate(logBlockSizeAt(table, table.position()));
        budget.accept(block.capacity());
        zlib.reset();
        zlib.setInput(table.position(table.position() + Integer.BYTES));
        int end = zlib.inflate(block) - Short.BYTES;
        return block.slice(0, end - 3 * block.getChar(end));
    }

    /** A key is a ref's name, a zero and the move's number. It is stored without what it shares with the last key. */
    private void readLogs(ByteBuffer records, Map<String, String> moves) throws IOException {
        String key = "";
        while (records.hasRemaining()) {
            String prefix = key.substring(0, varint(records));
            // The low three bits are the record's type, where 0 means deleted.
            int lengthAndType = varint(records);
            key = prefix + StandardCharsets.ISO_8859_1.decode(take(records, lengthAndType >> 3));
            budget.accept(RECORD_BYTES + key.length());
            if ((lengthAndType & 7) == 0) {
                moves.remove(key);
            } else {
                moves.put(key, readMove(records));
            }
        }
    }

    private static String readMove(ByteBuffer record) {
        byte[] ids = new byte[2 * Constants.OBJECT_ID_LENGTH];
        record.get(ids);
        take(record, varint(record)); // name
        take(record, varint(record)); // address
        varint(record); // time
        record.getShort(); // zone
        take(record, varint(record)); // message
        return ObjectId.fromRaw(ids).name() + " "
                + ObjectId.fromRaw(ids, Constants.OBJECT_ID_LENGTH).name();
    }

    private static ByteBuffer take(ByteBuffer from, int bytes) {
        ByteBuffer taken = from.slice(from.position(), bytes);
        from.position(from.position() + bytes);
        return taken;
    }

    private static int varint(ByteBuffer from) {
        int value = -1;
        byte next;
        do {
            next = from.get();
            value = (value + 1) << 7 | next & 0x7f;
        } while (next < 0);
        return value;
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
