package gossipkit.grading.gradebook.handin;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.LearningPlatform;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import gossipkit.grading.gradebook.platform.Teams;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Links the submissions of a batch to the learners on the roster, and explains why a learner has no single one. */
public final class SubmissionAuthors {

    private static final int NAMES_MAX = 5;

    /** A larger group is probably a tutorial group, not a team with one solution. */
    private static final int TEAM_SIZE_MAX = 8;

    private final Roster roster;
    private final SubmissionDownload download;

    private final Map<String, NameMatch> matches = new LinkedHashMap<>();
    private final Map<Learner, List<Submission>> handedIn = new HashMap<>();
    private final Map<Learner, List<Submission>> perhapsHandedIn = new HashMap<>();
    private final Set<Learner> withOnlineText = new HashSet<>();

    public SubmissionAuthors(Roster roster, List<Submission> submissions, SubmissionDownload download) {
        this.roster = roster;
        this.download = download;
        AuthorMatcher matcher = new AuthorMatcher(roster, submissions);
        for (Submission submission : submissions) {
            NameMatch match = matcher.of(submission.name(), download.latestOf(submission.name()));
            matches.put(submission.name(), match);
            for (Learner learner : match.learners()) {
                (match.isSure() ? handedIn : perhapsHandedIn)
                        .computeIfAbsent(learner, first -> new ArrayList<>())
                        .add(submission);
            }
        }
        download.leftOut().stream()
                .flatMap(entry -> LearningPlatform.textOf(entry).stream())
                .map(text -> matcher.of(text.submission(), Optional.of(text)))
                .filter(NameMatch::isSure)
                .forEach(match -> withOnlineText.addAll(match.learners()));
    }

    public Optional<NameMatch> matchOf(String submission) {
        return Optional.ofNullable(matches.get(submission));
    }

    public List<Learner> authorsOf(String submission) {
        return matchOf(submission)
                .filter(NameMatch::isSure)
                .map(NameMatch::learners)
                .orElse(List.of());
    }

    public void forEachDoubt(BiConsumer<String, String> action) {
        matches.forEach((name, match) -> match.doubt().ifPresent(doubt -> action.accept(name, doubt)));
    }

    public List<Submission> submissionsOf(Learner learner) {
        return handedIn.getOrDefault(learner, List.of());
    }

    public Optional<Submission> onlySubmissionOf(Learner learner) {
        List<Submission> own = submissionsOf(learner);
        return own.size() == 1 ? Optional.of(own.get(0)) : Optional.empty();
    }

    /** Whether nothing in the folder is, or may be, this learner's. */
    public boolean hasNoFile(Learner learner) {
        return !handedIn.containsKey(learner) && !perhapsHandedIn.containsKey(learner);
    }

    /** Why the learner has no single submission; empty if there is no sign that they have handed in anything. */
    public Optional<String> whyNone(Learner learner, SubmissionStatus status) {
        if (handedIn.containsKey(learner)) {
            return Optional.of("has several submissions, keep one: " + firstFewNames(handedIn.get(learner)));
        }
        if (perhapsHandedIn.containsKey(learner)) {
            return Optional.of("no submission is clearly theirs: see " + firstFewNames(perhapsHandedIn.get(learner)));
        }
        if (withOnlineText.contains(learner)) {
            return Optional.of("handed in only online text or a link, which the kit does not grade: ask for a file");
        }
        return switch (status.state()) {
            case REOPENED -> Optional.of("the attempt was reopened, and there is no new submission yet");
            case DRAFT -> Optional.of("has a draft on the platform, but nothing in the folder is named after them");
            case SUBMITTED ->
                Optional.of("has submitted on the platform, but nothing in the folder is named after them");
            case NONE, UNKNOWN -> Optional.empty();
        };
    }

    public boolean isFlaggedLate(Learner learner) {
        return submissionsOf(learner).stream()
                .flatMap(submission -> download.latestOf(submission.name()).stream())
                .anyMatch(name -> name.attempt().late());
    }

    /** The notice for a learner who may lack a submission only because the team's name has two spellings. */
    public Optional<Notice> spellingDoubt(Learner learner) {
        return roster.teams()
                .of(learner)
                .filter(any -> submissionsOf(learner).isEmpty())
                .flatMap(team -> roster.teams()
                        .spelledLike(team)
                        .filter(other -> !other.members().stream().allMatch(this::hasNoFile))
                        .findFirst()
                        .map(other -> new Notice(
                                Notice.Kind.GROUP_SPELLING,
                                "the groups \"" + Harmless.name(team.name()) + "\" and \"" + Harmless.name(other.name())
                                        + "\" count as two teams",
                                "if they are one, use one spelling in the roster or in --groups")));
    }

    /** Suggests naming a teammate's submission after the team. The kit cannot assume so: a group may be a tutorial. */
    public String teamHint(Learner learner) {
        Optional<Teams.Team> team = teamOf(learner);
        List<Submission> ofMembers = team.stream()
                .flatMap(found -> found.members().stream())
                .flatMap(member -> submissionsOf(member).stream())
                .toList();
        return ofMembers.size() == 1
                ? "; if " + ofMembers.get(0).name() + " is the work of the whole team, rename it to "
                        + team.orElseThrow().name()
                : "";
    }

    Optional<Teams.Team> teamOf(Learner learner) {
        return roster.teams().of(learner).filter(found -> found.members().size() <= TEAM_SIZE_MAX);
    }

    private static String firstFewNames(List<Submission> all) {
        return all.stream().limit(NAMES_MAX).map(Submission::name).collect(Collectors.joining(", "))
                + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    }
}
