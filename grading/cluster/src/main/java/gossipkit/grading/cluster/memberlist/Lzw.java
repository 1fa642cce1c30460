package gossipkit.grading.cluster.memberlist;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteOrder;
import org.apache.commons.compress.compressors.lzw.LZWInputStream;

/**
 * Reads what was compressed by Lempel, Ziv and Welch's method with codes of 9 to 12 bits, the least significant bit
 * first, as in GIF pictures.
 */
final class Lzw extends LZWInputStream {

    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int CODE_BITS_MAX = 12;

    private boolean expectsLiteral;
    private boolean ended;

    private Lzw(byte[] compressed) {
        super(new ByteArrayInputStream(compressed), ByteOrder.LITTLE_ENDIAN);
        initializeTables(CODE_BITS_MAX);
        clear();
    }

    /** @throws Malformed if the data are damaged, or expand to more than so many bytes */
    static byte[] read(byte[] compressed, int bytesMax) throws IOException {
        byte[] expanded = new Lzw(compressed).readNBytes(bytesMax + 1);
        if (expanded.length > bytesMax) {
            throw new Malformed("more than " + bytesMax + " bytes of compressed data");
        }
        return expanded;
    }

    @Override
    protected int decompressNextSymbol() throws IOException {
        int code = ended ? END : readNextCode();
        if (code == END) {
            ended = true;
            return -1;
        } else if (code == CLEAR) {
            clear();
            return 0;
        } else if (code < 0) {
            throw new Malformed("compressed data without an end");
        } else if (code > (expectsLiteral ? END : getTableSize())) {
            throw new Malformed("compressed data that make no sense");
        }
        expectsLiteral = false;
        boolean isBeingDefined = code == getTableSize();
        if (isBeingDefined) {
            addRepeatOfPreviousCode();
        }
        return expandCodeToOutputStack(code, isBeingDefined);
    }

    @Override
    protected int addEntry(int previousCode, byte last) {
        int code = addEntry(previousCode, last, 1 << CODE_BITS_MAX);
        if (getTableSize() == 1 << getCodeSize() && getCodeSize() < CODE_BITS_MAX) {
            incrementCodeSize();
        }
        return code;
    }

    private void clear() {
        setTableSize(END + 1);
        resetCodeSize();
        resetPreviousCode();
        expectsLiteral = true;
    }
}
