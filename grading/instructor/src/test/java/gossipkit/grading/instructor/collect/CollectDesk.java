package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An instructor's machine with its own git settings, a clock that the test sets, and a folder as the server. */
final class CollectDesk {

    static final Instant START = Instant.parse("2027-03-01T12:00:00Z");

    final Map<String, String> environment = new HashMap<>(System.getenv());
    final List<String> notices = new ArrayList<>();
    Instant now = START;
    GitLimits limits = GitLimits.DEFAULT;
    Optional<String> handout = Optional.empty();
    String from;

    private final Path home;

    CollectDesk(Path home) {
        this.home = home;
        this.from = home.resolve("server", "swim-{login}.git").toString();
        environment
                .keySet()
                .removeIf(name ->
                        name.startsWith("GIT_") || name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        environment.put("GIT_CONFIG_GLOBAL", home.resolve("gitconfig").toString());
        environment.put("GIT_CONFIG_NOSYSTEM", "1");
    }

    Origin origin(String login) throws IOException {
        return new Origin(home.resolve("server", "swim-" + login + ".git"));
    }

    void configure(String settings) throws IOException {
        Files.writeString(home.resolve("gitconfig"), settings);
    }

    /** Writes a shell script, and returns its path. */
    Path script(String name, String lines) throws IOException {
        Path file = home.resolve(name);
        OutputFolder.writeFile(file, "#!/bin/sh\n" + lines + "\n");
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Collects the repositories of learners who have only those logins. */
    CollectSummary collect(String... logins) throws IOException, InterruptedException {
        Path file = Files.writeString(home.resolve("roster.csv"), "Login\n" + String.join("\n", logins) + "\n");
        Roster roster = Roster.of(Table.read(file, Roster.LAYOUT, notices::add));
        Targets targets = Targets.ofLogins(new UrlPattern(from), roster, Learner::ids, Optional.empty());
        return new Collector(clones(), UserGit.find(environment, limits), () -> now, notices::add)
                .run(targets, handout.map(RemoteUrl::of), Progress.NONE);
    }

    Path clones() {
        return home.resolve("clones");
    }

    CollectedFolder folder() {
        return new CollectedFolder(clones());
    }

    CollectedRepository record(String name) {
        return folder().read(name).orElseThrow();
    }

    Look lastLook(String name) {
        return record(name).looks().getLast();
    }

    String git(String name, String... arguments) throws IOException {
        return Origin.git(clones().resolve(name), arguments);
    }
}
