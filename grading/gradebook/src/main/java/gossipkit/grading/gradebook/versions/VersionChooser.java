package gossipkit.grading.gradebook.versions;

import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.handin.HandInTracker;
import gossipkit.grading.gradebook.handin.Notice;
import gossipkit.grading.gradebook.handin.SubmissionAuthors;
import gossipkit.grading.gradebook.marking.Adjustments;
import gossipkit.grading.gradebook.marking.EnteredScores;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.report.marking.LearnerTerms;
import gossipkit.grading.report.marking.Mark;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Gives each learner of a batch the best version of their clone, and lists other commits that might count. */
public final class VersionChooser {

    private final SubmissionAuthors authors;
    private final Adjustments adjustments;
    private final HandInTracker handIns;
    private final EnteredScores scores;
    private final Map<String, CloneVersions> clones = new LinkedHashMap<>();
    private final Map<String, List<OtherVersion>> others = new LinkedHashMap<>();
    private final Map<String, Version> reported = new HashMap<>();
    private final Map<Learner, Version> counted = new HashMap<>();

    /** @param learner empty if the author of the clone is not clear */
    private record Choice(String submission, Optional<Learner> learner, VersionContest contest) {}

    public VersionChooser(
            SubmissionAuthors authors, Adjustments adjustments, HandInTracker handIns, EnteredScores scores) {
        this.authors = authors;
        this.adjustments = adjustments;
        this.handIns = handIns;
        this.scores = scores;
    }

    public void add(String submission, CloneVersions versions) {
        clones.put(submission, versions);
    }

    public void addOther(String submission, OtherVersion version) {
        others.computeIfAbsent(submission, first -> new ArrayList<>()).add(version);
    }

    /**
     * Replaces each clone by the version that its report shows, and sets its authors' late days. Call it once.
     *
     * @param grader enters the scores of some versions. It is called again while other versions can still win.
     */
    public List<Submission> choose(List<Submission> submissions, Consumer<List<Submission>> grader) {
        Map<String, List<Choice>> choices = new LinkedHashMap<>();
        clones.keySet().forEach(name -> choices.put(name, choicesFor(name)));
        List<Choice> open = choices.values().stream()
                .filter(VersionChooser::hasRivals)
                .flatMap(List::stream)
                .toList();
        Set<Version> graded = new HashSet<>();
        for (List<Version> round = next(open, graded); !round.isEmpty(); round = next(open, graded)) {
            grader.accept(round.stream().map(Version::code).toList());
            graded.addAll(round);
        }
        choices.values().stream().flatMap(List::stream).forEach(this::settle);
        return submissions.stream()
                .map(one -> clones.containsKey(one.name()) ? toReport(one) : one)
                .toList();
    }

    private List<Choice> choicesFor(String submission) {
        CloneVersions clone = clones.get(submission);
        List<Choice> choices = authorsOf(submission).stream()
                .map(author -> new Choice(
                        submission, Optional.of(author), new VersionContest(clone, adjustments.of(author), scores)))
                .toList();
        return choices.isEmpty()
                ? List.of(
                        new Choice(submission, Optional.empty(), new VersionContest(clone, new LearnerTerms(), scores)))
                : choices;
    }

    /** Leaves out learners with several submissions, who get no mark. */
    private List<Learner> authorsOf(String submission) {
        return authors.authorsOf(submission).stream()
                .filter(author -> authors.onlySubmissionOf(author).isPresent())
                .toList();
    }

    private static boolean hasRivals(List<Choice> team) {
        return team.stream()
                        .flatMap(choice -> choice.contest.accepted())
                        .distinct()
                        .count()
                > 1;
    }

    private static List<Version> next(List<Choice> choices, Set<Version> graded) {
        return choices.stream()
                .flatMap(choice -> choice.contest.next(graded).stream())
                .distinct()
                .toList();
    }

    private void settle(Choice choice) {
        VersionContest contest = choice.contest;
        choice.learner.ifPresent(learner -> contest.whyNoMark().ifPresent(why -> handIns.withholdMark(learner, why)));
        contest.winner().ifPresent(winner -> {
            Version version = winner.version();
            if (reported.putIfAbsent(choice.submission, version) == null) {
                handIns.addNote(choice.submission, contest.note(version));
            }
            choice.learner.ifPresent(learner -> count(winner, learner));
        });
    }

    private void count(VersionContest.Entry winner, Learner learner) {
        counted.put(learner, winner.version());
        LearnerTerms terms = adjustments.of(learner);
        winner.version().time().ifPresent(time -> terms.countAs(winner.lateDays(), time));
    }

    private Submission toReport(Submission clone) {
        return Optional.ofNullable(reported.get(clone.name()))
                .map(version -> version.code().named(clone.name()))
                .orElseGet(() -> clone.withDefect("the repository has no commit that came in time"));
    }

    /** The version that counts for a learner with a clone. */
    public Optional<Version> countedFor(Learner learner) {
        return Optional.ofNullable(counted.get(learner));
    }

    /** The name under which a learner's scores are entered. A team's report may show another member's version. */
    public String scoredName(Learner learner, String submission) {
        return countedFor(learner)
                .filter(version -> !version.equals(reported.get(submission)))
                .map(version -> version.code().name())
                .orElse(submission);
    }

    /** The other commits that the batch must grade for {@link #noticesOf}, once it knows the learners' marks. */
    public List<Submission> otherCode(Function<Learner, Optional<Mark>> marks) {
        return others.keySet().stream()
                .flatMap(submission -> authorsOf(submission).stream())
                .flatMap(learner -> othersThatMatter(learner, marks.apply(learner)))
                .map(OtherVersion::code)
                .distinct()
                .toList();
    }

    public List<Notice> noticesOf(Learner learner, Optional<Mark> given) {
        return othersThatMatter(learner, given)
                .flatMap(other ->
                        other.noticeFor(given, scores.markOf(other.code().name(), termsFor(other, learner))).stream())
                .toList();
    }

    private Stream<OtherVersion> othersThatMatter(Learner learner, Optional<Mark> given) {
        LearnerTerms terms = adjustments.of(learner);
        return authors.onlySubmissionOf(learner).stream()
                .filter(any -> terms.mark.isEmpty()
                        && scores.scheme().missingParts(terms).isEmpty())
                .flatMap(only -> others.getOrDefault(only.name(), List.of()).stream())
                .filter(other -> other.notice().kind() != Notice.Kind.HAND_IN || !terms.hasTypedDays)
                .filter(other -> other.insteadOf()
                        .map(doubted -> earnsPointsWith(doubted, learner, given))
                        .orElseGet(() -> mayGain(termsFor(other, learner), given)));
    }

    private boolean earnsPointsWith(String version, Learner learner, Optional<Mark> given) {
        return countedFor(learner)
                        .filter(own -> own.code().name().equals(version))
                        .isPresent()
                && given.filter(mark -> mark.points().tenths() > 0).isPresent();
    }

    private boolean mayGain(LearnerTerms terms, Optional<Mark> given) {
        return !scores.scheme().isTooLate(terms)
                && given.map(mark -> VersionContest.WORST_FIRST.compare(scores.highestMark(terms), mark) > 0)
                        .orElse(true);
    }

    private LearnerTerms termsFor(OtherVersion other, Learner learner) {
        LearnerTerms terms = adjustments.of(learner);
        return terms.withLateDays(
                terms.lateDays.filter(any -> terms.hasTypedDays).orElse(BigDecimal.valueOf(other.lateDays())));
    }
}
