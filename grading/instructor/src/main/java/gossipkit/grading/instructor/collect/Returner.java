package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One run of {@code return} on a results folder. It changes nothing there, and nothing in the collected folder. */
public final class Returner {

    /** The author of the commits, as far as the user's settings of git name none. */
    private static final Map<String, String> DEFAULT_AUTHOR =
            Map.of("user.name", "Gossip Kit", "user.email", "gossip-kit@localhost");

    private final Path results;
    private final Deliveries deliveries;
    private final UserGit userGit;

    /** What has become of one report. */
    public sealed interface Result {

        enum Delivered implements Result {
            PUSHED,
            UNCHANGED
        }

        /** @param message names the repository and the cause */
        record Failed(String message) implements Result {}
    }

    /** @throws UsageError if the user has no git */
    public Returner(Path results, Deliveries deliveries) {
        this(results, deliveries, UserGit.find(System.getenv(), GitLimits.DEFAULT));
    }

    Returner(Path results, Deliveries deliveries, UserGit git) {
        this.results = results;
        this.deliveries = deliveries;
        this.userGit = git;
    }

    /** Returns a result for each report. */
    public List<Result> run(Progress progress) throws InterruptedException, IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("return")) {
            UserGit git = configured(scratch.path());
            return ParallelJobs.map(deliveries.reports(), report -> deliver(report, git), progress);
        }
    }

    /** The user's settings may depend on the place of a repository, so they are read where {@code collect} reads them. */
    private UserGit configured(Path scratch) throws IOException {
        Path gitFolder = collected().sharedRepository();
        if (Files.notExists(gitFolder)) {
            gitFolder = scratch;
            new LocalRepository(scratch).create(Optional.empty());
        }
        // Quoted names pass through as text, whatever their encoding.
        List<String> settings = new ArrayList<>(List.of("core.quotePath=true"));
        for (Map.Entry<String, String> key : DEFAULT_AUTHOR.entrySet()) {
            settings.add(key.getKey() + "="
                    + userGit.in(gitFolder).setting(key.getKey()).orElse(key.getValue()));
        }
        return userGit.withBatchSsh(gitFolder).with(settings);
    }

    private CollectedFolder collected() {
        return new CollectedFolder(results.resolve(deliveries.collected()));
    }

    private Result deliver(Deliveries.Delivery report, UserGit git) {
        try (TemporaryFolder folder = TemporaryFolder.create("feedback")) {
            LocalRepository scratch = new LocalRepository(folder.path());
            scratch.create(Optional.empty());
            Path lender = collected().root().resolve(report.repository(), ".git");
            if (Files.isDirectory(lender)) {
                scratch.borrowFromAfar(lender);
            }
            boolean pushed = new FeedbackBranch(RemoteUrl.of(report.url()), scratch, git.in(folder.path()))
                    .deliver(report.folderIn(results), "Return the report on " + deliveries.lab());
            return pushed ? Result.Delivered.PUSHED : Result.Delivered.UNCHANGED;
        } catch (GitFailure | UsageError e) {
            return failed(report, e.getMessage());
        } catch (IOException e) {
            return failed(report, "cannot write a temporary file: " + FileErrors.reason(e));
        }
    }

    private static Result failed(Deliveries.Delivery report, String cause) {
        return new Result.Failed(
                "the report on " + report.repository() + " was not pushed to " + report.url() + ": " + cause);
    }
}
