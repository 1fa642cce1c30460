package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.course.CourseFolder;
import gossipkit.grading.core.search.GradedCodeHasher;
import gossipkit.grading.gradebook.ledger.Notice;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version.Content;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Tells where the code of a clone's commit comes from, and whether the kit can be sure that it is the learner's. */
final class Provenance {

    private static final String ACCEPT = "enter the commit that counts as commit in --adjust";

    private final String clone;
    private final GitHistory git;
    private final CodeHistory history;
    private final Cohort cohort;
    private final Optional<Set<Commit>> seenBefore;

    /** @param seenBefore the commits that the clone had when no more work was accepted */
    Provenance(String clone, GitHistory git, CodeHistory history, Cohort cohort, Optional<Set<Commit>> seenBefore) {
        this.clone = clone;
        this.git = git;
        this.history = history;
        this.cohort = cohort;
        this.seenBefore = seenBefore;
    }

    Content contentOf(Commit commit) throws IOException {
        if (!history.summaryOf(commit).isBegun()) {
            return history.codeOf(commit).equals(GradedCodeHasher.NONE) ? Content.MISSING : Content.STARTER;
        }
        return sourceOf(commit, cohort.handout()::has).isPresent() ? Content.INSTRUCTORS : Content.WORK;
    }

    /** Whether the code is the instructor's, and not what the handout began with. */
    boolean isPublished(Commit commit) throws IOException {
        return contentOf(commit) == Content.INSTRUCTORS
                && history.originOf(sourceOf(commit, cohort.handout()::has).orElseThrow())
                        .isEdit();
    }

    /** Why the commit's work may not count. The notice's text continues a sentence about the commit. */
    Optional<Notice> doubtAbout(Commit commit) throws IOException {
        if (contentOf(commit) != Content.WORK) {
            return Optional.empty();
        }
        Optional<Commit> shared = sharedByOthers(commit);
        // Even a known handout may lack what the instructor has pushed from elsewhere.
        if (shared.isPresent() && !(cohort.handout().isKnown() && cohort.isByLearner(shared.get()))) {
            return Optional.of(foreign("somebody else committed its code, which a clone of another team has too"));
        }
        if (!cohort.handout().isKnown()
                && history.summaryOf(commit).isReference()
                && !cohort.isByOwner(history.originOf(commit), clone)) {
            return Optional.of(foreign("somebody else committed its code, which is the reference"));
        }
        if (isCopyOfHandouts(commit)) {
            return Optional.of(foreign("its code is from a copy of one of your commits, as after a cherry-pick"));
        }
        if (seenBefore.isPresent()
                && sourceOf(commit, seenBefore.get()::contains).isEmpty()) {
            return Optional.of(Notice.noMark(
                    Rule.TURNED_UP,
                    "it was not in the clone when a batch ran after the last accepted day",
                    ACCEPT + ". If your clones were merely outdated, delete " + SeenCommits.FILE));
        }
        return Optional.empty();
    }

    /** A copy has another hash, but keeps the author and the second at which it was written. */
    private boolean isCopyOfHandouts(Commit commit) throws IOException {
        Set<Signature> authors = cohort.handout().authors();
        Optional<Commit> copy = sourceOf(commit, older -> authors.contains(older.author()));
        return copy.isPresent() && authors.contains(history.originOf(copy.get()).author());
    }

    private static Notice foreign(String reason) {
        return Notice.noMark(
                Rule.FOREIGN_CODE,
                reason,
                "if it is yours, give collect --handout, or add the folder of a repository that has it to "
                        + CourseFolder.HANDOUTS
                        + " in your course. If the learners are one team, use --groups. Otherwise "
                        + ACCEPT);
    }

    /** The notice for work that counts, although a learner of another team has committed it. */
    Optional<Notice> noticeOfSharing(Commit commit) throws IOException {
        return contentOf(commit) != Content.WORK
                ? Optional.empty()
                : sharedByOthers(commit)
                        .map(origin -> new Notice(
                                Notice.Kind.VERSION,
                                Rule.FOREIGN_CODE,
                                "the graded code is from commit " + origin.id().name() + " by "
                                        + Harmless.name(origin.author().name()) + ", which another clone has too",
                                "if the learners are one team, use --groups. Otherwise " + ACCEPT));
    }

    /** The commit that introduced the code, if another team has it too and no owner of this clone is its author. */
    private Optional<Commit> sharedByOthers(Commit commit) throws IOException {
        Optional<Commit> shared = sourceOf(commit, older -> cohort.isInOtherTeam(older, clone));
        return shared.isEmpty()
                ? shared
                : Optional.of(history.originOf(shared.get())).filter(origin -> !cohort.isByOwner(origin, clone));
    }

    /** The authors' other clones that have the commit's code. */
    Set<String> siblingsWith(Commit commit) throws IOException {
        Set<String> found = new TreeSet<>();
        for (String sibling : cohort.siblingsOf(clone)) {
            sourceOf(commit, older -> cohort.index().clonesWith(older).contains(sibling))
                    .ifPresent(_ -> found.add(sibling));
        }
        return found;
    }

    /** The commit itself if it is one of those, or else one of the nearest such ancestors that has the same code. */
    private Optional<Commit> sourceOf(Commit commit, GitHistory.Condition isOneOfThose) throws IOException {
        for (Commit nearest : git.lastWhere(List.of(commit), isOneOfThose)) {
            try {
                if (nearest.equals(commit) || history.haveSameCode(nearest, commit)) {
                    return Optional.of(nearest);
                }
            } catch (UnusableException.Incomplete lacksOldFiles) {
                // A blobless clone has only today's files. If that commit has just the starter's, they differ.
                if (history.followsEditOfSources(nearest)) {
                    throw lacksOldFiles;
                }
            }
        }
        return Optional.empty();
    }
}
