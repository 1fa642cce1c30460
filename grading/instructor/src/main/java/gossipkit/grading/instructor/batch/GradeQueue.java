package gossipkit.grading.instructor.batch;

import com.github.kagkarlsson.scheduler.Clock;
import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.pool.HikariPool.PoolInitializationException;
import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Resource;
import gossipkit.grading.core.base.UsageError;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The database that jobs and grades lie in, with its tables. */
public final class GradeQueue implements AutoCloseable {

    /** The table of what is to be graded. */
    static final String JOBS = "gossipkit_jobs";

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    /** Without it, a connection to a server that has gone silent would wait for ever. The URL can override it. */
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String MISSING_RIGHTS = """
            select quote_ident(current_user)
            from unnest(array['gossipkit_jobs', 'gossipkit_reports']) as tables (name),
                 unnest(array['select', 'insert', 'update', 'delete']) as rights (action)
            where not has_table_privilege(name, action) and (name, action) <> ('gossipkit_reports', 'update')
            """;

    /** Any number will do, as long as nobody else in the database locks it. */
    private static final long SCHEMA_LOCK = 7_204_651_966_033_157L;

    private final QueueAddress address;
    private final HikariDataSource database;
    private final Duration ahead;

    private GradeQueue(QueueAddress address, HikariDataSource database, Duration ahead) {
        this.address = address;
        this.database = database;
        this.ahead = ahead;
    }

    /**
     * Connects, and makes the tables if they are not there.
     *
     * @param connections how many are used at the same time at most
     * @throws UsageError if there is no such database, or nothing may be done in it
     */
    public static GradeQueue open(QueueAddress address, int connections) {
        HikariDataSource database = null;
        try {
            database = pool(address, connections);
            return new GradeQueue(address, database, prepare(database));
        } catch (PoolInitializationException | SQLException e) {
            if (database != null) {
                database.close();
            }
            Throwable cause = e.getCause() != null ? e.getCause() : e;
            throw new UsageError("the queue " + address + " cannot be used: " + cause.getMessage());
        }
    }

    private static HikariDataSource pool(QueueAddress address, int connections) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(address.url());
        config.setMaximumPoolSize(connections);
        config.setMinimumIdle(1);
        config.setConnectionTimeout(PATIENCE.toMillis());
        config.addDataSourceProperty("socketTimeout", Long.toString(SOCKET_TIMEOUT.toSeconds()));
        config.addDataSourceProperty("tcpKeepAlive", "true");
        return new HikariDataSource(config);
    }

    /** Makes the tables; answers how far the database's clock is ahead of this machine's. */
    private static Duration prepare(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            // Two that make a table at the same moment would get in each other's way.
            statement.execute("select pg_advisory_xact_lock(" + SCHEMA_LOCK + ")");
            createTables(statement);
            requireRights(statement);
            ResultSet now = statement.executeQuery("select clock_timestamp()");
            now.next();
            Instant there = now.getObject(1, OffsetDateTime.class).toInstant();
            Duration ahead = Duration.between(Instant.now(), there);
            connection.commit();
            return ahead;
        }
    }

    private static void createTables(Statement statement) throws SQLException {
        try {
            statement.execute(Resource.text(GradeQueue.class, "schema.sql"));
        } catch (SQLException e) {
            if (INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw new SQLException("its tables are missing, and this role may not create them: run the command"
                        + " once with a role that may");
            }
            throw e;
        }
    }

    /** The scheduler would fail without a word, again and again. */
    private static void requireRights(Statement statement) throws SQLException {
        ResultSet missing = statement.executeQuery(MISSING_RIGHTS);
        if (missing.next()) {
            throw new SQLException("this role lacks rights. Let the owner of the tables run: grant select, insert,"
                    + " update, delete on gossipkit_jobs, gossipkit_reports to " + missing.getString(1));
        }
    }

    /**
     * The kind of task for the scheduler, one for each suite, hidden seed and Java release: workers take only what
     * their own checks are for, what they know the seed of, and what their JDK can compile.
     */
    static String taskName(String suite, Optional<String> fingerprint, JavaRelease java) {
        return "grade-" + suite + fingerprint.map("-"::concat).orElse("") + java.suffix();
    }

    QueueAddress address() {
        return address;
    }

    /** The connections, which stay this queue's to close. */
    DataSource database() {
        return database;
    }

    /** Runs a statement, and returns the rows of its result, if it has one. */
    List<List<String>> execute(String sql, Object... values) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int index = 0; index < values.length; index++) {
                statement.setObject(index + 1, values[index]);
            }
            return statement.execute() ? rows(statement.getResultSet()) : List.of();
        }
    }

    private static List<List<String>> rows(ResultSet result) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        while (result.next()) {
            List<String> row = new ArrayList<>();
            for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                row.add(result.getString(column));
            }
            rows.add(row);
        }
        return rows;
    }

    /** The database's: those of the machines may differ, and who is dead is told by the time. */
    Clock clock() {
        return () -> Instant.now().plus(ahead);
    }

    /** Repeats statements while the server is away. */
    QueueRetry retry(Consumer<String> notices) {
        return new QueueRetry(address, QueueRetry.OUTAGE_MAX, notices);
    }

    @Override
    public void close() {
        database.close();
    }
}
