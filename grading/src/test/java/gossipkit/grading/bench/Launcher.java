package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.submission.KitFolder;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The script {@code grading/kit} of a checkout that is built, and has its archives of classes.
 *
 * @param name what the printed tables call it
 */
record Launcher(String name, Path root) {

    /** The system property that names a checkout of the release to compare with. */
    private static final String RELEASE = "bench.release";

    /** The launcher of this checkout. */
    static Launcher current() throws IOException, InterruptedException {
        return new Launcher("this checkout", KitFolder.find().root()).prepared();
    }

    /** The launcher of the release, if one is named, and then that of this checkout. */
    static List<Launcher> all() throws IOException, InterruptedException {
        List<Launcher> all = new ArrayList<>();
        String release = System.getProperty(RELEASE);
        if (release != null) {
            Path root = KitFolder.find().root().resolve(release);
            assertThat(root.resolve("grading/kit")).as("-D" + RELEASE).isRegularFile();
            all.add(new Launcher("the release", root).prepared());
        }
        all.add(current());
        return all;
    }

    MeasuredCommand run(String... arguments) throws IOException, InterruptedException {
        return MeasuredCommand.run(root, command(arguments));
    }

    /** Starts the launcher, and returns without waiting for it. */
    Process start(String... arguments) throws IOException {
        return MeasuredCommand.builder(Stream.of(command(arguments)))
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
    }

    /** Runs a command to its end on the terminal that Linux's {@code script} gives it, and times the first such line. */
    double secondsOnTerminalUntil(Pattern wanted, String command) throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = MeasuredCommand.builder(
                        Stream.of("script", "-qfc", "bash grading/kit " + command, "/dev/null"))
                .directory(root.toFile())
                .start();
        try (BufferedReader screen = process.inputReader(StandardCharsets.UTF_8)) {
            boolean shown = screen.lines().anyMatch(wanted.asPredicate());
            double seconds = (System.nanoTime() - start) / 1e9;
            screen.transferTo(Writer.nullWriter());
            process.waitFor();
            assertThat(shown).as("%s shows %s", command, wanted).isTrue();
            return seconds;
        }
    }

    /** Writes a handout into an empty folder, and returns its script. */
    Launcher handout(Path folder, String... options) throws IOException, InterruptedException {
        MeasuredCommand written = run(Stream.concat(Stream.of("handout", folder.toString()), Stream.of(options))
                .toArray(String[]::new));
        assertThat(written.status()).as(written.output()).isZero();
        return new Launcher(name, folder);
    }

    /** Has the archives written. Releases up to 1.4.0 refuse the first command, and write them at the second grade. */
    Launcher prepared() throws IOException, InterruptedException {
        run("archive");
        for (int call = 0; call < 2; call++) {
            MeasuredCommand help = run("grade", "--help");
            assertThat(help.status()).as(help.output()).isZero();
        }
        return this;
    }

    private String[] command(String... arguments) {
        return Stream.concat(Stream.of("bash", root.resolve("grading/kit").toString()), Stream.of(arguments))
                .toArray(String[]::new);
    }
}
