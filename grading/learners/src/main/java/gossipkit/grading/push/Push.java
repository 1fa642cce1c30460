package gossipkit.grading.push;

import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a git host tells a workflow about the push that started it.
 *
 * @param before the branch's commit before the push; zeros if the branch is new, and empty if no push started the run
 * @param branch the branch or tag that was pushed
 */
public record Push(String before, String branch, String defaultBranch) {

    public boolean isManualRun() {
        return before.isEmpty();
    }

    /** Whether it creates the default branch, so that all its files are new. */
    public boolean isFirst() {
        return createsBranch() && branch.equals(defaultBranch);
    }

    private boolean createsBranch() {
        return before.matches("0+");
    }

    /**
     * Writes the files as they were before the push. A new branch began where it left the default branch.
     *
     * @return false if the clone lacks that commit, as a shallow one does
     * @throws IOException if git cannot be run
     */
    public boolean checkOutEarlierFiles(Path clone, Path target) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("index")) {
            // With an index of its own, git changes nothing in the clone.
            Git git = new Git(clone, scratch.path().resolve("index"));
            Optional<String> base = createsBranch()
                    ? git.output("merge-base", "HEAD", "refs/remotes/origin/" + defaultBranch)
                    : Optional.of(before);
            return base.isPresent()
                    && git.output("read-tree", "--end-of-options", base.get()).isPresent()
                    && git.output("checkout-index", "--all", "--prefix=" + target + "/")
                            .isPresent();
        }
    }

    private record Git(Path folder, Path index) {

        /** Empty if the command fails. */
        Optional<String> output(String... arguments) throws IOException {
            List<String> command =
                    Stream.concat(Stream.of("git"), Stream.of(arguments)).toList();
            Program program = new Program(command).in(folder);
            program.environment().put("GIT_INDEX_FILE", index.toString());
            return Optional.of(program.run()).filter(Program.Result::succeeded).map(Program.Result::output);
        }
    }
}
