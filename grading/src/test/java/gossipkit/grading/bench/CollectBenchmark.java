package gossipkit.grading.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * How long {@code kit collect} takes against {@code git daemon} on this machine, and how much it stores. Each repository
 * has a handout of 26 MB and one commit of its own. {@code -Dbench.repositories} and {@code -Dbench.manyRepositories}
 * set the sizes. With {@code -Dbench.templates}, the repositories have the handout's files but not its commit.
 */
class CollectBenchmark {

    private static final int HANDOUT_FILES = 26;
    private static final int FILE_BYTES = 1_000_000;
    private static final boolean TEMPLATES = Boolean.getBoolean("bench.templates");

    private static final String REPOSITORIES = """
            set -e
            export GIT_AUTHOR_NAME=A GIT_AUTHOR_EMAIL=a@example.org GIT_COMMITTER_NAME=A GIT_COMMITTER_EMAIL=a@example.org
            git init -q -b main server/handout
            git -C server/handout add .
            git -C server/handout commit -q -m handout
            git -C server/handout repack -q -a -d
            for login in $(tail -n +2 roster.csv); do
              git clone -q --bare --shared --template= server/handout "server/swim-$login.git"
              (
                cd "server/swim-$login.git"
                work=$(echo "the work of $login" | git hash-object -w --stdin)
                tree=$({ git ls-tree main; printf '100644 blob %s\\twork.txt\\n' "$work"; } | git mktree)
                git update-ref refs/heads/main "$(git commit-tree $1 -m work "$tree")"
              )
            done
            """;

    private static final String LOOP = """
            set -e
            for login in $(tail -n +2 roster.csv); do
              if [ -d "clones/$login" ]; then git -C "clones/$login" pull -q; else git clone -q "$1swim-$login.git" "clones/$login"; fi
            done
            """;

    @TempDir
    private Path folder;

    private String url;

    private record Runs(double firstSeconds, double unchangedSeconds, double megabytes) {}

    @Test
    void aCohort() throws Exception {
        measure(
                Sizes.REPOSITORIES,
                new Comparison<Runs>().with("a loop of git clone or git pull", () -> twice(() -> bash(LOOP, url))));
    }

    @Test
    void aLargeCohort() throws Exception {
        measure(Sizes.MANY_REPOSITORIES, new Comparison<>());
    }

    private void measure(int repositories, Comparison<Runs> peers) throws Exception {
        Launcher kit = Launcher.current();
        makeRepositories(repositories);
        Process daemon = serve();
        try {
            peers.with(
                            "grading/kit collect",
                            () -> twice(() -> kit.run(
                                    "collect",
                                    folder.resolve("clones").toString(),
                                    "--roster",
                                    folder.resolve("roster.csv").toString(),
                                    "--from",
                                    url + "swim-{login}.git",
                                    "--handout",
                                    url + "handout")))
                    .measure(Sizes.ROUNDS)
                    .print("Seconds for the first run, " + repositories + " repositories", Runs::firstSeconds)
                    .print("Seconds for a run that finds no change", Runs::unchangedSeconds)
                    .print("Megabytes on the disk", Runs::megabytes);
        } finally {
            daemon.descendants().forEach(ProcessHandle::destroy);
            daemon.destroy();
        }
    }

    private void makeRepositories(int count) throws Exception {
        Path handout = Files.createDirectories(folder.resolve("server/handout"));
        Random random = new Random(1);
        byte[] noise = new byte[FILE_BYTES];
        for (int file = 0; file < HANDOUT_FILES; file++) {
            random.nextBytes(noise);
            Files.write(handout.resolve(file + ".jar"), noise);
        }
        Files.write(
                folder.resolve("roster.csv"),
                Stream.concat(Stream.of("Login"), IntStream.range(0, count).mapToObj(number -> "s" + number))
                        .toList());
        succeeded(bash(REPOSITORIES, TEMPLATES ? "" : "-p main"));
    }

    private Process serve() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = free.getLocalPort();
        }
        url = "git://127.0.0.1:" + port + "/";
        Process daemon = MeasuredCommand.builder(Stream.of(
                        "git",
                        "daemon",
                        "--verbose",
                        "--export-all",
                        "--listen=127.0.0.1",
                        "--port=" + port,
                        "--base-path=" + folder.resolve("server")))
                .start();
        assertThat(daemon.errorReader().readLine()).contains("Ready to rumble");
        // The daemon would block once its log has filled the pipe.
        Thread.ofPlatform().daemon().start(() -> daemon.errorReader().lines().forEach(_ -> {}));
        return daemon;
    }

    private Runs twice(Callable<MeasuredCommand> fetch) throws Exception {
        double first = succeeded(fetch.call()).wallSeconds();
        double unchanged = succeeded(fetch.call()).wallSeconds();
        String kilobytes =
                succeeded(bash("du -sk clones | cut -f1 && rm -rf clones", "")).output();
        return new Runs(first, unchanged, Long.parseLong(kilobytes.strip()) * 1_024 / 1e6);
    }

    private MeasuredCommand bash(String script, String argument) throws IOException, InterruptedException {
        return MeasuredCommand.run(folder, "bash", "-c", script, "bash", argument);
    }

    private static MeasuredCommand succeeded(MeasuredCommand command) {
        assertThat(command.status()).as(command.output()).isZero();
        return command;
    }
}
