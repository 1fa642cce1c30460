package gossipkit.grading.remote.files;

import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Replaces {@code RandomAccessFile} in an imported lab, for a file in the in-memory {@link CheckFiles}. */
public class SeekableFile extends FileStreams.Input implements DataOutput {

    public SeekableFile(FileChannel channel) {
        super(channel);
    }

    public long getFilePointer() throws IOException {
        return getChannel().position();
    }

    public void seek(long position) throws IOException {
        if (position < 0) {
            throw new IOException("Negative seek offset");
        }
        getChannel().position(position);
    }

    public long length() throws IOException {
        return getChannel().size();
    }

    public void setLength(long length) throws IOException {
        if (length > length()) {
            getChannel().write(ByteBuffer.allocate(1), length - 1);
        }
        getChannel().truncate(length);
    }

    private DataOutput out() {
        return new FileStreams.Output(getChannel());
    }

    @Override
    public void write(int value) throws IOException {
        out().write(value);
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        out().write(bytes);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        out().write(bytes, from, length);
    }

    @Override
    public void writeBoolean(boolean value) throws IOException {
        out().writeBoolean(value);
    }

    @Override
    public void writeByte(int value) throws IOException {
        out().writeByte(value);
    }

    @Override
    public void writeShort(int value) throws IOException {
        out().writeShort(value);
    }

    @Override
    public void writeChar(int value) throws IOException {
        out().writeChar(value);
    }

    @Override
    public void writeInt(int value) throws IOException {
        out().writeInt(value);
    }

    @Override
    public void writeLong(long value) throws IOException {
        out().writeLong(value);
    }

    @Override
    public void writeFloat(float value) throws IOException {
        out().writeFloat(value);
    }

    @Override
    public void writeDouble(double value) throws IOException {
        out().writeDouble(value);
    }

    @Override
    public void writeBytes(String text) throws IOException {
        out().writeBytes(text);
    }

    @Override
    public void writeChars(String text) throws IOException {
        out().writeChars(text);
    }

    @Override
    public void writeUTF(String text) throws IOException {
        out().writeUTF(text);
    }
}
