package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.JavaRelease;
import gossipkit.grading.core.base.Json;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.WireText;
import gossipkit.grading.core.engine.Fingerprint;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.KnownMutant;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.mutation.GradedMutants;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Takes over the jobs that other versions of the kit left in the queue. No other class reads their formats. */
public final class JobAdoption {

    /** Lists other versions' jobs that no worker has taken, or whose worker has been silent for a minute. */
    private static final String WAITING = """
            select task_name, task_instance from gossipkit_jobs where task_name not like ?
            and (not picked or last_heartbeat < now() - interval '1 minute') order by execution_time
            """;

    private static final String DATA =
            "select convert_from(task_data, 'UTF8') from gossipkit_jobs where task_name = ? and task_instance = ?";
    private static final String REPLACE = """
            with old as (delete from gossipkit_jobs where task_name = ? and task_instance = ? returning execution_time)
            insert into gossipkit_jobs (task_name, task_instance, task_data, execution_time, picked, version)
            select ?, ?, ?, execution_time, false, 1 from old on conflict do nothing
            """;

    private final GradeQueue queue;
    private final Consumer<String> notices;
    private final String suite = Fingerprint.ofSuite();

    /** @param queue the caller must close it */
    public JobAdoption(GradeQueue queue, Consumer<String> notices) {
        this.queue = queue;
        this.notices = notices;
    }

    /** Gives a notice if the queue has waiting jobs that no worker of this version takes. */
    public void tellOfJobs() {
        queue.retry(notices).run(() -> {
            int waiting = waitingJobs().size();
            if (waiting > 0) {
                notices.accept(
                        "jobs that wait for another version of the kit or of its checks: " + waiting
                                + ". If no such worker is left, " + KitCommand.of("worker", "--adopt")
                                + " grades them with this version. The jobs of a course with hidden checks or own labs need a worker with that --course");
            }
        });
    }

    /** Turns the jobs that wait for other versions into jobs for this one. */
    public void adoptJobs() {
        queue.retry(notices).run(() -> {
            int adopted = 0;
            for (List<String> job : waitingJobs()) {
                adopted += adopt(job.get(0), job.get(1)) ? 1 : 0;
            }
            notices.accept("jobs adopted from other versions of the kit: " + adopted + ". They are graded with this"
                    + " version's checks; run " + KitCommand.of("batch", "--queue")
                    + " with this version to collect the grades");
        });
    }

    private List<List<String>> waitingJobs() throws SQLException {
        return queue.execute(WAITING, GradeQueue.taskName(suite, Optional.empty(), JavaRelease.DEFAULT) + "%");
    }

    private boolean adopt(String task, String instance) throws SQLException {
        Optional<GradeRequest> request = queue.execute(DATA, task, instance).stream()
                .findFirst()
                .map(row -> row.get(0))
                .flatMap(this::parseRequest);
        if (request.isEmpty()) {
            notices.accept("the job " + instance + " stays as it is: it is damaged, or of a lab that this kit lacks");
            return false;
        }
        GradeKey key = request.get().key();
        byte[] data = WireText.of(request.get()).getBytes(StandardCharsets.UTF_8);
        queue.execute(REPLACE, task, instance, request.get().taskName(), key.fileName(), data);
        return true;
    }

    /** Reads a job of any release. Older ones lack components, and those of the first release name no lab. */
    private Optional<GradeRequest> parseRequest(String data) {
        JsonNode job;
        JavaRelease java;
        try {
            job = Json.MAPPER.readTree(data);
            java = JavaRelease.valueOf(job.path("java").asString(JavaRelease.JAVA_17.name()));
        } catch (JacksonException | IllegalArgumentException damaged) {
            return Optional.empty();
        }
        String lab = job.path("lab").asString(Labs.FLAGSHIP);
        SortedMap<String, String> files = new TreeMap<>();
        job.path("files")
                .properties()
                .forEach(file -> files.put(file.getKey(), file.getValue().asString("")));
        if (files.isEmpty() || !Labs.has(lab)) {
            return Optional.empty();
        }
        // The first release stored even a hidden seed as its number, which --seed gives again.
        Seed seed = new Seed(
                job.at("/key/seed/value").asLong(0),
                Optional.ofNullable(job.at("/key/seed/fingerprint").stringValue(null)));
        Optional<String> mutants = Optional.ofNullable(job.path("mutants").stringValue(null));
        List<String> dropped =
                job.path("dropped").valueStream().map(id -> id.asString("")).toList();
        boolean byPage = job.path("byPage").asBoolean(false);
        Lab graded = GradeRequest.labToGrade(lab, dropped, java, byPage);
        List<String> ids = mutants.isPresent() ? mutantIdsOf(job, graded) : List.of();
        String sources = new JobKind(graded, mutants, ids).hash(new SubjectSources(lab, graded, files));
        GradeKey key = new GradeKey(
                sources,
                Fingerprint.ofSuite(lab, true),
                seed,
                job.at("/key/isolation").asString(""));
        return Optional.of(new GradeRequest(key, lab, files, mutants, ids, dropped, java, byPage));
    }

    /** Up to 2.0.0, a worker chose the mutants itself. */
    private static List<String> mutantIdsOf(JsonNode job, Lab graded) {
        return job.has("mutantIds")
                ? job.path("mutantIds").valueStream().map(id -> id.asString("")).toList()
                : new GradedMutants(KitFolder.find(), graded)
                        .stream().map(KnownMutant::id).toList();
    }
}
