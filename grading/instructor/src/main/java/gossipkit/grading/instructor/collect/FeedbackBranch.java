package gossipkit.grading.instructor.collect;

import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The branch of one remote repository on which its owner gets the report.
 *
 * @param scratch an empty repository in which the commit is made
 */
record FeedbackBranch(RemoteUrl url, LocalRepository scratch, UserGit git) {

    private static final String REF = "refs/heads/" + Look.FEEDBACK;
    private static final int TRIES = 3;

    /**
     * Adds a commit with the files of that folder, unless the branch has them already.
     *
     * @return whether it has pushed
     */
    boolean deliver(Path report, String subject) throws GitFailure, IOException {
        Listing listing = Listing.of(url, git);
        for (int tried = 1; ; tried++) {
            requireOtherDefault(listing);
            try {
                return push(listing.only(REF), report, subject);
            } catch (GitFailure failure) {
                if (failure.isTimeout() || tried == TRIES) {
                    throw failure;
                }
                // Somebody else may have pushed to the branch meanwhile.
                Listing refused = listing.only(REF);
                listing = Listing.of(url, git);
                if (listing.only(REF).equals(refused)) {
                    throw failure;
                }
            }
        }
    }

    /** The default branch is the hand-in, and a host makes a repository's only branch its default. */
    private static void requireOtherDefault(Listing listing) throws GitFailure {
        if (listing.defaultBranch().equals(Look.FEEDBACK)) {
            throw new GitFailure(Look.FEEDBACK + " is its default branch, which has the work: give the report by hand");
        }
        if (listing.objects().keySet().stream().noneMatch(ref -> ref.startsWith("refs/heads/") && !ref.equals(REF))) {
            throw new GitFailure("it has no other branch, so " + Look.FEEDBACK + " would become its default one");
        }
    }

    /** The branch keeps its other files: GitHub Classroom makes it the base of a pull request, which learners may merge. */
    private boolean push(Listing branch, Path report, String subject) throws GitFailure, IOException {
        scratch.download(url, branch, git);
        Optional<String> parent = Optional.ofNullable(branch.objects().get(REF));
        List<String> before =
                parent.isPresent() ? git.run("ls-tree", parent.get()).lines().toList() : List.of();
        List<String> entries = entriesOf(report);
        if (before.containsAll(entries)) {
            return false;
        }
        before.stream()
                .filter(entry -> !Deliveries.FILES.contains(entry.substring(entry.indexOf('\t') + 1)))
                .forEach(entries::add);
        List<String> arguments = new ArrayList<>(List.of("commit-tree", "--no-gpg-sign", git.run(entries, "mktree")));
        parent.ifPresent(commit -> arguments.addAll(List.of("-p", commit)));
        // GitHub and GitLab start no job for a commit with these words.
        String commit = git.run(List.of(subject + " [skip ci]"), arguments.toArray(String[]::new));
        git.connectingTo(url)
                .run(
                        "push",
                        "--progress",
                        "--no-follow-tags",
                        "--no-signed",
                        "--recurse-submodules=no",
                        "--",
                        url.forGit(),
                        commit + ":" + REF);
        return true;
    }

    /** Stores the files, and returns a line of a tree for each. */
    private List<String> entriesOf(Path report) throws GitFailure {
        List<String> entries = new ArrayList<>();
        for (String name : Deliveries.FILES) {
            String file = report.resolve(name).toAbsolutePath().toString();
            entries.add("100644 blob " + git.run("hash-object", "-w", "--no-filters", "--", file) + "\t" + name);
        }
        return entries;
    }
}
