package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.OwnerOnlyPermissions;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One run of {@code collect} on a folder. */
public final class Collector {

    private final CollectedFolder folder;
    private final UserGit git;
    private final InstantSource clock;
    private final Consumer<String> notices;

    /** @throws UsageError if the user has no git */
    public Collector(Path root, Consumer<String> notices) {
        this(root, UserGit.find(System.getenv(), GitLimits.DEFAULT), InstantSource.system(), notices);
    }

    Collector(Path root, UserGit git, InstantSource clock, Consumer<String> notices) {
        this.folder = new CollectedFolder(root);
        this.git = git;
        this.clock = clock;
        this.notices = notices;
    }

    /**
     * Waits for any other run on the folder, since each look is worth having.
     *
     * @param handout empty for that of an earlier run, if there was one
     * @throws UsageError if the folder cannot be written to, or has other repositories under the same names
     */
    public CollectSummary run(Targets targets, Optional<RemoteUrl> handout, Progress progress)
            throws InterruptedException {
        try (FileChannel lock = openLock()) {
            // The operating system releases the lock when this process ends, even after a kill.
            if (lock.tryLock() == null) {
                notices.accept("waiting for another collect, which is writing to " + folder.root());
                lock.lock();
            }
            return collect(targets, handout, progress);
        } catch (IOException e) {
            throw new UsageError("cannot write to " + folder.root() + ": " + FileErrors.reason(e), e);
        }
    }

    private FileChannel openLock() throws IOException {
        Path root = folder.root();
        if (Files.exists(root) && !Files.isDirectory(root)) {
            throw new UsageError(root + " is a file: name a folder for the repositories");
        }
        // Not OutputFolder, whose errors advise an option that this command lacks.
        if (!Files.isDirectory(root)) {
            Files.createDirectories(root.toAbsolutePath().getParent());
            Files.createDirectories(root, OwnerOnlyPermissions.folder());
        }
        Path records = Files.createDirectories(root.resolve(CollectedFolder.RECORDS));
        return FileChannel.open(records.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private CollectSummary collect(Targets targets, Optional<RemoteUrl> handout, Progress progress)
            throws IOException, InterruptedException {
        Map<String, Target> byFolder = targets.byFolder(folder.names());
        byFolder.forEach(this::requireSameRepository);
        Ownership ownership = new Ownership(targets);
        for (String name : folder.names()) {
            // A run may have been killed just after it wrote the first record.
            new RepositoryFolder(folder, name).publish();
            updateOwners(name, ownership, Optional.ofNullable(byFolder.get(name)));
        }
        new LocalRepository(folder.sharedRepository()).create(Optional.empty());
        Fetcher fetcher =
                new Fetcher(git.withBatchSsh(folder.sharedRepository()).in(folder.sharedRepository()), clock);
        SharedRepository shared = new SharedRepository(folder, fetcher);
        List<Outcome> outcomes = new ArrayList<>();
        Optional<RemoteUrl> handoutUrl = handout.or(shared::rememberedHandout);
        if (handoutUrl.isPresent()) {
            try {
                shared.fetchHandout(handoutUrl.get());
            } catch (GitFailure e) {
                outcomes.add(new Outcome.Failed(
                        "the handout was not fetched from " + handoutUrl.get() + ": " + e.getMessage()));
            }
        }
        LookRecorder recorder = new LookRecorder(folder, shared, fetcher);
        outcomes.addAll(ParallelJobs.map(
                List.copyOf(byFolder.keySet()), name -> recorder.collect(name, byFolder.get(name)), progress));
        return CollectSummary.of(outcomes, targets.skipped());
    }

    private void requireSameRepository(String name, Target target) {
        Optional<RemoteUrl> recorded = readable(name).map(record -> RemoteUrl.of(record.url()));
        if (recorded.isPresent() && !recorded.get().path().equals(target.url().path())) {
            throw new UsageError("nothing fetched: " + folder.root().resolve(name) + " is from " + recorded.get()
                    + ", and its looks" + " would give wrong times to the commits of " + target.url()
                    + ". Collect into another folder");
        }
    }

    private void updateOwners(String name, Ownership ownership, Optional<Target> target) {
        readable(name).ifPresent(before -> {
            CollectedRepository after = ownership.update(before, target);
            if (!after.equals(before)) {
                folder.write(name, after);
            }
            for (Owner owner : ownership.removed(before, after)) {
                String label = owner.name().isEmpty() ? owner.ids().getFirst() : owner.name();
                notices.accept(
                        name + " no longer counts for " + Harmless.name(label) + ", who now has another repository");
            }
        });
    }

    /** One damaged record must not cost the others their look. Whoever needs it names it: a fetch, or a batch. */
    private Optional<CollectedRepository> readable(String name) {
        try {
            return folder.read(name);
        } catch (UsageError _) {
            return Optional.empty();
        }
    }
}
