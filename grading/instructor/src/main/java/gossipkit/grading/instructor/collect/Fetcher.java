package gossipkit.grading.instructor.collect;

import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Set;

/** Takes one look at a remote repository: it lists the branches and tags, and then has their commits downloaded. */
record Fetcher(UserGit git, InstantSource clock) {

    private static final int TRIES = 3;

    /** Stores what a listing names, and returns commits that it has, among them all listed ones. */
    interface Download {
        Set<String> of(Listing listing) throws GitFailure, IOException;
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    /** After a forced push, a server may refuse a commit that it has just listed. Then the look begins again. */
    Look look(RemoteUrl url, Download download) throws GitFailure, IOException {
        Instant began = now();
        Listing listing = Listing.of(url, git);
        for (int tried = 1; ; tried++) {
            try {
                return listing.asLook(began, download.of(listing));
            } catch (GitFailure failure) {
                if (failure.isTimeout() || tried == TRIES) {
                    throw failure;
                }
                began = now();
                Listing refused = listing;
                listing = Listing.of(url, git);
                if (listing.equals(refused)) {
                    throw failure;
                }
            }
        }
    }
}
