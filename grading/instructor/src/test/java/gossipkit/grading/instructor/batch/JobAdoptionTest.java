package gossipkit.grading.instructor.batch;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.fixtures.Swim;
import gossipkit.grading.core.lab.Lab;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real database with the tables and the waiting jobs of each release. */
@Tag("ci")
@Timeout(300)
class JobAdoptionTest {

    private static final String INSERT = """
            insert into gossipkit_jobs (task_name, task_instance, task_data, execution_time, picked, version)
            values ('grade-old', ?, ?, 'epoch', false, 1)
            """;
    private static final String JOB = """
            {"key":{"sources":"abc","suite":"old","seed":%s,"isolation":"process"},\
            "files":{"GossipProtocol.java":"%s"}%s}""";

    private static final String SEED_ONE = "{\"value\":1,\"fingerprint\":null}";
    private static final String SWIM = ",\"lab\":\"swim\"";

    @TempDir
    private static Path desk;

    private static EmbeddedPostgres server;
    private static LocalGraders pool;

    private final List<String> notices = new ArrayList<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws IOException {
        server = EmbeddedPostgres.start();
        pool = new LocalGraders(own -> FakeBatch.worker(own, desk), 1, LocalGraders.LIMIT, () -> {});
    }

    @AfterAll
    static void stop() throws IOException {
        pool.close();
        server.close();
    }

    @AfterEach
    void dropTables() throws SQLException {
        execute("drop table if exists gossipkit_jobs, gossipkit_grades, gossipkit_reports");
    }

    /** A row stands for its release and the later ones up to the next row. Only the first had other tables. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            c999d64b | first-tables.sql | {"value":1,"hidden":false}     | ''
            c999d64b | first-tables.sql | {"value":1,"hidden":true}      | ''
            64d0339f | tables.sql       | {"value":1,"fingerprint":null} | ,"lab":"swim"
            1.2.0    | tables.sql       | {"value":1,"fingerprint":null} | ,"lab":"swim","mutants":null,"dropped":[]
            1.3.0    | tables.sql       | {"value":1,"fingerprint":null} | ,"lab":"swim","mutants":null,"dropped":[],"java":"JAVA_17"
            1.8.0    | tables.sql       | {"value":1,"fingerprint":null} | ,"lab":"swim","mutants":null,"dropped":[],"java":"JAVA_17","failures":{"a":"full"}
            """)
    void aBatchCollectsTheGradeOfAnAdoptedJob(String release, String tables, String seed, String components)
            throws Exception {
        execute(Resource.text(JobAdoptionTest.class, tables));
        OutputFolder.writeFile(folder.resolve("in/ada/GossipProtocol.java"), "waiting");
        try (GradeQueue queue = open()) {
            insert(queue, "waiting", seed, components);

            new JobAdoption(queue, notices::add).adoptJobs();
            gradeOneJob(queue, Optional.empty());
            // No worker runs any more, so the batch ends only if it finds that grade.
            Lab lab = Swim.LAB.with(JavaRelease.JAVA_17);
            FakeBatch.run(
                    FakeBatch.order(lab, folder.resolve("in"), folder.resolve("out")),
                    new QueuedGraders(queue, () -> {}));
        }

        assertThat(notices).singleElement().asString().contains("other versions of the kit: 1");
        assertThat(folder.resolve("out/reports/ada/report.json")).content().contains("the text was waiting");
    }

    @Test
    void anAdoptedJobKeepsItsHiddenSeedAndItsMarking() throws Exception {
        Seed hidden = Seed.hidden("the secret of this term");
        try (GradeQueue queue = open()) {
            insert(queue, "secret", WireText.of(hidden.withoutSecret()), SWIM + ",\"byPage\":true");

            new JobAdoption(queue, notices::add).adoptJobs();

            String stored = queue.execute("select convert_from(task_data, 'UTF8') from gossipkit_jobs")
                    .get(0)
                    .get(0);
            assertThat(WireText.read(stored, GradeRequest.class).byPage()).isTrue();
            gradeOneJob(queue, Optional.of(hidden));
            assertThat(queue.execute("select seed from gossipkit_reports")).containsExactly(List.of(hidden.toString()));
        }
    }

    @Test
    void aJobOfAnUnknownLabStaysAndIsNamed() throws Exception {
        try (GradeQueue queue = open()) {
            insert(queue, "known", SEED_ONE, SWIM);
            insert(queue, "foreign", SEED_ONE, ",\"lab\":\"chess\"");
            JobAdoption adoption = new JobAdoption(queue, notices::add);

            adoption.tellOfJobs();
            adoption.adoptJobs();

            assertThat(String.join("\n", notices))
                    .contains("another version of the kit or of its checks: 2", "worker --adopt")
                    .contains("the job foreign stays as it is", "other versions of the kit: 1");
            assertThat(queue.execute("select task_instance from gossipkit_jobs where task_name = 'grade-old'"))
                    .containsExactly(List.of("foreign"));
        }
    }

    private static GradeQueue open() {
        return GradeQueue.open(new QueueAddress(server.getJdbcUrl("postgres", "postgres")), 5);
    }

    /** The job's name is also the text of its submission. */
    private static void insert(GradeQueue queue, String name, String seed, String components) throws SQLException {
        queue.execute(INSERT, name, JOB.formatted(seed, name, components).getBytes(StandardCharsets.UTF_8));
    }

    private void gradeOneJob(GradeQueue queue, Optional<Seed> hidden) throws InterruptedException {
        BlockingQueue<JobResult> graded = new LinkedBlockingQueue<>();
        QueueWorker worker = new QueueWorker(queue, pool, hidden, QueueWorker.PAUSE, graded::add, notices::add);
        try (worker) {
            graded.take();
        }
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = server.getPostgresDatabase().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
