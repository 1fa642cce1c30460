package gossipkit.grading.watch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.report.text.Paint;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On a terminal that is none: its keys and its screen are streams. */
@Timeout(60)
class TerminalDisplayTest {

    private static final String ENTER_SCREEN = "\u001b[?1049h";
    private static final String LEAVE_SCREEN = "\u001b[?1049l";

    private static final String CURSOR_HOME = "\u001b[H";
    private static final String CLEAR_SCREEN = "\u001b[2J";

    private final ByteArrayOutputStream drawn = new ByteArrayOutputStream();

    @Test
    void tellsOfKeysWithoutEnter() throws Exception {
        BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        LineDisciplineTerminal terminal = terminal();
        try (TerminalDisplay display = TerminalDisplay.on(terminal, "exercise", Paint.PLAIN)) {
            display.listen(events::add);
            terminal.processInputBytes("hxNpaq".getBytes(StandardCharsets.UTF_8));
            List<Event> told = new ArrayList<>();
            while (!told.contains(new Event.Pressed(Key.QUIT))) {
                told.add(events.take());
            }
            assertThat(told)
                    .containsExactly(
                            new Event.Pressed(Key.HINT),
                            new Event.Pressed(Key.NEXT),
                            new Event.Pressed(Key.PREVIOUS),
                            new Event.Pressed(Key.ALL),
                            new Event.Pressed(Key.QUIT));
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closesWhileItWaitsForAKey() throws Exception {
        Semaphore reading = new Semaphore(0);
        Semaphore typed = new Semaphore(0);
        InputStream keyboard = new InputStream() {
            @Override
            public int read() {
                reading.release();
                typed.acquireUninterruptibly();
                return -1;
            }
        };
        Terminal terminal = new DumbTerminal("test", "xterm", keyboard, drawn, StandardCharsets.UTF_8);
        try (TerminalDisplay display = TerminalDisplay.on(terminal, "exercise", Paint.PLAIN)) {
            display.listen(_ -> {});
            reading.acquire();
        } finally {
            typed.release();
        }
        assertThat(text()).contains(LEAVE_SCREEN);
    }

    @Test
    void drawsOnAScreenOfItsOwnAndGivesTheTerminalBack() throws IOException {
        Terminal terminal = terminal();
        TerminalDisplay display = TerminalDisplay.on(terminal, "exercise", Paint.PLAIN);
        assertThat(terminal.getAttributes().getLocalFlag(LocalFlag.ICANON)).isFalse();
        terminal.flush();
        assertThat(text()).containsSubsequence(ENTER_SCREEN, CURSOR_HOME);

        display.show(new Event.Resized(), Reports.graded(Reports.failing(Swim.item("leave"), "c")));
        assertThat(text()).contains(ENTER_SCREEN, "leave.c", "q quit").doesNotContain(LEAVE_SCREEN);

        display.close();
        display.close();
        String all = text();
        assertThat(all).containsOnlyOnce(LEAVE_SCREEN);
        display.show(new Event.Resized(), Standing.START);
        assertThat(text()).isEqualTo(all);
    }

    @Test
    void aWindowInWhichNothingFitsShowsWhatItCan() throws IOException {
        LineDisciplineTerminal terminal = terminal();
        terminal.setSize(Size.of(80, 4));
        try (TerminalDisplay display = TerminalDisplay.on(terminal, "exercise", Paint.PLAIN)) {
            display.show(new Event.Resized(), Reports.graded(Reports.failing(Swim.item("leave"), "c")));
        }
        assertThat(text()).contains("press m for more", "q quit");
    }

    @Test
    void afterAResizeNothingOldIsLeft() throws IOException {
        Standing standing = Reports.graded(Reports.failing(Swim.item("leave"), "c"));
        try (TerminalDisplay display = TerminalDisplay.on(terminal(), "exercise", Paint.PLAIN)) {
            display.show(new Event.Finished(Duration.ZERO), standing);
            drawn.reset();
            display.show(new Event.Finished(Duration.ZERO), standing);
            assertThat(text()).doesNotContain("leave.c");
            display.show(new Event.Resized(), standing);
            assertThat(text()).contains(CLEAR_SCREEN, "leave.c");
        }
    }

    private LineDisciplineTerminal terminal() throws IOException {
        LineDisciplineTerminal terminal = new LineDisciplineTerminal("test", "xterm", drawn, StandardCharsets.UTF_8);
        terminal.setSize(Size.of(100, 30));
        return terminal;
    }

    private String text() {
        return drawn.toString(StandardCharsets.UTF_8);
    }
}
