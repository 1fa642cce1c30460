package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.fixtures.Background;
import gossipkit.grading.core.fixtures.Swim;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The queue on a real PostgreSQL that has roles, restarts, goes silent, and holds the tables of older kits. */
@Tag("ci")
class QueueFaultsTest {

    private static final int SECONDS_MAX = 120;
    private static final String WAITING = "submissions wait at";

    @TempDir
    private static Path data;

    private static EmbeddedPostgres server;
    private static LocalGraders sharedPool;

    private final BlockingQueue<String> notices = new LinkedBlockingQueue<>();

    @TempDir
    private Path folder;

    private String owner;

    @BeforeAll
    static void startServer() throws IOException, SQLException {
        server = server(0);
        sql(server.getJdbcUrl("postgres", "postgres"), "create role \"Marker\" login");
        sharedPool = pool();
    }

    private static EmbeddedPostgres server(int port) throws IOException {
        return EmbeddedPostgres.builder()
                .setDataDirectory(data.resolve("data"))
                .setCleanDataDirectory(false)
                .setPGStartupWait(Duration.ofSeconds(SECONDS_MAX))
                .setPort(port)
                .start();
    }

    @AfterAll
    static void stopServer() throws IOException {
        sharedPool.close();
        server.close();
    }

    @BeforeEach
    void makeAnEmptyDatabaseAndASubmission() throws Exception {
        sql(
                server.getJdbcUrl("postgres", "postgres"),
                "drop database if exists queue with (force)",
                "create database queue");
        owner = server.getJdbcUrl("postgres", "queue");
        Files.writeString(Files.createDirectories(folder.resolve("in/ada")).resolve(Swim.FILE), "hers");
    }

    @Test
    void aRoleWithGrantsNeedNotOwnTheTables() throws Exception {
        open(owner).close();
        sql(owner, "grant select, insert, update, delete on gossipkit_jobs, gossipkit_reports to \"Marker\"");

        assertThat(finish(marker(), batch(marker(), "out")).faults()).isZero();
    }

    @Test
    void aRoleWithoutRightsIsToldWhatItNeeds() throws Exception {
        assertThatThrownBy(() -> open(marker()))
                .isInstanceOf(UsageError.class)
                .hasMessageContaining("its tables are missing, and this role may not create them");

        open(owner).close();
        sql(owner, "grant select on gossipkit_jobs, gossipkit_reports to \"Marker\"");

        assertThatThrownBy(() -> open(marker()))
                .isInstanceOf(UsageError.class)
                .hasMessageEndingWith("update, delete on gossipkit_jobs, gossipkit_reports to \"Marker\"");
    }

    /** The first release had the same table of jobs, and its grades in another table. */
    @Test
    void theTablesOfTheFirstReleaseStayAndGetTheMissingOne() throws Exception {
        open(owner).close();
        sql(
                owner,
                "drop table gossipkit_reports",
                "create table gossipkit_grades as select 'old' as report",
                "grant all on all tables in schema public to \"Marker\"",
                "grant create on schema public to \"Marker\"");

        assertThat(finish(marker(), batch(marker(), "out")).faults()).isZero();
        assertThat(count("gossipkit_grades")).isOne();
    }

    @Test
    void aWaitingBatchAndAWorkerOutliveARestartOfTheServer() throws Exception {
        CompletableFuture<BatchResult> batch = batch(owner, "out");
        assertThat(nextNotice()).contains(WAITING);
        int port = server.getPort();

        try (GradeQueue queue = open(owner);
                LocalGraders pool = pool();
                Connection locking = lockReports()) {
            // The lock holds back the batch's question and then the worker, so the restart hits both. The batch comes
            // first, because the worker alone may wait with two connections.
            awaitWaitingForLocks(1);
            QueueWorker worker = worker(queue, pool);
            awaitWaitingForLocks(2);
            // A shutdown may end the lock's holder first, and then still answer those who wait.
            sql(owner, "select pg_terminate_backend(pid) from pg_locks where not granted");
            server.close();
            server = server(port);

            assertThat(batch.get(SECONDS_MAX, TimeUnit.SECONDS).faults()).isZero();
            assertThat(locking.isValid(SECONDS_MAX)).isFalse();
            worker.close();
        }
        assertThat(notices).anyMatch(notice -> notice.contains("does not answer"));
        assertThat(notices).anyMatch(notice -> notice.endsWith("answers again"));
    }

