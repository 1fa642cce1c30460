package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Checksummed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The table of what became of the jobs: what is set down first for a key stays, whoever else has graded it too. */
final class GradeTable {

    private static final String INSERT = """
            insert into gossipkit_reports (submission_hash, suite_hash, seed, isolation, report, fault, graded_by)
            values (?, ?, ?, ?, ?, ?, ?) on conflict do nothing
            """;
    private static final String FORGET = """
            delete from gossipkit_reports
            where submission_hash = any (?) and suite_hash = ? and seed = ? and isolation = ?
            """;
    private static final String FIND = """
            select submission_hash, report, fault from gossipkit_reports
            where submission_hash = any (?) and suite_hash = ? and seed = ? and isolation = ?
            order by graded_at, submission_hash
            """;

    private final DataSource database;

    GradeTable(DataSource database) {
        this.database = database;
    }

    /** Sets down a report. */
    void graded(GradeKey key, JobResult graded, String by) throws SQLException {
        insert(key, Checksummed.write(key.fileName(), graded.asRecord()), null, by);
    }

    /** Sets down that nobody could grade it. */
    void failed(GradeKey key, String fault, String by) throws SQLException {
        insert(key, null, fault, by);
    }

    /**
     * Deletes the faults and the damaged reports of those jobs, so that they are graded again.
     *
     * @param jobs of one kind, suite, seed and isolation
     */
    void forgetUnusable(Map<GradeKey, Job> jobs, Graders.Answers answers) throws SQLException {
        List<GradeKey> unusable = new ArrayList<>();
        forEachRow(jobs, row -> {
            if (row.graded().isEmpty()) {
                unusable.add(row.key());
                if (row.fault().isEmpty()) {
                    answers.notice("a report in the table gossipkit_reports is damaged or was edited: grading "
                            + jobs.get(row.key()).names() + " again");
                }
            }
        });
        if (unusable.isEmpty()) {
            return;
        }
        try (Connection connection = database.getConnection();
                PreparedStatement forget = about(connection, FORGET, unusable)) {
            forget.executeUpdate();
        }
    }

    /**
     * Passes on what has become of those jobs.
     *
     * @param jobs of one kind, suite, seed and isolation; loses those that are done
     */
    void collect(Map<GradeKey, Job> jobs, Graders.Answers answers) throws SQLException {
        forEachRow(jobs, row -> {
            Job job = jobs.remove(row.key());
            if (row.graded().isPresent()) {
                answers.graded(job, row.graded().get());
            } else {
                String reason = row.fault().orElse("its report in the queue is damaged");
                answers.ungradable(
                        job, new Ungradable(Verdict.GRADER_ERROR, row.key().sources(), reason));
            }
        });
    }

    /** A row has neither a grade nor a fault if its report is damaged. */
    private record Row(GradeKey key, Optional<JobResult> graded, Optional<String> fault) {}

    private void forEachRow(Map<GradeKey, Job> jobs, Consumer<Row> action) throws SQLException {
        Collection<GradeKey> keys = jobs.keySet();
        if (keys.isEmpty()) {
            return;
        }
        GradeKey any = keys.iterator().next();
        Class<? extends JobResult> type = jobs.get(any).kind().resultType();
        try (Connection connection = database.getConnection();
                PreparedStatement find = about(connection, FIND, keys);
                ResultSet rows = find.executeQuery()) {
            while (rows.next()) {
                GradeKey key = new GradeKey(rows.getString(1), any.suite(), any.seed(), any.isolation());
                Optional<JobResult> graded = Optional.ofNullable(rows.getString(2))
                        .flatMap(line -> Checksummed.read(key.fileName(), line, type));
                action.accept(new Row(key, graded, Optional.ofNullable(rows.getString(3))));
            }
        }
    }

    private void insert(GradeKey key, String report, String fault, String by) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement(INSERT)) {
            set(insert, key.sources(), key.suite(), key.seed().toString(), key.isolation(), report, fault, by);
            insert.executeUpdate();
        }
    }

    private static PreparedStatement about(Connection connection, String sql, Collection<GradeKey> keys)
            throws SQLException {
        GradeKey any = keys.iterator().next();
        Object[] sources = keys.stream().map(GradeKey::sources).toArray();
        PreparedStatement statement = connection.prepareStatement(sql);
        set(
                statement,
                connection.createArrayOf("text", sources),
                any.suite(),
                any.seed().toString(),
                any.isolation());
        return statement;
    }

    private static void set(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
    }
}
