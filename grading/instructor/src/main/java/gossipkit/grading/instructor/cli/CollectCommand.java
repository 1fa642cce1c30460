package gossipkit.grading.instructor.cli;

import gossipkit.grading.cli.ExitStatus;
import gossipkit.grading.cli.ProgressLine;
import gossipkit.grading.cli.Subcommand;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.Logins;
import gossipkit.grading.gradebook.platform.RepositoryNames;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.Teams;
import gossipkit.grading.gradebook.platform.UnknownNamePolicy;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.collect.CollectSummary;
import gossipkit.grading.instructor.collect.Collector;
import gossipkit.grading.instructor.collect.RemoteUrl;
import gossipkit.grading.instructor.collect.Targets;
import gossipkit.grading.instructor.collect.UrlPattern;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kit collect}. */
@Command(
        name = "collect",
        description = {
            "Fetch each learner's or team's git repository, and record what it had at this time.",
            "Run it just after a deadline: then batch does not depend on the dates that learners give their commits."
                    + " It uses your git and its credentials, and never asks for a password. The exit code is 1 if a"
                    + " repository was not fetched."
        })
final class CollectCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "The folder for the repositories. Use the same one in each run.")
    private Path folder;

    @Option(
            names = "--roster",
            paramLabel = "FILE",
            required = true,
            description = "The learners, as CSV or .xlsx: a platform's export, or a table with Name, Login or Email.")
    private Path rosterFile;

    @Option(
            names = "--from",
            paramLabel = "URL",
            required = true,
            description = "The URL or path of each repository, with {login} or {team} in place of its owner.")
    private String from;

    @Option(
            names = "--logins",
            paramLabel = "FILE",
            description = "The logins on the git host, if the roster lacks them: a table with name, login, or the"
                    + " roster of GitHub Classroom or Classroom 50.")
    private Optional<Path> loginsFile = Optional.empty();

    @Option(
            names = "--groups",
            paramLabel = "FILE",
            description = "The teams: a table with name, group. With {login}, a member's repository counts for the"
                    + " team. With {team}, the default is the roster's column Group.")
    private Optional<Path> groupsFile = Optional.empty();

    @Option(
            names = "--handout",
            paramLabel = "URL",
            description = "The URL or path of the handout's repository. Its commits never count as a learner's work."
                    + " Later runs remember it.")
    private Optional<String> handout = Optional.empty();

    @Override
    protected ExitStatus execute() throws InterruptedException {
        UrlPattern pattern = new UrlPattern(from);
        Optional<RemoteUrl> handoutUrl = handout.map(RemoteUrl::of);
        HandoutGuard.requireOutside(folder);
        Collector collector = new Collector(folder, terminal::notice);
        Targets targets = targets(pattern);
        CollectSummary summary;
        try (ProgressLine progress = terminal.progress("fetched")) {
            summary = collector.run(targets, handoutUrl, progress);
        }
        summary.skipped().forEach(why -> terminal.notice("skipped: " + why));
        summary.failures().forEach(terminal::notice);
        terminal.println("repositories: " + summary.text());
        if (summary.hasFetchedAny()) {
            terminal.println("next: " + KitCommand.of("batch", folder));
        }
        return summary.isComplete() ? ExitStatus.OK : ExitStatus.BELOW;
    }

    private Targets targets(UrlPattern pattern) {
        Table table = Table.read(rosterFile, Roster.LAYOUT, terminal::notice);
        Roster roster = Roster.of(table);
        UnknownNamePolicy unknown = new UnknownNamePolicy(terminal::notice);
        Optional<Teams> groups = groupsFile
                .map(file -> Table.read(file, Roster.TEAMS, terminal::notice).reportIgnored(terminal::notice))
                .map(rows -> new RepositoryNames(roster).teamsIn(rows, unknown));
        if (!pattern.isOfTeams()) {
            return Targets.ofLogins(pattern, roster, logins(roster, unknown), groups);
        }
        Teams teams = groups.orElseGet(roster::teams);
        if (teams.isEmpty()) {
            throw new UsageError("--from has {team}, but " + groupsFile.orElse(rosterFile) + " names no teams: give"
                    + " --groups a table with name, group");
        }
        if (loginsFile.isPresent()) {
            terminal.notice("--logins is not used, because --from has {team}");
        }
        return Targets.ofTeams(pattern, roster, teams, terminal::notice);
    }

    private Function<Learner, List<String>> logins(Roster roster, UnknownNamePolicy unknown) {
        if (loginsFile.isPresent()) {
            roster.logins().add(Table.read(loginsFile.get(), Logins.LAYOUT, terminal::notice), unknown);
            return roster.logins()::of;
        }
        RepositoryNames names = new RepositoryNames(roster);
        int column = names.loginColumn()
                .orElseThrow(() -> new UsageError(rosterFile + " has no logins, ids or e-mail addresses: add a column"
                        + " Login, or give --logins a table with name, login"));
        terminal.println("logins: " + names.describe(column));
        return learner -> names.loginOf(learner, column).stream().toList();
    }
}
