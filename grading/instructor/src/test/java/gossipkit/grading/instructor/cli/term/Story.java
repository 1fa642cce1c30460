package gossipkit.grading.instructor.cli.term;

import static gossipkit.grading.instructor.cli.term.LearnerClone.BRANCH;
import static gossipkit.grading.instructor.cli.term.LearnerClone.FETCHED;
import static gossipkit.grading.instructor.cli.term.LearnerClone.LOCAL_BRANCH;

import gossipkit.grading.instructor.cli.term.LearnerClone.Commit;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** What one learner does with git. Each script returns the commit that the teacher has checked out. */
enum Story {
    ON_MAIN("Adler", git -> git.punctual(git.draft())),
    MERGED_BRANCH("Baker", git -> git.merge(git.draft(), git.deadline().plusSeconds(59))),
    LATE_MERGE("Okafor", git -> git.merge(git.draft(), git.lateTime())),
    ABANDONED_OLDER_BRANCH("Costa", git -> {
        git.push(BRANCH, git.draft());
        return git.punctual(git.handout());
    }),
    PUNCTUAL_SQUASH("Duval", git -> git.squash(git.draft(), git.deadline())),
    NEXT_LAB_ON_A_BRANCH("Evans", git -> {
        Commit work = git.punctual(git.draft());
        git.push(BRANCH, git.otherFile(work));
        return work;
    }),
    NO_WORK("Engel", LearnerClone::handout),
    PULLED_UPDATE("Fujii", git -> git.pull(git.punctual(git.draft()), git.update(false))),

    UPDATE_IN_OWN_REPOSITORY("Farah", git -> git.updateAfter(git.punctual(git.draft()))),
    UNMERGED_BRANCH("Gupta", git -> git.workElsewhere(BRANCH)),
    UNMERGED_LOCAL_BRANCH("Horvat", git -> git.workElsewhere(LOCAL_BRANCH)),
    ONLY_FETCHED("Ibarra", git -> git.workElsewhere(FETCHED)),
    FORCED_PUSH("Jensen", git -> {
        Commit replaced = git.draft();
        git.push(FETCHED, git.punctual(git.handout()));
        return replaced;
    }),
    NOTHING_ON_MAIN("Kovac", git -> {
        git.push(BRANCH, git.punctual(git.draft()));
        return git.handout();
    }),
    BRANCH_CONTINUED_LATE("Lopez", git -> {
        Commit draft = git.draft();
        git.push(BRANCH, git.late(git.punctual(draft)));
        return draft;
    }),
    BRANCH_AND_NEXT_LAB_ON_MAIN("Moreau", git -> git.otherFile(git.workElsewhere(BRANCH))),
    BRANCH_AND_LATE_MAIN("Novak", git -> git.late(git.workElsewhere(BRANCH))),
    BRANCH_AND_ONLY_LATE_MAIN("Nyberg", git -> {
        git.push(BRANCH, git.punctual(git.handout()));
        return git.late(git.handout());
    }),
    LATE_SQUASH("Orlova", git -> git.squash(git.draft(), git.lateTime())),
    WITHIN_GRACE("Petrov", git -> git.work(git.draft(), git.deadline().plusMinutes(GitTerm.GRACE_MINUTES))),
    LATE_AFTER_PUNCTUAL("Quinn", git -> git.late(git.punctual(git.draft()))),
    ONLY_LATE("Rossi", git -> git.late(git.handout())),
    LATE_BEFORE_OWN_UPDATE("Reyes", git -> git.updateAfter(git.late(git.handout()))),
    TWO_BRANCHES_AND_LATE_MERGE("Rahman", git -> git.mergeRivals(git.draft())),
    DRAFT_AND_ANSWER("Sato", git -> git.pull(git.draft(), git.update(true))),
    ONLY_PULLED_ANSWER("Silva", git -> git.update(true)),
    MERGED_ANSWER_WITHOUT_WORK("Tanaka", git -> git.pull(git.otherFile(git.handout()), git.update(true))),
    WORK_AND_ANSWER("Ueda", git -> git.pull(git.punctual(git.draft()), git.update(true))),
    BRANCH_AND_ANSWER("Varga", git -> git.pull(git.workElsewhere(BRANCH), git.update(true)));

    static final List<Story> ALL = List.of(values());
    static final List<Story> UNEVENTFUL = ALL.subList(0, UNMERGED_BRANCH.ordinal());

    final String learner;
    final String login;
    final Function<LearnerClone, Commit> script;

    Story(String familyName, Function<LearnerClone, Commit> script) {
        this.learner = "Kim " + familyName;
        this.login = "k" + familyName.toLowerCase(Locale.ROOT);
        this.script = script;
    }
}
