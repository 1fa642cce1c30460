package gossipkit.grading.gradebook.decision;

import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Source;
import gossipkit.grading.gradebook.ledger.Version;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** {@link Rule#ONE_SUBMISSION}: finds the submission that counts among several of one learner or team. */
final class SourceChoice {

    private SourceChoice() {}

    /** Just one, unless the instructor has to choose, or there is none. */
    static List<Source> among(List<Source> all, Policy policy) {
        if (all.size() < 2 || !all.stream().allMatch(Source::isClone)) {
            return all;
        }
        List<Source> begun = all.stream().filter(SourceChoice::mayHaveWork).toList();
        if (begun.isEmpty()) {
            Source readable = all.stream()
                    .filter(source -> source.history() instanceof History.Commits)
                    .findFirst()
                    .orElse(all.getFirst());
            return List.of(pooled(readable, all, policy));
        }
        return begun.stream()
                .filter(main -> begun.stream().allMatch(other -> other == main || hasCodeOf(main, other)))
                .findFirst()
                .map(main -> List.of(pooled(main, all, policy)))
                .orElse(begun);
    }

    private static boolean mayHaveWork(Source source) {
        return switch (source.history()) {
            case History.Commits commits -> commits.hasWork();
            case History.Unusable unusable -> !unusable.lacksWork();
            case History.Uploads _ -> true;
        };
    }

    private static boolean hasCodeOf(Source main, Source other) {
        return main.history() instanceof History.Commits own
                && other.history() instanceof History.Commits others
                && (others.alsoIn().contains(main.name())
                        || own.newest().handIn().hasCodeOf(others.newest().handIn()));
    }

    /**
     * The work may have reached another member's repository first, and is in time if it was in time there. Even a
     * repository that shows no work may hide some.
     */
    private static Source pooled(Source main, List<Source> all, Policy policy) {
        if (!(main.history() instanceof History.Commits own)) {
            return main;
        }
        List<Version> versions = new ArrayList<>(own.versions());
        Optional<Notice> blindSpot = own.blindSpot();
        for (Source other : all) {
            if (other != main && other.history() instanceof History.Commits commits) {
                commits.versions().stream()
                        .filter(Version::hasWork)
                        .map(version -> isReplacedIn(own, version, policy.dueTimeOfCommits(main.authors()))
                                ? version.as(Version.Standing.REPLACED)
                                : version)
                        .forEach(versions::add);
                blindSpot = blindSpot.or(commits::blindSpot);
            }
        }
        History pooled = new History.Commits(versions, own.newest(), own.alsoIn(), blindSpot);
        return new Source(main.submission(), main.authors(), main.ownership(), pooled, main.notices());
    }

    /** A member who has not pulled the last commit of a day does not give the team a second try. */
    private static boolean isReplacedIn(History.Commits main, Version version, DueTime due) {
        LocalDateTime time = version.handIn().time();
        return version.is(Version.Standing.CANDIDATE)
                && main.versions().stream()
                        .filter(later -> later.is(Version.Standing.CANDIDATE) && later.hasWork())
                        .map(later -> later.handIn().time())
                        .anyMatch(later -> !later.isBefore(time) && due.lateDays(later) == due.lateDays(time));
    }
}
