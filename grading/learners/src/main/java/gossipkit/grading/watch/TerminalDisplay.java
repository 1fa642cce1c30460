package gossipkit.grading.watch;

import gossipkit.grading.core.base.DaemonThread;
import gossipkit.grading.report.text.Paint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.AttributedString;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.NonBlockingReader;

/** A terminal that is drawn anew whenever something happens, and read key by key. */
public final class TerminalDisplay implements Display {

    /** A read without a timeout holds a lock, so the terminal could not be closed before the next key. */
    private static final long READ_MILLIS = 200;

    private final Terminal terminal;
    private final org.jline.utils.Display lines;
    private final Screen screen;
    private boolean closed;

    private TerminalDisplay(Terminal terminal, String subject, Paint paint) {
        this.terminal = terminal;
        this.lines = new org.jline.utils.Display(terminal, true);
        this.screen = new Screen(subject, paint);
    }

    /**
     * Takes over the terminal that this process was started in.
     *
     * @return empty if there is none that can be drawn on: its input or output is a file or a pipe
     */
    public static Optional<TerminalDisplay> ofProcess(String subject, Paint paint) {
        try {
            return Optional.of(
                    on(TerminalBuilder.builder().system(true).dumb(false).build(), subject, paint));
        } catch (IOException | IllegalStateException none) {
            return Optional.empty();
        }
    }

    /** Takes over that terminal. */
    static TerminalDisplay on(Terminal terminal, String subject, Paint paint) {
        terminal.enterRawMode();
        terminal.puts(Capability.enter_ca_mode);
        // The display takes the cursor to be at the top.
        terminal.puts(Capability.cursor_home);
        terminal.puts(Capability.cursor_invisible);
        return new TerminalDisplay(terminal, subject, paint);
    }

    /** Tells of each key, and of the window's new size; Ctrl-C, or that the terminal is gone, is a wish to quit. */
    public void listen(Consumer<Event> listener) {
        // Left to itself, it would end this process on the spot, with the terminal as it is now.
        terminal.handle(Terminal.Signal.INT, signal -> listener.accept(new Event.Pressed(Key.QUIT)));
        terminal.handle(Terminal.Signal.WINCH, signal -> listener.accept(new Event.Resized()));
        // The terminal may be closed before the thread starts, and then refuses to hand out its reader.
        NonBlockingReader keys = terminal.reader();
        new DaemonThread("keys", () -> readKeys(keys, listener)).start();
    }

    private static void readKeys(NonBlockingReader keys, Consumer<Event> listener) {
        try {
            for (int key = keys.read(READ_MILLIS); key != NonBlockingReader.EOF; key = keys.read(READ_MILLIS)) {
                if (key != NonBlockingReader.READ_EXPIRED) {
                    Key.of(key).map(Event.Pressed::new).ifPresent(listener);
                }
            }
        } catch (IOException gone) {
            // As at its end.
        }
        listener.accept(new Event.Pressed(Key.QUIT));
    }

    @Override
    public synchronized void show(Event event, Standing standing) {
        if (closed) {
            return;
        }
        if (event instanceof Event.Resized) {
            // The terminal has moved what stood there, each in its own way.
            lines.clear();
        }
        lines.resize(terminal.getSize());
        lines.update(fitting(standing), 0);
    }

    private List<AttributedString> fitting(Standing standing) {
        return screen.lines(standing, terminal.getSize()).stream()
                .map(line -> AttributedString.fromAnsi(line).columnSubSequence(0, terminal.getColumns()))
                // The display removes what does not fit.
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Gives the terminal back as it was; twice does no harm. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        terminal.puts(Capability.cursor_normal);
        terminal.puts(Capability.exit_ca_mode);
        terminal.flush();
        try {
            terminal.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
