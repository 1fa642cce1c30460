package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.cli.Kit;
import gossipkit.grading.cli.KitRun;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.fixtures.Checkout;
import gossipkit.grading.core.fixtures.Programs;
import gossipkit.grading.core.output.RecordedFolder;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit batch --queue} and {@code kit worker} as typed, on the real kit and a real database. */
class QueueKitTest {

    private static final String SECRET = "tinker tailor soldier";
    private static final Seed SEED = Seed.hidden(SECRET);

    private static final Path DO_NOTHING = Checkout.path("mutants/trivial/versions/do-nothing/VersionedRegister.java");

    @TempDir
    private Path folder;

    private Path submissions;

    @BeforeEach
    void handIn() throws IOException {
        Programs.requireSandbox();
        submissions = Files.createDirectory(folder.resolve("homework"));
        Files.copy(DO_NOTHING, submissions.resolve("alice.java"));
        Files.writeString(submissions.resolve("bob.java"), "class {");
    }

    @Test
    @Tag("weekly")
    void aWorkerElsewhereGradesAsABatchWithoutADatabaseDoes() throws Exception {
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            String url = server.getJdbcUrl("postgres", "postgres");
            Process worker = kit("worker", "--queue", url, "--jobs", "1");
            BufferedReader said = worker.errorReader();
            assertThat(said.readLine())
                    .startsWith("kit: waiting for submissions at jdbc:postgresql://localhost:")
                    .contains("parallel graders: 1");
            assertThat(said.readLine()).contains("public seeds", "--hidden-seed");

            Process batch = kit("batch", submissions.toString(), "--queue", url, "--no-mutants");
            assertThat(batch.waitFor()).isZero();
            assertThat(text(batch)).startsWith("2 submissions: 1 graded, 1 NOT_COMPILED\n");
            assertThat(batch.errorReader().lines())
                    .singleElement()
                    .asString()
                    .startsWith("kit: 2 submissions wait at ")
                    .contains("grading/kit worker");

            worker.toHandle().destroy();
            assertThat(worker.waitFor()).isEqualTo(143);
            assertThat(said.lines()).containsExactly("", "kit: stopped after 2 grades");
        }
        List<String> there = results(folder.resolve("homework-grades"));
        Process here = kitWithoutADatabase(
                "batch",
                submissions.toString(),
                "--no-mutants",
                "--out",
                folder.resolve("here").toString());
        assertThat(here.waitFor()).isZero();
        assertThat(text(here)).startsWith("2 submissions: ");
        assertThat(here.errorReader().lines()).isEmpty();
        assertThat(results(folder.resolve("here"))).isEqualTo(there).hasSizeGreaterThan(8);
    }

    @Test
    @Tag("weekly")
    void aHiddenSeedStaysWithThoseWhoHaveTheSecret() throws Exception {
        Path file = Files.writeString(folder.resolve("seed.txt"), SECRET);
        file.toFile().setReadable(false, false);
        file.toFile().setReadable(true, true);
        try (EmbeddedPostgres server = EmbeddedPostgres.start()) {
            String url = server.getJdbcUrl("postgres", "postgres");
            Process hidden = kit(
                    "batch", submissions.toString(), "--queue", url, "--no-mutants", "--hidden-seed", file.toString());
            assertThat(hidden.errorReader().readLine()).contains("2 submissions wait", "--hidden-seed (" + SEED + ")");

            Process stranger = kit("worker", "--queue", url, "--jobs", "1");
            Process open = kit(
                    "batch",
                    submissions.toString(),
                    "--queue",
                    url,
                    "--no-mutants",
                    "--out",
                    folder.resolve("open") + "");
            assertThat(open.waitFor()).isZero();
            assertThat(hidden.isAlive()).isTrue();
            assertThat(underHiddenSeeds(url)).hasSize(2).allSatisfy(QueueKitTest::assertTellsNothing);
            stranger.destroy();

            Process friend = kit("worker", "--queue", url, "--jobs", "1", "--hidden-seed", file.toString());
            BufferedReader said = friend.errorReader();
            assertThat(said.readLine()).startsWith("kit: waiting for submissions");
            assertThat(said.readLine()).isEqualTo("kit: it grades batches with public seeds and with the seed " + SEED);
            assertThat(hidden.waitFor()).isZero();
            assertThat(underHiddenSeeds(url)).hasSize(2).allSatisfy(QueueKitTest::assertTellsNothing);
            friend.destroy();
        }
        assertThat(results(folder.resolve("homework-grades")))
                .hasSizeGreaterThan(8)
                .allSatisfy(QueueKitTest::assertTellsNothing);
    }

    /** Neither the secret, nor the number that comes of it, nor a replay token. */
    private static void assertTellsNothing(String text) {
        assertThat(text)
                .doesNotContain(SECRET, Long.toString(SEED.value()), Long.toHexString(SEED.value()), "~")
                .doesNotContainPattern("seed -?\\d");
    }

    private static List<String> underHiddenSeeds(String url) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select job::text || convert_from(task_data, 'UTF8') from gossipkit_jobs job"
                                + " union all select report::text from gossipkit_reports report where seed <> '1'")) {
            List<String> all = new ArrayList<>();
            while (rows.next()) {
                all.add(rows.getString(1));
            }
            return all;
        }
    }

    @Test
    @Tag("ci")
    void misuseIsOneLineAndStatusTwo() throws Exception {
        assertMisuse("--queue JDBC-URL is missing", "worker");
        assertMisuse("--queue takes the JDBC URL", "worker", "--queue", "localhost");
        assertMisuse(
                "--jobs must be at least 1", "worker", "--queue", "jdbc:postgresql://localhost:1/x", "--jobs", "0");
        // Only a process of its own shows what the database's libraries print.
        Process worker = kit("worker", "--queue", "jdbc:postgresql://localhost:1/x?sslpassword=p");
        assertOneLine(
                "localhost:1/x cannot be used",
                worker.waitFor(),
                worker.errorReader().lines());
        String url = "jdbc:postgresql://localhost:1/x";
        assertMisuse(
                "give --jobs to kit worker", "batch", submissions, "--lab=versions", "--queue", url, "--jobs", "2");
        assertMisuse(
                "leave out --isolation none", "batch", "x", "--lab=versions", "--queue", url, "--isolation", "none");
        assertThat(folder.resolve("homework-grades")).doesNotExist();
    }

    private static void assertMisuse(String message, Object... arguments) {
        KitRun run = KitRun.of(arguments);
        assertOneLine(message, run.status(), run.err().lines());
    }

    private static void assertOneLine(String message, int status, Stream<String> errors) {
        assertThat(status).as(message).isEqualTo(2);
        assertThat(errors)
                .singleElement()
                .asString()
                .startsWith("kit: ")
                .contains(message)
                .doesNotContain("password");
    }

    private static List<String> command(String... arguments) {
        List<String> command = new ArrayList<>(FakeBatch.java(Kit.class, arguments));
        if (arguments[0].equals("batch")) {
            command.add("--lab=versions");
        }
        return command;
    }

    private static Process kit(String... arguments) throws IOException {
        return new ProcessBuilder(command(arguments)).start();
    }

    private static Process kitWithoutADatabase(String... arguments) throws IOException {
        String classPath = Stream.of(System.getProperty("java.class.path").split(System.getProperty("path.separator")))
                .filter(entry -> !entry.matches(".*(db-scheduler|HikariCP|postgres).*"))
                .collect(Collectors.joining(System.getProperty("path.separator")));
        List<String> command = command(arguments);
        command.set(command.indexOf("-cp") + 1, classPath);
        return new ProcessBuilder(command).start();
    }

    private static String text(Process process) throws IOException {
        return new String(process.getInputStream().readAllBytes());
    }

    /** Each file's name and text, but for times. */
    private static List<String> results(Path out) throws IOException {
        List<String> all = new ArrayList<>();
        try (Stream<Path> files = Files.walk(out)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = out.relativize(file).toString();
                // The checksum of a kept grade covers its time.
                String text = Files.readString(file).replaceAll("\"millis\":\\d+|^\\{\"sha256\":\"\\w+\"", "");
                all.add(List.of("times.csv", RecordedFolder.RECORD).contains(name) ? name : name + "\n" + text);
            }
        }
        return all;
    }
}
