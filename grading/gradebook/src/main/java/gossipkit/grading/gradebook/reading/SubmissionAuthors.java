package gossipkit.grading.gradebook.reading;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.LearnerFacts;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.platform.LearningPlatform;
import gossipkit.grading.gradebook.platform.NameMatch;
import gossipkit.grading.gradebook.platform.NamePattern;
import gossipkit.grading.gradebook.platform.Roster;
import gossipkit.grading.gradebook.platform.SubmissionStatus;
import gossipkit.grading.gradebook.platform.Teams;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Links the submissions of a batch to the learners on the roster, and explains why a learner has none. */
public final class SubmissionAuthors {

    private static final int NAMES_MAX = 5;

    /** A larger group is probably a tutorial group, not a team with one solution. */
    private static final int TEAM_SIZE_MAX = 8;

    private final Roster roster;
    private final SubmissionDownload download;
    private final Origins origins;
    private final AuthorMatcher matcher;
    private final Map<String, Submission> submissions = new LinkedHashMap<>();
    private final Map<String, NameMatch> matches = new LinkedHashMap<>();
    private final Map<String, List<Learner>> authors = new HashMap<>();
    private final Map<Learner, List<Submission>> handedIn = new HashMap<>();
    private final Map<Learner, List<Submission>> perhapsHandedIn = new HashMap<>();
    private final Set<String> chosen = new HashSet<>();
    private final Set<Learner> withOnlineText = new HashSet<>();

    public SubmissionAuthors(Roster roster, List<Submission> all, SubmissionDownload download, Origins origins) {
        this.roster = roster;
        this.download = download;
        this.origins = origins;
        List<Submission> named = all.stream()
                .filter(one -> !origins.collected().containsKey(one.name()))
                .toList();
        matcher = new AuthorMatcher(roster, named, download, origins.pattern());
        all.forEach(this::add);
        download.leftOut().stream()
                .flatMap(entry -> LearningPlatform.textOf(entry).stream())
                .map(matcher::of)
                .filter(NameMatch::isSure)
                .forEach(match -> withOnlineText.addAll(match.learners()));
    }

    private void add(Submission one) {
        NameMatch match =
                Optional.ofNullable(origins.collected().get(one.name())).orElseGet(() -> matcher.of(one));
        submissions.put(one.name(), one);
        matches.put(one.name(), match);
        if (match.isSure()) {
            boolean isOfMember = isClone(one) && !origins.ofTeams().contains(one.name());
            match.learners().stream()
                    .flatMap(owner -> isOfMember ? roster.teams().partnersOf(owner) : Stream.of(owner))
                    .distinct()
                    .forEach(author -> link(author, one));
        } else {
            match.learners()
                    .forEach(learner -> perhapsHandedIn
                            .computeIfAbsent(learner, _ -> new ArrayList<>())
                            .add(one));
        }
    }

    private void link(Learner author, Submission one) {
        authors.computeIfAbsent(one.name(), _ -> new ArrayList<>()).add(author);
        handedIn.computeIfAbsent(author, _ -> new ArrayList<>()).add(one);
    }

    /** {@link Rule#CHOICE}: makes that submission the learner's only one. Its other authors keep it. */
    void choose(Learner learner, String submission) {
        submissionsOf(learner).forEach(old -> authors.get(old.name()).remove(learner));
        handedIn.remove(learner);
        link(learner, submissions.get(submission));
        chosen.add(submission);
    }

    public Roster roster() {
        return roster;
    }

    SubmissionDownload download() {
        return download;
    }

    Collection<Submission> submissions() {
        return submissions.values();
    }

    /** The kept pattern of names, or else the one that these submissions show. */
    public Optional<NamePattern> pattern() {
        return matcher.pattern();
    }

    boolean isClone(Submission one) {
        return origins.clones().contains(one.name());
    }

    boolean hasClones() {
        return !origins.clones().isEmpty();
    }

    /** Whom the name of a submission means. */
    Optional<NameMatch> matchOf(String submission) {
        return Optional.ofNullable(matches.get(submission));
    }

    public List<Learner> authorsOf(String submission) {
        return authors.getOrDefault(submission, List.of());
    }

    Map<String, List<Learner>> bySubmission() {
        return Map.copyOf(authors);
    }

    /** The rules by which a submission has its authors. */
    Set<Rule> rulesOf(Submission one) {
        Set<Rule> rules = EnumSet.of(chosen.contains(one.name()) ? Rule.CHOICE : ruleOfName(one));
        if (authorsOf(one.name()).size() > 1) {
            rules.add(Rule.TEAM);
        }
        return rules;
    }

    private Rule ruleOfName(Submission one) {
        if (origins.collected().containsKey(one.name())
                || download.latestOf(one.name()).isPresent()) {
            return Rule.OWNER;
        }
        return matcher.hasOnlyLogin(one, matches.get(one.name())) ? Rule.NAME_PATTERN : Rule.NAME;
    }

