package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.HandIn;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** {@link Rule#UNSEEN_WORK}: finds the signs that a learner may have handed in more than a clone shows. */
record BlindSpots(OpenClone open) {

    private static final String OR_NAME_COMMIT = ", or enter the commit that counts as commit in --adjust";

    /** No run of collect takes this long. */
    private static final Duration ONE_RUN = Duration.ofHours(1);

    /** Stands for what may have been pushed on an accepted day, if {@code collect} has failed or missed the due time. */
    Optional<Version> unfetched() {
        Clone repository = open.query().repository();
        return repository
                .collected()
                .flatMap(this::whyUnfetched)
                .map(text -> new Version(
                        new HandIn(GradedCodeHasher.NONE, open.due().local(lastLook()), HandIn.Evidence.LOOK),
                        repository
                                .submission()
                                .named(repository.nameOf("unfetched"))
                                .withDefect(text),
                        "work after the last look",
                        "which was at " + open.due().text(lastLook()),
                        Version.Content.WORK,
                        Version.Standing.DOUBTED,
                        Optional.of(Notice.noMark(Rule.UNSEEN_WORK, text, "run collect again" + OR_NAME_COMMIT)),
                        List::of));
    }

    private Optional<String> whyUnfetched(CollectedRepository record) {
        DueTime due = open.due();
        if (record.failure().isPresent()
                && due.lateDays(lastLook()) <= open.query().lastDay()) {
            return Optional.of("collect could not fetch the repository at "
                    + due.text(record.failure().get()));
        }
        return Optional.of("collect has not run since the due time")
                .filter(_ -> open.query().isPastDue() && lastLook().isBefore(due.end()));
    }

    /** A repository that appears after the others, or under a new login, has escaped the looks that date theirs. */
    Optional<Notice> lateFirstLook() {
        Instant ofOthers = open.query().cohort().firstLook().orElse(Instant.MAX);
        return open.query()
                .repository()
                .firstLook()
                .filter(look ->
                        look.isAfter(open.due().end()) && look.minus(ONE_RUN).isAfter(ofOthers))
                .map(look -> new Notice(
                        Notice.Kind.HAND_IN,
                        Rule.COMMIT_TIME,
                        "collect first fetched the repository at " + open.due().text(look)
                                + ", later than others, so nothing confirms its commits' dates",
                        Notice.ENTER_DAYS));
    }

    /**
     * Why a 0 for these commits may be wrong.
     *
     * @param anyBranch whether the work may be on another branch
     */
    Optional<Notice> among(List<Commit> listed, boolean anyBranch) throws IOException {
        for (Commit commit : listed) {
            Optional<String> absent = open.history().absentPartOf(commit);
            if (absent.isPresent() && !open.query().cohort().handout().has(commit)) {
                return notice(
                        "a clone does not bring " + absent.get(),
                        "ask the learner for these files, and grade them as a folder");
            }
        }
        DueTime due = open.due();
        if (open.query().repository().collected().isEmpty()) {
            return anyBranch && open.git().refs().fetchesOneBranch()
                    ? notice(
                            "the clone has only one of the repository's branches",
                            "clone it again, with git's default options")
                    : Optional.empty();
        }
        return due.lastMinute().isPresent() && lastLook().isBefore(due.end())
                ? notice(
                        "the last look, at " + due.text(lastLook()) + ", was before the due time",
                        "run collect again after the due time")
                : Optional.empty();
    }

    private Instant lastLook() {
        return open.query().repository().lastLook().orElseThrow();
    }

    private static Optional<Notice> notice(String cause, String remedy) {
        return Optional.of(Notice.noMark(
                Rule.UNSEEN_WORK, "the kit sees no code that earns a point, but " + cause, remedy + OR_NAME_COMMIT));
    }
}
