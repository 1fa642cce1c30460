package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.DownloadName;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.MoodleWorksheet;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.NamePattern;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.RosterFormat;
import gossipkit.grading.gradebook.platform.Teams.Team;
import gossipkit.grading.gradebook.platform.TypedNameMatcher;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    private final SubmissionDownload download;
    private final Optional<NamePattern> pattern;
    private final Numbering numbering;

    /** How the numbers in the names of downloads relate to the ids of the roster. */
    private enum Numbering {
        SAME,
        DIFFERENT,
        UNKNOWN
    }

    /** @param kept the pattern of names of an earlier batch */
    AuthorMatcher(Roster roster, List<Submission> all, SubmissionDownload download, Optional<NamePattern> kept) {
        this.roster = roster;
        this.download = download;
        this.pattern = roster.format().flatMap(_ -> kept.or(() -> patternOf(all)));
        this.numbering = roster.isPlain() ? numberingOf(all) : Numbering.SAME;
    }

    /** One name sets a pattern only if it needs one, since what a single learner has typed should bind nobody. */
    private Optional<NamePattern> patternOf(List<Submission> all) {
        Map<String, Submission> named = new LinkedHashMap<>();
        all.stream().filter(one -> download.latestOf(one.name()).isEmpty()).forEach(one -> named.put(one.name(), one));
        return NamePattern.of(List.copyOf(named.keySet()), roster, name -> {
            NameMatch match = new TypedNameMatcher(roster).find(name, Set.of());
            return !roster.logins().isEmpty() || match.isSure() && hasOnlyLogin(named.get(name), match);
        });
    }

    Optional<NamePattern> pattern() {
        return pattern;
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
    NameMatch of(Submission one) {
        return download.latestOf(one.name())
                .map(this::of)
                .orElseGet(() -> roster.format().isEmpty() ? withoutRoster(one.name()) : ofPlainName(one));
    }

    NameMatch of(DownloadName name) {
        return roster.format().isEmpty() ? withoutRoster(name.submission()) : ofPlatformName(name);
    }

    private NameMatch withoutRoster(String name) {
        return NameMatch.of(roster.withExactly(name).stream()
                .filter(learner -> learner.toString().equals(name))
                .toList());
    }

    private NameMatch ofPlatformName(DownloadName name) {
        return name.platform()
                .naming()
                .authorOf(name, roster)
                .or(() -> name.id().map(id -> ofDownload(name.learner(), id)))
                .orElseGet(() -> withAdvice(ofTypedName(name.learner()), renamingAdvice()));
    }

    private NameMatch ofPlainName(Submission one) {
        List<String> logins = new ArrayList<>(List.of(NamePattern.plain(one.name())));
        pattern.flatMap(known -> known.loginIn(one.name(), roster)).ifPresent(logins::add);
        Optional<NameMatch> byLogin =
                logins.stream().filter(roster.logins()::has).findFirst().map(roster.logins()::ownerOf);
        if (byLogin.isPresent()) {
            return withAdvice(byLogin.get(), renamingAdvice());
        }
        NameMatch match = ofTypedName(one.name());
        if (match.isSure()
                && hasOnlyLogin(one, match)
                && !isNamedBy(logins, match.learners().getFirst())) {
            return NameMatch.unclear(
                    match.learners(),
                    "has the login of " + match.learners().getFirst().name() + ", but may be a longer login, since "
                            + pattern.map(known -> "it does not fit the pattern " + known)
                                    .orElse("the folders' names have no common pattern")
                            + ": enter it as submission in --adjust, or " + RENAME
                            + pattern.map(_ -> ". If the pattern is wrong, add --forget pattern")
                                    .orElse(""));
        }
        return withAdvice(
                match, match.learners().isEmpty() ? ADD_LOGIN + "; or else " + renamingAdvice() : renamingAdvice());
    }

    private boolean isNamedBy(List<String> texts, Learner learner) {
        return texts.stream().anyMatch(text -> roster.withNameOrId(text).contains(learner));
    }

    /** Whether a folder's name shows its one author by nothing but a login. A number, an address or a full name is more. */
    boolean hasOnlyLogin(Submission one, NameMatch match) {
        return match.learners().size() == 1
                && one.uploads().values().stream().anyMatch(Files::isDirectory)
                && match.learners().getFirst().isNamedOnlyByLoginIn(one.name());
    }

    private NameMatch ofTypedName(String name) {
        return new TypedNameMatcher(roster)
                .find(name, pattern.map(NamePattern::words).orElse(Set.of()));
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