    SequencedMap<String, Notice> unowned() {
        SequencedMap<String, Notice> unowned = new LinkedHashMap<>();
        matches.forEach((name, match) -> match.doubt()
                .filter(_ -> !chosen.contains(name))
                .ifPresent(doubt -> unowned.put(
                        name, new Notice(Notice.Kind.UNMATCHED, ruleOfName(submissions.get(name)), doubt, ""))));
        return unowned;
    }

    public List<Submission> submissionsOf(Learner learner) {
        return handedIn.getOrDefault(learner, List.of());
    }

    Optional<Submission> onlySubmissionOf(Learner learner) {
        List<Submission> own = submissionsOf(learner);
        return own.size() == 1 ? Optional.of(own.getFirst()) : Optional.empty();
    }

    private List<Submission> unclearSubmissionsOf(Learner learner) {
        return perhapsHandedIn.getOrDefault(learner, List.of()).stream()
                .filter(one -> !chosen.contains(one.name()))
                .toList();
    }

    /** Whether nothing in the folder is, or may be, this learner's. */
    private boolean hasNoFile(Learner learner) {
        return submissionsOf(learner).isEmpty() && unclearSubmissionsOf(learner).isEmpty();
    }

    /** A member of the learner's team whose own repository would count too, but is not in the folder of {@code collect}. */
    Optional<Learner> uncollectedMemberOf(Learner learner) {
        List<String> own = submissionsOf(learner).stream().map(Submission::name).toList();
        boolean hasOnlyMembers = !own.isEmpty()
                && own.stream()
                        .allMatch(name -> origins.collected().containsKey(name)
                                && !origins.ofTeams().contains(name));
        return roster.teams()
                .partnersOf(learner)
                .filter(member -> hasOnlyMembers
                        && own.stream()
                                .noneMatch(name -> matches.get(name).learners().contains(member)))
                .findFirst();
    }

    LearnerFacts.Absence absenceOf(Learner learner, SubmissionStatus status) {
        Optional<String> sign = submissionsOf(learner).isEmpty() ? signOfWork(learner, status) : Optional.empty();
        return new LearnerFacts.Absence(sign, !hasNoFile(learner), hasNoFile(learner) ? teamHint(learner) : "");
    }

    private Optional<String> signOfWork(Learner learner, SubmissionStatus status) {
        if (!unclearSubmissionsOf(learner).isEmpty()) {
            return Optional.of("no submission is clearly theirs: see " + firstFewNames(unclearSubmissionsOf(learner)));
        }
        if (withOnlineText.contains(learner)) {
            return Optional.of("handed in only online text or a link, which the kit does not grade: ask for a file");
        }
        if (!origins.collected().isEmpty()) {
            return Optional.of("no repository in the folder of collect counts for them: run it again, with this roster"
                    + " and these teams. To give 0, enter 0 points in --adjust");
        }
        return switch (status.state()) {
            case REOPENED -> Optional.of("the attempt was reopened, and there is no new submission yet");
            case DRAFT -> Optional.of("has a draft on the platform, but nothing in the folder is named after them");
            case SUBMITTED ->
                Optional.of("has submitted on the platform, but nothing in the folder is named after them");
            case NONE, UNKNOWN -> Optional.empty();
        };
    }

    /** The notice for a learner who may lack a submission only because the team's name has two spellings. */
    Optional<Notice> spellingDoubt(Learner learner) {
        if (!submissionsOf(learner).isEmpty()) {
            return Optional.empty();
        }
        return roster.teams()
                .of(learner)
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
    private String teamHint(Learner learner) {
        Optional<Teams.Team> team = teamOf(learner);
        List<Submission> ofMembers = team.stream()
                .flatMap(found -> found.members().stream())
                .flatMap(member -> submissionsOf(member).stream())
                .toList();
        return ofMembers.size() == 1
                ? "; if " + ofMembers.getFirst().name() + " is the work of the whole team, rename it to "
                        + team.orElseThrow().name()
                : "";
    }

    /** Whether the two submissions have an author in common, or authors in one small group of the roster. */
    public boolean areOfOneTeam(String submission, String other) {
        return submission.equals(other)
                || authorsOf(submission).stream()
                        .flatMap(author -> teamOf(author).map(Teams.Team::members).orElse(Set.of(author)).stream())
                        .anyMatch(authorsOf(other)::contains);
    }

    private Optional<Teams.Team> teamOf(Learner learner) {
        return roster.teams().of(learner).filter(found -> found.members().size() <= TEAM_SIZE_MAX);
    }

    private static String firstFewNames(List<Submission> all) {
        return all.stream().limit(NAMES_MAX).map(Submission::name).collect(Collectors.joining(", "))
                + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    }
}
