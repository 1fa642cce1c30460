package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.ChecksummedJson;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.submission.Ungradable;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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

    private final GradeQueue queue;

    GradeTable(GradeQueue queue) {
        this.queue = queue;
    }

    /** Sets down a report. */
    void graded(GradeKey key, JobResult graded, String by) throws SQLException {
        insert(key, ChecksummedJson.write(key.fileName(), graded.asRecord()), null, by);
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
    void forgetUnusable(Map<GradeKey, Job> jobs, BatchPipeline answers) throws SQLException {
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
        if (!unusable.isEmpty()) {
            execute(FORGET, unusable);
        }
    }

    /**
     * Passes on what has become of those jobs.
     *
     * @param jobs of one kind, suite, seed and isolation; loses those that are done
     */
    void collect(Map<GradeKey, Job> jobs, BatchPipeline answers) throws SQLException {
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
        for (List<String> row : execute(FIND, keys)) {
            GradeKey key = new GradeKey(row.get(0), any.suite(), any.seed(), any.isolation());
            Optional<JobResult> graded =
                    Optional.ofNullable(row.get(1)).flatMap(line -> ChecksummedJson.read(key.fileName(), line, type));
            action.accept(new Row(key, graded, Optional.ofNullable(row.get(2))));
        }
    }

    private void insert(GradeKey key, String report, String fault, String by) throws SQLException {
        queue.execute(INSERT, key.sources(), key.suite(), key.seed().toString(), key.isolation(), report, fault, by);
    }

    private List<List<String>> execute(String sql, Collection<GradeKey> keys) throws SQLException {
        GradeKey any = keys.iterator().next();
        String[] sources = keys.stream().map(GradeKey::sources).toArray(String[]::new);
        return queue.execute(sql, sources, any.suite(), any.seed().toString(), any.isolation());
    }
}
