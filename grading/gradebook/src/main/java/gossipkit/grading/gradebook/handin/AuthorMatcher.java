package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.CloneNames;
import gossipkit.grading.gradebook.platform.DownloadName;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.LongerLogins;
import gossipkit.grading.gradebook.platform.MoodleWorksheet;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.NamePartMatcher;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.platform.Teams.Team;
import gossipkit.grading.gradebook.platform.TypedNameMatcher;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the authors of a submission on the roster. If its name has both an id and a person's name, they must agree. */
final class AuthorMatcher {

    private static final String RENAME = "rename it to the id or e-mail address of its author";
    private static final String ADD_TEAMS = "if it is a team's, add a column Group to the roster, or use --groups";
    private static final String ADD_LOGIN = "if it is named after a login on a git host, add that with --logins";

    /** If this many ids in a download disagree with the roster, the two use different kinds of id. */
    private static final int MISMATCHES_MIN = 3;

    /** An id with at least this many digits does not match by chance. */
    private static final int DISTINCTIVE_DIGITS_MIN = 5;

    private final Roster roster;
    private final Set<String> courseWords;
    private final CloneNames clones;
    private final Set<String> longerLogins;
    private final Numbering numbering;

    /** How the numbers in the names of downloads relate to the ids of the roster. */
    private enum Numbering {
        SAME,
        DIFFERENT,
        UNKNOWN
    }

    AuthorMatcher(Roster roster, List<Submission> all) {
        this.roster = roster;
        List<String> names = all.stream().map(Submission::name).toList();
        this.courseWords = NamePartMatcher.sharedBy(names);
        this.clones = new CloneNames(roster, names);
        this.longerLogins = LongerLogins.among(authorsOfFolders(all), roster);
        this.numbering = roster.isPlain() ? numberingOf(all) : Numbering.SAME;
    }

    private Map<String, List<Learner>> authorsOfFolders(List<Submission> all) {
        return all.stream()
                .filter(one -> one.learnerId().isEmpty()
                        && one.uploads().values().stream().anyMatch(Files::isDirectory))
                .map(Submission::name)
                .distinct()
                .collect(Collectors.toMap(
                        Function.identity(), name -> ofTypedName(name).learners()));
    }

    /** A hand-made roster may have platform ids or student numbers. Downloads with a unique name show which. */
    private Numbering numberingOf(List<Submission> all) {
        int matching = 0;
        int mismatches = 0;
        for (Submission download : all) {
            List<Learner> byName = roster.withDownloadName(DownloadName.learnerOf(download));
            if (download.learnerId().isPresent() && byName.size() == 1) {
                if (roster.withId(download.learnerId().get()).contains(byName.get(0))) {
                    matching++;
                } else {
                    mismatches++;
                }
            }
        }
        if (matching > Math.max(1, mismatches)) {
            return Numbering.SAME;
        }
        return mismatches >= MISMATCHES_MIN ? Numbering.DIFFERENT : Numbering.UNKNOWN;
    }

    /** Finds the authors of a submission. If they are in doubt, the match also says what to do. */
    NameMatch of(String name, Optional<DownloadName> download) {
        if (roster.format().isEmpty()) {
            return NameMatch.of(roster.withExactly(name).stream()
                    .filter(learner -> learner.toString().equals(name))
                    .toList());
        }
        return download.map(this::ofPlatformName).orElseGet(() -> ofPlainName(name));
    }

    private NameMatch ofPlatformName(DownloadName name) {
        return name.platform()
                .naming()
                .authorOf(name, roster)
                .or(() -> name.id().map(id -> ofDownload(name.learner(), id)))
                .orElseGet(() -> withAdvice(ofTypedName(name.learner()), renamingAdvice()));
    }

