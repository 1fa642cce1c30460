package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.OperatingSystem;
import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.io.FilenameUtils;
import org.eclipse.jgit.lib.Config;

/** A git folder that the kit owns. Git only adds objects to it, which is safe at any moment of a kill. */
record LocalRepository(Path gitFolder) {

    private static final String UNBORN_HEAD = "ref: refs/heads/main\n";
    private static final String ALTERNATES = "objects/info/alternates";

    /**
     * Makes the repository, or completes it. Unlike {@code git init}, this copies no hooks from the user's template, and
     * gives SHA-1 and refs in files with any release of git.
     *
     * @param origin empty for a bare repository
     */
    void create(Optional<RemoteUrl> origin) throws IOException {
        Files.createDirectories(gitFolder.resolve("objects/pack"));
        Files.createDirectories(gitFolder.resolve("refs/heads"));
        Config config = new Config();
        config.setInt("core", null, "repositoryformatversion", 0);
        config.setBoolean("core", null, "bare", origin.isEmpty());
        if (OperatingSystem.WINDOWS.isCurrent()) {
            config.setBoolean("core", null, "filemode", false);
            config.setBoolean("core", null, "symlinks", false);
        }
        // These also hold for the user's own commands in the folder.
        config.setInt("gc", null, "auto", 0);
        config.setString("gc", null, "pruneExpire", "never");
        config.setBoolean("maintenance", null, "auto", false);
        origin.ifPresent(url -> {
            config.setString("remote", "origin", "url", url.toString());
            config.setString("remote", "origin", "fetch", "+refs/heads/*:refs/remotes/origin/*");
        });
        new OutputFolder(gitFolder).write("config", config.toText());
        new OutputFolder(gitFolder).write("HEAD", UNBORN_HEAD);
    }

    /** Lets this repository use the objects of the lender, when it is in that place. */
    void borrow(Path lender, LocalRepository place) {
        OutputFolder.writeFile(gitFolder.resolve(ALTERNATES), place.pathTo(lender));
    }

    /** Lets a temporary repository use the objects of the lender, which may be on another drive. */
    void borrowFromAfar(Path lender) throws IOException {
        OutputFolder.writeFile(
                gitFolder.resolve(ALTERNATES),
                FilenameUtils.separatorsToUnix(
                                lender.toRealPath().resolve("objects").toString()) + "\n");
    }

    boolean borrows(Path lender) throws IOException {
        Path file = gitFolder.resolve(ALTERNATES);
        return Files.isRegularFile(file) && TextFile.contentOf(file).equals(pathTo(lender));
    }

    /** Relative, so that the user can move the whole folder. */
    private String pathTo(Path lender) {
        Path from = gitFolder.resolve("objects").toAbsolutePath().normalize();
        Path to = lender.resolve("objects").toAbsolutePath().normalize();
        return FilenameUtils.separatorsToUnix(from.relativize(to).toString()) + "\n";
    }

    PackedRefs refs() {
        return new PackedRefs(gitFolder);
    }

    /** Makes {@code git log} show that look. Once the user has checked something out, HEAD is theirs. */
    void show(Look look) throws IOException {
        refs().show(look);
        String head = look.head()
                .or(() -> look.tips().findFirst())
                .map(commit -> commit + "\n")
                .orElse(UNBORN_HEAD);
        if (Files.notExists(gitFolder.resolve("index"))
                && !TextFile.contentOf(gitFolder.resolve("HEAD")).equals(head)) {
            new OutputFolder(gitFolder).write("HEAD", head);
        }
    }

    /**
     * Fetches the listed objects by their ids, so that a push since the listing changes nothing. Runs no git if the
     * repository has seen them all.
     *
     * @return commits whose whole history is here, among them all listed ones
     */
    Set<String> download(RemoteUrl url, Listing listing, UserGit userGit) throws GitFailure, IOException {
        Set<String> commits = new HashSet<>(refs().seen());
        Listing news = listing.without(commits);
        if (news.isEmpty()) {
            return commits;
        }
        UserGit git = userGit.in(gitFolder);
        // With the user's checks of objects, one odd old commit would stop all later looks.
        git.connectingTo(url)
                .with(List.of("fetch.fsckObjects=false", "fetch.writeCommitGraph=false"))
                .run(
                        new TreeSet<>(news.objects().values()),
                        "fetch",
                        "--stdin",
                        "--progress",
                        "--no-tags",
                        "--no-prune",
                        "--no-write-fetch-head",
                        "--no-recurse-submodules",
                        "--no-auto-gc",
                        "--",
                        url.forGit());
        Set<String> targets = new TreeSet<>(news.peeled().values());
        try {
            // From a shallow repository, fetch succeeds although it lacks the older commits.
            git.run(targets, "rev-list", "--quiet", "--stdin", "--not", "--all");
        } catch (GitFailure e) {
            throw new GitFailure(
                    "the server did not send the whole history, as for a shallow clone: " + e.getMessage());
        }
        git.run(targets, "cat-file", "--batch-check=%(objectname) %(objecttype)")
                .lines()
                .filter(line -> line.endsWith(" commit"))
                .forEach(line -> commits.add(line.split(" ")[0]));
        return commits;
    }
}
