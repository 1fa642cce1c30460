package gossipkit.grading.cli;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.UsageError;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The standard output of the commands. Unlike {@code System.out}, it reports a failed write in the exit code. */
final class StandardOutput extends OutputStream {

    /** Matches the error when a reader such as {@code head} has closed the pipe, which is no failure. */
    private static final Pattern READER_LEFT =
            Pattern.compile("(?i)broken pipe|pipe is being closed|pipe has been ended");

    private final OutputStream out = new FileOutputStream(FileDescriptor.out);
    private final PrintWriter writer = new PrintWriter(new OutputStreamWriter(this, charset()), true);
    private volatile IOException failure;

    /** Standard error, in the encoding that its reader expects. */
    static PrintWriter errors() {
        return new PrintWriter(new OutputStreamWriter(System.err, charset()), true);
    }

    /** A Windows console has its own code page. Files and pipes get UTF-8. */
    private static Charset charset() {
        return Terminal.hasTerminal() ? System.console().charset() : StandardCharsets.UTF_8;
    }

    PrintWriter writer() {
        return writer;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        try {
            out.write(bytes, from, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /** Flushes the output. Returns the command's exit code, or the code of a fault if some output was lost. */
    int finish(int status, PrintWriter err) {
        writer.flush();
        if (failure == null || READER_LEFT.matcher(FileErrors.reason(failure)).find()) {
            return status;
        }
        ErrorLine.print(new UsageError("cannot write to standard output: " + FileErrors.reason(failure), failure), err);
        return ExitStatus.FAULT.code();
    }
}