    private NameMatch ofPlainName(String name) {
        Optional<NameMatch> byLogin = clones.authorOf(name);
        NameMatch match = byLogin.orElseGet(() -> ofTypedName(name));
        if (byLogin.isEmpty() && match.isSure() && longerLogins.contains(name)) {
            String owner = match.learners().getFirst().name();
            return NameMatch.unclear(
                    match.learners(), "has the login of " + owner + ", but may be a longer login: " + RENAME);
        }
        boolean mayBeLogin = byLogin.isEmpty() && match.learners().isEmpty();
        return withAdvice(match, mayBeLogin ? ADD_LOGIN + "; or else " + renamingAdvice() : renamingAdvice());
    }

    private NameMatch ofTypedName(String name) {
        return new TypedNameMatcher(roster).find(name, courseWords);
    }

    private NameMatch ofDownload(String name, String id) {
        NameMatch person = ofPerson(name, id);
        List<Team> teams = roster.teams().named(name);
        if (teams.isEmpty()) {
            boolean mayBeTeam = roster.teams().isEmpty()
                    && roster.withDownloadName(name).isEmpty()
                    && !MoodleWorksheet.isHiddenName(name);
            return withAdvice(person, mayBeTeam ? ADD_TEAMS + "; or else " + RENAME : renamingAdvice());
        }
        // A team's number may equal a learner's id by chance.
        NameMatch team = (person.isSure() ? person : NameMatch.of(List.of())).orTeam(teams);
        if (team.isSure()
                && roster.is(RosterFormat::numbersTeamsByMember)
                && NameMatch.common(team.learners(), learnersWithId(id)).isEmpty()) {
            return NameMatch.unclear(
                    NameMatch.union(team.learners(), learnersWithId(id)),
                    "has the name of a team, but its id is not that of a member: correct the teams");
        }
        return withAdvice(team, "give each team a name of its own");
    }

    /** Matches one learner. Name and id must agree if the roster has the platform's ids; otherwise the name leads. */
    private NameMatch ofPerson(String name, String id) {
        List<Learner> byName = roster.withDownloadName(name);
        List<Learner> idOwners = learnersWithId(id);
        if (numbering != Numbering.SAME) {
            if (id.length() >= DISTINCTIVE_DIGITS_MIN
                    && !NameMatch.common(byName, idOwners).isEmpty()) {
                return NameMatch.of(NameMatch.common(byName, idOwners));
            }
            boolean contradicts = numbering == Numbering.UNKNOWN
                    && !byName.isEmpty()
                    && !idOwners.isEmpty()
                    && NameMatch.common(byName, idOwners).isEmpty();
            return contradicts ? NameMatch.contradiction(byName, idOwners) : NameMatch.of(byName);
        }
        boolean anonymous = roster.is(RosterFormat::isOfOneAssignment) && MoodleWorksheet.isHiddenName(name);
        List<Learner> agreeing = idOwners.stream()
                .filter(owner -> anonymous || byName.contains(owner) || byName.isEmpty() && owner.answersTo(name))
                .toList();
        if (!agreeing.isEmpty() || idOwners.isEmpty() && byName.isEmpty()) {
            return NameMatch.of(agreeing);
        }
        return disagreement(byName, idOwners);
    }

    private NameMatch disagreement(List<Learner> byName, List<Learner> idOwners) {
        if (!byName.isEmpty()) {
            return NameMatch.contradiction(byName, idOwners);
        }
        Learner owner = idOwners.get(0);
        return NameMatch.unclear(
                idOwners,
                "has the id of " + roster.labelOf(owner)
                        + (owner.named() ? ", but another name" : ", but the roster has no name to confirm it"));
    }

    /** The learners to whom the platform may have given that number. */
    private List<Learner> learnersWithId(String id) {
        return roster.withId(id).stream()
                .filter(learner -> learner.id().isEmpty() || learner.id().equals(id))
                .toList();
    }

    private String renamingAdvice() {
        return roster.teams().isEmpty() ? RENAME : RENAME + ", or to the name of its team on the roster";
    }

    private static NameMatch withAdvice(NameMatch match, String advice) {
        return new NameMatch(match.learners(), match.doubt().map(doubt -> doubt + ": " + advice));
    }
}
