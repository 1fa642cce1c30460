package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.KitVersion;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * A commit of a submitted git clone, with the dates from which a batch decides lateness.
 *
 * @param time the latest committer date of this commit and its ancestors, since no commit precedes its parents
 * @param written the author date, which a rebase keeps while it renews {@code time}
 */
record Commit(ObjectId id, ObjectId tree, Instant time, Instant written, List<ObjectId> parents, Kind kind) {

    /** The subjects that git and GitHub propose for a squash merge. */
    private static final Pattern SQUASH = Pattern.compile("^Squashed commit |\\(#\\d{1,9}\\)$");

    enum Kind {
        PLAIN,
        SQUASH,
        BY_KIT,
        /** The commit's own date is before a parent's. */
        MISDATED
    }

    static Commit of(ObjectId id, RevCommit read, List<ObjectId> parents) {
        Instant time = read.getCommitterIdent().getWhenAsInstant();
        Instant written = read.getAuthorIdent().getWhenAsInstant();
        return new Commit(id, read.getTree().copy(), time, written, parents, kindOf(read));
    }

    /** The committer identifies the kit's commits: one that a learner has amended keeps its author. */
    private static Kind kindOf(RevCommit commit) {
        if (commit.getCommitterIdent().getEmailAddress().equals(KitVersion.COMMIT_MAIL)) {
            return Kind.BY_KIT;
        }
        return SQUASH.matcher(commit.getShortMessage()).find() ? Kind.SQUASH : Kind.PLAIN;
    }

    boolean isByKit() {
        return kind == Kind.BY_KIT;
    }

    /** A non-merge commit by the kit, or any root commit: in a copy of a template, the kit is not its committer. */
    boolean isStarter() {
        return parents.isEmpty() || isByKit() && parents.size() == 1;
    }

    /** Whether a person made this commit, after the starter. */
    boolean isEdit() {
        return !isByKit() && !isStarter();
    }

    Commit notBefore(Commit parent) {
        return time.isBefore(parent.time)
                ? new Commit(id, tree, parent.time, written, parents, isByKit() ? kind : Kind.MISDATED)
                : this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Commit commit && id.equals(commit.id);
    }

    /** Does not visit the parents, of which there may be very many. */
    @Override
    public int hashCode() {
        return id.hashCode();
    }
}
