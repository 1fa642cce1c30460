package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that all repositories borrow: those of the handout, or else those of the first repository. */
final class SharedRepository {

    /** All downloads wait for the seed, so a broken server must not be tried for each repository in turn. */
    private static final int SEED_TRIES = 3;

    private final CollectedFolder folder;
    private final LocalRepository repository;
    private final Fetcher fetcher;
    private int seedTriesLeft;

    SharedRepository(CollectedFolder folder, Fetcher fetcher) throws IOException {
        this.folder = folder;
        this.repository = new LocalRepository(folder.sharedRepository());
        this.fetcher = fetcher;
        this.seedTriesLeft = repository.refs().seen().isEmpty() ? SEED_TRIES : 0;
    }

    /** The handout that an earlier run was given. */
    Optional<RemoteUrl> rememberedHandout() {
        return Files.exists(urlFile())
                ? Optional.of(RemoteUrl.of(TextFile.read(urlFile()).strip()))
                : Optional.empty();
    }

    /** Adds the handout's tips to its record. A URL that fails does not replace the remembered one. */
    synchronized void fetchHandout(RemoteUrl url) throws GitFailure, IOException {
        if (Files.notExists(urlFile())) {
            OutputFolder.writeFile(urlFile(), url + "\n");
        }
        Look look = fetcher.look(url, listing -> download(url, listing));
        OutputFolder.writeFile(urlFile(), url + "\n");
        OutputFolder.writeFile(
                folder.handoutRecord(),
                Stream.concat(folder.handoutTips().stream(), look.tips())
                        .distinct()
                        .map(tip -> tip + "\n")
                        .collect(Collectors.joining()));
    }

    /** Downloads that repository, if nothing is here yet. Other callers wait, so that they can borrow from it. */
    synchronized void seed(RemoteUrl url, Listing listing) throws GitFailure, IOException {
        if (seedTriesLeft > 0 && !listing.isEmpty()) {
            seedTriesLeft--;
            download(url, listing);
        }
    }

    private Set<String> download(RemoteUrl url, Listing listing) throws GitFailure, IOException {
        Set<String> commits = repository.download(url, listing, fetcher.git());
        repository.refs().keep(commits);
        if (!commits.isEmpty()) {
            seedTriesLeft = 0;
        }
        return commits;
    }

    private Path urlFile() {
        return folder.handoutRecord().resolveSibling("handout-url.txt");
    }
}
