package gossipkit.grading.remote.files;

import gossipkit.grading.remote.host.Replaces;
import java.io.BufferedWriter;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.OpenOption;
import java.nio.file.StandardOpenOption;

/** Replaces the JDK constructors that open a file, so that they use {@link CheckFiles}. UTF-8 is the default. */
public final class FileStreams {

    /** The constructor arguments of a {@link TextInput} or {@link TextOutput}; see {@link Replaces}. */
    public record Text(FileChannel channel, Charset charset) {}

    /** The arguments of a {@code PrintStream}. */
    public record Printing(OutputStream out, boolean flushes, Charset charset) {}

    private FileStreams() {}

    // Each method returns the arguments for another constructor. An Object is a String, a File or a Charset.
    @Replaces("java/io/FileInputStream.<init>")
    public static FileChannel reading(Object file) throws IOException {
        return open(file, StandardOpenOption.READ);
    }

    @Replaces("java/io/FileOutputStream.<init>")
    public static FileChannel writing(Object file) throws IOException {
        return writing(file, false);
    }

    @Replaces("java/io/FileOutputStream.<init>")
    public static FileChannel writing(Object file, boolean appends) throws IOException {
        OpenOption start = appends ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING;
        return open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE, start);
    }

    @Replaces("java/io/RandomAccessFile.<init>")
    public static FileChannel seeking(Object file, String mode) throws IOException {
        return mode.equals("r")
                ? reading(file)
                : open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
    }

    @Replaces("java/io/FileReader.<init>")
    public static Text readingText(Object file) throws IOException {
        return readingText(file, StandardCharsets.UTF_8);
    }

    @Replaces("java/io/FileReader.<init>")
    public static Text readingText(Object file, Charset charset) throws IOException {
        return new Text(reading(file), charset);
    }

    @Replaces("java/io/FileWriter.<init>")
    public static Text writingText(Object file) throws IOException {
        return writingText(file, false);
    }

    @Replaces("java/io/FileWriter.<init>")
    public static Text writingText(Object file, boolean appends) throws IOException {
        return writingText(file, StandardCharsets.UTF_8, appends);
    }

    @Replaces("java/io/FileWriter.<init>")
    public static Text writingText(Object file, Charset charset) throws IOException {
        return writingText(file, charset, false);
    }

    @Replaces("java/io/FileWriter.<init>")
    public static Text writingText(Object file, Charset charset, boolean appends) throws IOException {
        return new Text(writing(file, appends), charset);
    }

    @Replaces("java/util/Scanner.<init>")
    public static Readable scanning(File file) throws IOException {
        return scanning(file, StandardCharsets.UTF_8);
    }

    @Replaces("java/util/Scanner.<init>")
    public static Readable scanning(File file, Object charset) throws IOException {
        return Channels.newReader(reading(file), charset.toString());
    }

    @Replaces("java/io/PrintWriter.<init>")
    public static Writer writer(Object file) throws IOException {
        return writer(file, StandardCharsets.UTF_8);
    }

    @Replaces("java/io/PrintWriter.<init>")
    public static Writer writer(Object file, Object charset) throws IOException {
        return new BufferedWriter(new OutputStreamWriter(new Output(writing(file)), charset.toString()));
    }

    @Replaces("java/util/Formatter.<init>")
    public static Appendable formatting(Object file) throws IOException {
        return writer(file);
    }

    @Replaces("java/util/Formatter.<init>")
    public static Appendable formatting(Object file, String charset) throws IOException {
        return writer(file, charset);
    }

    @Replaces("java/io/PrintStream.<init>")
    public static Printing printing(Object file) throws IOException {
        return printing(file, StandardCharsets.UTF_8);
    }

    @Replaces("java/io/PrintStream.<init>")
    public static Printing printing(Object file, Object charset) throws IOException {
        return new Printing(new Output(writing(file)), false, Charset.forName(charset.toString()));
    }

    private static FileChannel open(Object file, OpenOption... options) throws FileNotFoundException {
        File wanted = new MemoryFile(PathCalls.pathOf(file));
        try {
            return FileChannel.open(wanted.toPath(), options);
        } catch (IOException e) {
            throw new FileNotFoundException(
                    wanted + (wanted.isDirectory() ? " (Is a directory)" : " (No such file or directory)"));
        }
    }

    /** Stands in for {@code FileInputStream}. */
    public static class Input extends DataInputStream {

        private final FileChannel channel;

        public Input(FileChannel channel) {
            super(Channels.newInputStream(channel));
            this.channel = channel;
        }

        public FileChannel getChannel() {
            return channel;
        }
    }

    /** Stands in for {@code FileOutputStream}. */
    public static class Output extends DataOutputStream {

        private final FileChannel channel;

        public Output(FileChannel channel) {
            super(Channels.newOutputStream(channel));
            this.channel = channel;
        }

        public FileChannel getChannel() {
            return channel;
        }
    }

    /** Stands in for {@code FileReader}. */
    public static class TextInput extends InputStreamReader {
        public TextInput(FileChannel channel, Charset charset) {
            super(new Input(channel), charset);
        }
    }

    /** Stands in for {@code FileWriter}. */
    public static class TextOutput extends OutputStreamWriter {
        public TextOutput(FileChannel channel, Charset charset) {
            super(new Output(channel), charset);
        }
    }
}
