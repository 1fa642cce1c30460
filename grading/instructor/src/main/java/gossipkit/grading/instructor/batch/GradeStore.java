package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.ChecksummedJson;
import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Fingerprint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The grades that a batch keeps for the next call, a file for each key. */
final class GradeStore {

    /** No result is nearly as large. A larger file is not read into memory. */
    private static final int BYTES_MAX = 50_000_000;

    private final OutputFolder files;
    private final Consumer<String> notices;

    /**
     * @param notices told why kept grades cannot be used
     * @throws UsageError if the folder for results cannot be written to
     */
    GradeStore(BatchOrder order, Consumer<String> notices) {
        Path folder = order.seed().hidden() ? order.privateResults().path().resolve(BatchOrder.KEPT) : order.kept();
        this.files = new OutputFolder(folder);
        this.notices = notices;
    }

    /** The grade that an earlier call has kept for that job, if it is there and intact. */
    Optional<JobResult> find(Job job) {
        return read(job.key().fileName(), job.kind().resultType(), regrading(job))
                .map(JobResult.class::cast);
    }

    /** The same from before a task or check was dropped, if the dropped checks cannot have changed the others. */
    Optional<JobResult> findWider(Job job) {
        return job.widerKeys()
                .flatMap(key -> read(key.fileName(), TimedReport.class, regrading(job)).stream())
                .filter(TimedReport::hasIndependentItems)
                .findFirst()
                .map(JobResult.class::cast);
    }

    /** A grade of that job by a suite that differs only in its hidden checks. */
    Optional<TimedReport> findReusable(Job job) {
        String visibleSuite = Fingerprint.ofSuite(job.kind().lab().id(), false);
        String wanted = GradeKey.withoutSuite(job.key().fileName());
        return names().stream()
                .filter(name -> name.startsWith(job.key().sources())
                        && GradeKey.withoutSuite(name).equals(wanted))
                .sorted()
                // Files of other releases may have another format, which is no damage.
                .flatMap(name -> read(name, TimedReport.class, problem -> {}).stream())
                .filter(kept ->
                        kept.reuse().map(TimedReport.Reuse::visibleSuite).equals(Optional.of(visibleSuite)))
                .findFirst();
    }

    /** Says so if these jobs have to be graded because the kit has changed since an earlier call. */
    void tellIfOutdated(List<Job> open) {
        Set<String> names = names();
        Set<String> ofAnySuite = names.stream().map(GradeKey::withoutSuite).collect(Collectors.toSet());
        boolean gradedBefore = open.stream()
                .map(job -> job.key().fileName())
                .anyMatch(name -> !names.contains(name) && ofAnySuite.contains(GradeKey.withoutSuite(name)));
        // Another version may also hash the same submission differently.
        List<String> grades =
                names.stream().filter(name -> name.matches("[0-9a-f]{64}-.*")).toList();
        boolean allOutdated = !open.isEmpty()
                && !grades.isEmpty()
                && grades.stream().noneMatch(open.get(0).key()::hasSuiteOf);
        if (gradedBefore && open.stream().anyMatch(job -> findReusable(job).isPresent())) {
            notices.accept("the hidden checks have changed: updating the results in " + files.path());
        } else if (gradedBefore || allOutdated) {
            notices.accept("the results in " + files.path()
                    + " come from another version of the kit or of its checks: grading the submissions again");
        }
    }

    /** Keeps it for later calls. */
    void keep(GradeKey key, JobResult graded) {
        files.write(key.fileName(), ChecksummedJson.write(key.fileName(), graded.asRecord()));
    }

    private Consumer<String> regrading(Job job) {
        return problem -> notices.accept(problem + ": grading " + job.names() + " again");
    }

    private <T> Optional<T> read(String name, Class<T> kind, Consumer<String> problems) {
        Path file = files.path().resolve(name);
        try {
            Optional<T> kept = Files.size(file) > BYTES_MAX
                    ? Optional.empty()
                    : ChecksummedJson.read(name, new String(Files.readAllBytes(file), StandardCharsets.UTF_8), kind);
            if (kept.isEmpty()) {
                problems.accept(file + " is damaged or was edited");
            }
            return kept;
        } catch (NoSuchFileException notGradedYet) {
            return Optional.empty();
        } catch (IOException e) {
            problems.accept(file + " cannot be read (" + FileErrors.reason(e) + ")");
            return Optional.empty();
        }
    }

    private Set<String> names() {
        try (Stream<Path> all = Files.list(files.path())) {
            return all.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
        } catch (IOException e) {
            throw new UsageError("cannot read " + files.path() + ": " + FileErrors.reason(e), e);
        }
    }
}
