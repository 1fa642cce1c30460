package gossipkit.grading.instructor.collect;

import gossipkit.grading.core.engine.Progress;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.RepositoryNames;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.table.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lets the tests of other packages run {@code collect} at a time of their choice.
 *
 * @param from the path of each repository, with {@code {login}} or {@code {team}}
 */
public record TimedCollect(Path clones, Path rosterFile, String from, Optional<String> handout) {

    public CollectSummary runAt(Instant now) throws InterruptedException {
        CollectDesk desk = new CollectDesk(clones.getParent());
        Roster roster = Roster.of(Table.read(rosterFile, Roster.LAYOUT, desk.notices::add));
        UrlPattern pattern = new UrlPattern(from);
        Targets targets = pattern.isOfTeams()
                ? Targets.ofTeams(pattern, roster, roster.teams(), desk.notices::add)
                : Targets.ofLogins(pattern, roster, loginsOn(roster), Optional.empty());
        return new Collector(clones, UserGit.find(desk.environment, desk.limits), () -> now, desk.notices::add)
                .run(targets, handout.map(RemoteUrl::of), Progress.NONE);
    }

    private static Function<Learner, List<String>> loginsOn(Roster roster) {
        RepositoryNames names = new RepositoryNames(roster);
        int column = names.loginColumn().orElseThrow();
        return learner -> names.loginOf(learner, column).stream().toList();
    }
}
