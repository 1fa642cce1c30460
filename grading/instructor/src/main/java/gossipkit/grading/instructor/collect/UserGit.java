package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.FileErrors;
import gossipkit.grading.core.base.SearchPath;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.process.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the user's git unattended: it asks nothing, runs no hooks, and is killed at a limit. Threads may share it. */
final class UserGit {

    /** The first release in which fetch has {@code --stdin} and {@code --no-write-fetch-head}. */
    private static final Runtime.Version VERSION_MIN = Runtime.Version.parse("2.29");

    private static final Pattern VERSION = Pattern.compile("git version ([1-9]\\d*(?:\\.[1-9]\\d*)?)");
    private static final int ERROR_BYTES_MAX = 20_000;

    private static final List<String> SETTINGS = List.of(
            "core.askPass=",
            "credential.interactive=false",
            "core.hooksPath=/dev/null",
            "core.fsmonitor=",
            "gc.auto=0",
            "maintenance.auto=false");

    private final Map<String, String> environment;
    private final GitLimits limits;
    private final List<String> command;

    private UserGit(Map<String, String> environment, GitLimits limits, List<String> command) {
        this.environment = environment;
        this.limits = limits;
        this.command = command;
    }

    /** @throws UsageError if the user has no git, or one that is too old */
    static UserGit find(Map<String, String> userEnvironment, GitLimits limits) {
        // Windows spells it "Path".
        String folders = userEnvironment.entrySet().stream()
                .filter(variable -> variable.getKey().equalsIgnoreCase("PATH"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
        String advice = "install git, " + VERSION_MIN + " or newer, from https://git-scm.com, and add it to PATH";
        Path program = new SearchPath(folders).find("git").orElseThrow(() -> new UsageError("no git found: " + advice));
        UserGit git =
                new UserGit(GitEnvironment.of(userEnvironment), limits, List.of(program.toString())).with(SETTINGS);
        try {
            Matcher version = VERSION.matcher(git.run("version"));
            if (version.find() && Runtime.Version.parse(version.group(1)).compareTo(VERSION_MIN) < 0) {
                throw new UsageError(version.group() + " is too old: " + advice);
            }
        } catch (GitFailure e) {
            throw new UsageError(program + " does not work: " + e.getMessage(), e);
        }
        return git;
    }

    /**
     * A git whose ssh asks nothing either.
     *
     * @param gitFolder a repository in the place where git will work, since the user's settings may depend on that
     */
    UserGit withBatchSsh(Path gitFolder) {
        String configured = in(gitFolder).setting("core.sshCommand").orElse("");
        return new UserGit(GitEnvironment.withBatchSsh(environment, configured), limits, command);
    }

    Optional<String> setting(String key) {
        try {
            return Optional.of(run("config", "--default=", "--get", key).strip())
                    .filter(value -> !value.isEmpty());
        } catch (GitFailure e) {
            throw new UsageError("cannot read your settings of git: " + e.getMessage(), e);
        }
    }

    UserGit in(Path gitFolder) {
        return withOptions(Stream.of("--git-dir=" + gitFolder.toAbsolutePath()));
    }

    /** A git for that server. It would hand a password from the URL to the user's credential helper, which stores it. */
    UserGit connectingTo(RemoteUrl url) {
        return url.hasPassword() ? with(List.of("credential.helper=")) : this;
    }

    /** @param settings each as {@code key=value}; they override the user's */
    UserGit with(List<String> settings) {
        return withOptions(settings.stream().flatMap(setting -> Stream.of("-c", setting)));
    }

    private UserGit withOptions(Stream<String> options) {
        return new UserGit(
                environment, limits, Stream.concat(command.stream(), options).toList());
    }

    String run(String... arguments) throws GitFailure {
        return run(List.of(), arguments);
    }

    /** Gives git those lines as its input, and returns its output. */
    String run(Collection<String> input, String... arguments) throws GitFailure {
        // Files, because a pipe stays open for as long as an ssh that shares its connection.
        try (TemporaryFolder folder = TemporaryFolder.create("git")) {
            Path in = Files.writeString(
                    folder.path().resolve("in"),
                    input.stream().map(line -> line + "\n").collect(Collectors.joining()));
            Path out = folder.path().resolve("out");
            Path errors = folder.path().resolve("errors");
            Path received = folder.path().resolve("received");
            Program git = new Program(Stream.concat(command.stream(), Stream.of(arguments))
                            .toList())
                    .withFiles(in, out, errors);
            git.environment().clear();
            git.environment().putAll(environment);
            // Without a terminal, git shows no progress while it unpacks. This copy of the download does.
            git.environment()
                    .put("GIT_TRACE_PACKFILE", received.toAbsolutePath().toString());
            GitWatch watch = new GitWatch(limits, out, List.of(errors, received));
            OptionalInt exitCode = git.runWhile(watch::mayGoOn);
            if (exitCode.isEmpty() || watch.hasPrintedTooMuch()) {
                throw watch.failure();
            }
            if (exitCode.getAsInt() != 0) {
                throw GitFailure.of(exitCode.getAsInt(), endOf(errors));
            }
            return decoded(out);
        } catch (IOException e) {
            throw new GitFailure("cannot run git: " + FileErrors.reason(e));
        }
    }

    private static String endOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - ERROR_BYTES_MAX));
            return new String(in.readNBytes(ERROR_BYTES_MAX), StandardCharsets.UTF_8);
        }
    }

    /** Line by line, so that one branch whose name is not UTF-8 garbles no other. */
    private static String decoded(Path file) throws IOException {
        return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                .map(line -> TextFile.decode(line.getBytes(StandardCharsets.ISO_8859_1)))
                .collect(Collectors.joining("\n"));
    }
}
