package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.KitVersion;
import java.util.List;
import java.util.regex.Pattern;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.util.RawParseUtils;

/**
 * A commit of a submitted git clone, as it describes itself.
 *
 * @param parents without those that a shallow clone lacks
 * @param isRoot whether it begins a history. In a copy of a template, the kit is not the committer of the starter
 * @param order is higher than that of each ancestor
 * @param isByKitAlone whether the kit has made this commit and all its ancestors
 */
record Commit(
        ObjectId id,
        ObjectId tree,
        List<ObjectId> parents,
        Signature author,
        Signature committer,
        boolean isRoot,
        boolean isSquash,
        int order,
        boolean isByKitAlone) {

    /** The subjects that git and GitHub propose for a squash merge. */
    private static final Pattern SQUASH = Pattern.compile("^Squashed commit |\\(#\\d{1,9}\\)$");

    /** Its order is not known until {@link #after} tells it. */
    static Commit of(ObjectId id, RevCommit read, List<ObjectId> parents) {
        byte[] raw = read.getRawBuffer();
        return new Commit(
                id,
                read.getTree().copy(),
                parents,
                Signature.at(raw, RawParseUtils.author(raw, 0)),
                Signature.at(raw, RawParseUtils.committer(raw, 0)),
                read.getParentCount() == 0,
                SQUASH.matcher(read.getShortMessage()).find(),
                0,
                false);
    }

    Commit after(List<Commit> readParents, int number) {
        boolean isAlone = isByKit() && readParents.stream().allMatch(Commit::isByKitAlone);
        return new Commit(id, tree, parents, author, committer, isRoot, isSquash, number, isAlone);
    }

    /** The committer identifies the kit's commits: one that a learner has amended keeps its author. */
    boolean isByKit() {
        return committer.address().equals(KitVersion.COMMIT_MAIL);
    }

    /** Whether a person made this commit, after the starter. */
    boolean isEdit() {
        return !isByKit() && !isRoot;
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
