package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.process.Program.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs git for handouts. It ignores the user's settings and fixes author and date, so commits are reproducible. */
record Git(Path folder, Map<String, String> variables) {

    private static final String NAME = "Gossip Kit";
    private static final String DATE = "2026-01-01T00:00:00Z";

    Git(Path folder) {
        this(folder, Map.of());
    }

    static boolean isInstalled() {
        return SearchPath.ofThisProcess().has("git");
    }

    /** Writes the files of a commit into a new folder, and returns a git that works there with an index of its own. */
    Git checkOut(String commit, Path tree) throws IOException {
        Git copy = new Git(
                Files.createDirectory(tree),
                Map.of(
                        "GIT_DIR", run("rev-parse", "--absolute-git-dir"),
                        "GIT_WORK_TREE", tree.toString(),
                        "GIT_INDEX_FILE", tree + ".index"));
        copy.run("read-tree", commit);
        copy.run("checkout-index", "--all", "--index");
        return copy;
    }

    /** Where git keeps one of its own files, such as {@code index}. */
    Path file(String name) {
        return folder.toAbsolutePath().resolve(run("rev-parse", "--git-path", name));
    }

    /** Stages all files of the folder, also those that a {@code .gitignore} names. */
    void addAll(List<String> executables) {
        run("add", "--all", "--force");
        executables.forEach(program -> run("update-index", "--chmod=+x", "--", program));
    }

    List<String> filesOf(String commit) {
        return paths("ls-tree", "-r", "--name-only", "-z", commit);
    }

    /** The paths that a command lists with {@code -z}. */
    List<String> paths(String... arguments) {
        return Stream.of(run(arguments).split("\0"))
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /** Returns the command's trimmed output, or throws a {@link GraderFault} if it fails. */
    String run(String... arguments) {
        Result result = attempt(arguments);
        if (!result.succeeded()) {
            throw new GraderFault("git " + arguments[0] + " failed: " + result.output());
        }
        return result.output();
    }

    /** Runs a command that may fail. */
    Result attempt(String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-c", "init.defaultBranch=main"));
        command.addAll(List.of(arguments));
        Program git = new Program(command).in(folder).mergingErrors();
        // The instructor's environment may have git settings, or point to another repository.
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment().putAll(environment());
        try {
            return git.run();
        } catch (IOException e) {
            throw new GraderFault("cannot run git: " + e.getMessage(), e);
        }
    }

    private Map<String, String> environment() {
        Map<String, String> environment = new TreeMap<>(variables);
        for (String who : List.of("AUTHOR", "COMMITTER")) {
            environment.put("GIT_" + who + "_NAME", NAME);
            environment.put("GIT_" + who + "_EMAIL", KitVersion.COMMIT_MAIL);
            environment.put("GIT_" + who + "_DATE", DATE);
        }
        environment.put("GIT_CONFIG_GLOBAL", "/dev/null");
        environment.put("GIT_CONFIG_NOSYSTEM", "1");
        environment.put("GIT_OPTIONAL_LOCKS", "0"); // Otherwise a killed "git status" leaves a lock.
        return environment;
    }
}
