package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Fetches one repository into its folder, and records the look or the failure. Threads may share it. */
record LookRecorder(CollectedFolder folder, SharedRepository shared, Fetcher fetcher) {

    /**
     * When git unpacks a download, it skips the objects that it can borrow. A pack would have them all again, if the
     * repository was made from a template. Releases of git disagree on which of the two settings wins.
     */
    private static final List<String> ALWAYS_UNPACK =
            List.of("fetch.unpackLimit=" + Integer.MAX_VALUE, "transfer.unpackLimit=" + Integer.MAX_VALUE);

    Outcome collect(String name, Target target) {
        try {
            return record(new RepositoryFolder(folder, name), target);
        } catch (GitFailure | UsageError e) {
            return failed(name, target, e.getMessage());
        } catch (IOException e) {
            return failed(name, target, "cannot update its folder: " + FileErrors.reason(e));
        }
    }

    private static Outcome failed(String name, Target target, String cause) {
        return new Outcome.Failed(name + " was not fetched from " + target.url() + ": " + cause);
    }

    private Outcome record(RepositoryFolder place, Target target) throws GitFailure, IOException {
        Optional<CollectedRepository> before = folder.read(place.name());
        Instant began = fetcher.now();
        Look look;
        try {
            look = fetch(place, target.url(), before.isPresent());
        } catch (GitFailure | UsageError | IOException e) {
            before.ifPresent(record -> folder.write(place.name(), record.withFailure(began)));
            throw e;
        }
        String url = target.url().toString();
        CollectedRepository record = before.orElseGet(
                () -> new CollectedRepository(url, target.owners(), target.team(), List.of(), Optional.empty()));
        CollectedRepository after = record.withLook(url, look);
        folder.write(place.name(), after);
        place.publish();
        if (before.isEmpty()) {
            return Outcome.Fetched.NEW;
        }
        boolean isSame = !record.looks().isEmpty() && record.looks().getLast().sawSameWorkAs(look);
        return isSame ? Outcome.Fetched.UNCHANGED : Outcome.Fetched.CHANGED;
    }

    private Look fetch(RepositoryFolder place, RemoteUrl url, boolean hasRecord) throws GitFailure, IOException {
        if (place.isForeign(hasRecord)) {
            throw new UsageError("collect did not make " + place.path() + ", and leaves it as it is. Move it away");
        }
        Look look = fetcher.look(url, listing -> {
            shared.seed(url, listing);
            return place.open(url).download(url, listing, fetcher.git().with(ALWAYS_UNPACK));
        });
        place.repository().show(look);
        return look;
    }
}