    private void awaitWaitingForLocks(int connections) throws SQLException {
        while (count("pg_locks where not granted") < connections) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aSilentServerIsNoticedByATimeoutThatTheUrlCanChange() throws Exception {
        try (GradeQueue queue = open(owner);
                Connection connection = queue.database().getConnection()) {
            assertThat(connection.getNetworkTimeout()).isEqualTo(30_000);
        }
        String impatient = owner + "&socketTimeout=3";
        CompletableFuture<BatchResult> batch = batch(impatient, "out");
        assertThat(nextNotice()).contains(WAITING);

        try (Connection locking = lockReports()) {
            assertThat(nextNotice()).contains("does not answer");
            locking.rollback();
        }

        assertThat(finish(owner, batch).faults()).isZero();
    }

    @Test
    void aServerThatStaysAwayOrRefusesIsAFault() {
        QueueRetry retry = new QueueRetry(new QueueAddress(owner), Duration.ZERO, notices::add);

        assertThatThrownBy(() -> retry.run(() -> sql(owner, "select pg_terminate_backend(pg_backend_pid())")))
                .isInstanceOf(GraderFault.class)
                .hasMessageContaining("run the same command to resume");
        assertThatThrownBy(() -> retry.run(() -> count("no_such_table")))
                .isInstanceOf(GraderFault.class)
                .hasMessageContaining("no_such_table");
        assertThat(notices).hasSize(1);
    }

    @Test
    void anEditedReportIsNamedAndGradedAgain() throws Exception {
        finish(owner, batch(owner, "out"));
        sql(owner, "update gossipkit_reports set report = replace(report, 'NOT_COMPILED', 'GRADED')");

        assertThat(finish(owner, batch(owner, "again")).faults()).isZero();

        assertThat(notices).anyMatch(notice -> notice.endsWith("is damaged or was edited: grading ada again"));
        assertThat(folder.resolve("again/grades.csv")).content().contains("NOT_COMPILED");
    }

    private String marker() {
        return server.getJdbcUrl("Marker", "queue");
    }

    private static GradeQueue open(String url) {
        return GradeQueue.open(new QueueAddress(url), 4);
    }

    private CompletableFuture<BatchResult> batch(String url, String out) {
        return Background.supply(() -> {
            try (GradeQueue queue = GradeQueue.open(new QueueAddress(url), 1)) {
                return FakeBatch.run(
                        FakeBatch.order(folder.resolve("in"), folder.resolve(out)),
                        new QueuedGraders(queue, () -> {}),
                        notices::add);
            }
        });
    }

    /** Lets a worker work until the batch is done. */
    private BatchResult finish(String url, CompletableFuture<BatchResult> batch) throws Exception {
        try (GradeQueue queue = open(url)) {
            QueueWorker worker = worker(queue, sharedPool);
            try {
                return batch.get(SECONDS_MAX, TimeUnit.SECONDS);
            } finally {
                worker.close();
            }
        }
    }

    private static LocalGraders pool() {
        return new LocalGraders(temporary -> FakeBatch.worker(temporary, data), 1, LocalGraders.LIMIT, () -> {});
    }

    private QueueWorker worker(GradeQueue queue, LocalGraders pool) {
        return new QueueWorker(queue, pool, Optional.empty(), QueueWorker.PAUSE, report -> {}, notices::add);
    }

    private String nextNotice() throws InterruptedException {
        return notices.poll(SECONDS_MAX, TimeUnit.SECONDS);
    }

    private Connection lockReports() throws SQLException {
        Connection connection = DriverManager.getConnection(owner);
        connection.setAutoCommit(false);
        connection.createStatement().execute("lock table gossipkit_reports");
        return connection;
    }

    private int count(String table) throws SQLException {
        try (Connection connection = DriverManager.getConnection(owner);
                ResultSet rows = connection.createStatement().executeQuery("select count(*) from " + table)) {
            rows.next();
            return rows.getInt(1);
        }
    }

    private static void sql(String url, String... commands) throws SQLException {
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }
}
