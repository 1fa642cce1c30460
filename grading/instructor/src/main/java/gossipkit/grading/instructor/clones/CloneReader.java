package gossipkit.grading.instructor.clones;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.Ungradable;
import gossipkit.grading.gradebook.ledger.Authors;
import gossipkit.grading.gradebook.ledger.DueTime;
import gossipkit.grading.gradebook.ledger.History;
import gossipkit.grading.gradebook.ledger.Policy;
import gossipkit.grading.gradebook.ledger.Rule;
import gossipkit.grading.gradebook.ledger.Version;
import gossipkit.grading.gradebook.ledger.Version.Standing;
import gossipkit.grading.gradebook.platform.Learner;
import gossipkit.grading.gradebook.reading.CodeReader;
import gossipkit.grading.gradebook.reading.SubmissionAuthors;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the clones of a batch for the ledger. An unreadable repository affects only its own grade. */
public final class CloneReader {

    private static final Pattern HASH = Pattern.compile("\\p{XDigit}{7,40}");

    private final Map<String, Clone> clones;
    private final Policy policy;
    private final Supplier<LabCode> code;
    private final SeenCommits seen;
    private final Cohort cohort;

    /** @param code each clone gets its own, whose caches then go with it */
    public CloneReader(
            Map<String, Clone> clones,
            SubmissionAuthors owners,
            HandoutHistory handout,
            Policy policy,
            Supplier<LabCode> code,
            SeenCommits seen) {
        this.clones = clones;
        this.policy = policy;
        this.code = code;
        this.seen = seen;
        Set<String> givenUp = clones.values().stream()
                .filter(clone -> clone.collected()
                        .filter(record -> record.owners().isEmpty())
                        .isPresent())
                .map(Clone::name)
                .collect(Collectors.toSet());
        Optional<Instant> firstLook = clones.values().stream()
                .flatMap(clone -> clone.firstLook().stream())
                .min(Comparator.naturalOrder());
        cohort = new Cohort(
                owners, new CommitIndex(clones.values(), handout, owners.roster()), handout, givenUp, firstLook);
    }

    /** A repository that is not the learner's, but has a commit by them. */
    public Optional<String> otherRepositoryOf(Learner learner) {
        return cohort.index().repositoriesOf(learner).stream()
                .filter(name -> !cohort.owners().authorsOf(name).contains(learner))
                .map(Harmless::name)
                .findFirst();
    }

    /** @param named the hash, tag or branch that the instructor has entered */
    public CodeReader.Reading read(String name, Authors authors, Optional<String> named) {
        Clone clone = clones.get(name);
        Submission submission = clone.submission();
        try {
            requireTimeZone();
            try (OpenClone open = OpenClone.of(queryFor(clone, authors, named.isPresent()))) {
                return named.isPresent() ? readNamed(open, named.get()) : readDefault(open);
            }
        } catch (IOException | RuntimeException e) {
            // The folder's files need no date if there is no deadline, or if the instructor has entered late days.
            boolean filesCount = e instanceof UnusableException
                    && clone.hasFiles()
                    && named.isEmpty()
                    && (policy.deadline().isEmpty()
                            || policy.daysForCommits(authors).isPresent());
            boolean lacksWork = e instanceof UnusableException.Empty || e instanceof UnusableException.UnknownName;
            History history = new History.Unusable(e.getMessage(), lacksWork);
            return new CodeReader.Reading(filesCount ? submission : refusal(submission, e), history, List.of());
        }
    }

    /** One clone must not stop the batch, even if the kit is at fault. */
    static Submission refusal(Submission clone, Exception failure) {
        if (failure instanceof UnusableException) {
            return clone.withDefect(failure.getMessage());
        }
        String reason = "the grader failed on the repository: " + Harmless.line(failure.toString(), Harmless.CHARS_MAX);
        return clone.refused(new Ungradable(Verdict.GRADER_ERROR, clone.name(), reason));
    }

    private void requireTimeZone() throws UnusableException {
        if (policy.deadline().filter(deadline -> deadline.zoneId().isEmpty()).isPresent()) {
            throw new UnusableException(
                    "cannot be dated, since the deadline has no time zone such as Europe/Paris: add one,"
                            + " or enter days in --adjust to grade the files in the folder");
        }
    }

    private CloneQuery queryFor(Clone clone, Authors authors, boolean isNamed) {
        LabCode own = code.get();
        DueTime due = policy.dueTimeOfCommits(authors);
        Optional<Long> typedDays = policy.daysForCommits(authors);
        boolean readsFolder = clone.hasFiles() && !policy.onlyCommits() && !isNamed;
        // Typed days accept the newest code, whenever it came.
        boolean needsRecord = clone.collected().isEmpty() && typedDays.isEmpty();
        return new CloneQuery(
                clone,
                own,
                cohort,
                due,
                policy.daysAllowed(),
                typedDays,
                readsFolder ? Optional.of(own.hasher().hashOf(clone.submission())) : Optional.empty(),
                needsRecord ? seen.tipsAfter(policy.endOfAcceptedDays(due), clone.name()) : Optional.empty(),
                seen.hasPassed(due.end()));
    }

    private CodeReader.Reading readDefault(OpenClone open) throws IOException {
        try {
            CodeReader.Reading read = new VersionListing(open).read(/* looksAside= */ true);
            noteSeen(open, allTipsOf(open));
            return read;
        } catch (UnusableException.Empty e) {
            noteSeen(open, Set.of());
            throw e;
        }
    }

    private void noteSeen(OpenClone open, Set<Commit> tips) throws IOException {
        Clone clone = open.query().repository();
        Instant closed = policy.endOfAcceptedDays(open.due());
        if (clone.collected().isEmpty() && seen.isFirstAfter(closed, clone.name())) {
            seen.add(clone.name(), closed, open.git().withoutAncestors(tips));
        }
    }

    /** The listing has told of branches that cannot be read. */
    private static Set<Commit> allTipsOf(OpenClone open) throws IOException {
        Set<Commit> tips = new LinkedHashSet<>(List.of(open.tips().head()));
        try {
            tips.addAll(open.tips().places().keySet());
            return tips;
        } catch (UnusableException toldByTheListing) {
            return tips;
        }
    }

    /** {@link Rule#CHOICE}. A hash comes first, since a learner could give a branch or a tag its name. */
    private static CodeReader.Reading readNamed(OpenClone open, String name) throws IOException {
        Optional<Commit> byHash = HASH.matcher(name).matches() ? withHash(open, name) : Optional.empty();
        Optional<Tips> branch = open.tips().ofBranch(name);
        if (byHash.isEmpty() && branch.isPresent()) {
            return new VersionListing(open.withTips(branch.get())).read(/* looksAside= */ false);
        }
        Commit commit = (byHash.isPresent() ? byHash : open.tips().tagged(name))
                .orElseThrow(() -> new UnusableException.UnknownName(Harmless.name(name)));
        Version version = open.version(commit, "which your instructor has chosen", Standing.CHOSEN, List::of)
                .asWork();
        History history = new History.Commits(
                open.withFirstOfCode(version, commit),
                version,
                open.provenance().siblingsWith(commit),
                Optional.empty());
        return new CodeReader.Reading(open.query().repository().submission(), history, List.of());
    }

    private static Optional<Commit> withHash(OpenClone open, String prefix) throws IOException {
        Set<Commit> known = open.timeline().seen().isEmpty()
                ? open.git().ancestorsOf(allTipsOf(open))
                : open.timeline().seen();
        List<Commit> found = known.stream()
                .filter(commit -> commit.id().name().startsWith(prefix.toLowerCase(Locale.ROOT)))
                .toList();
        if (found.size() > 1) {
            throw new UnusableException(
                    "has several commits that begin with " + prefix + ": enter the whole hash in --adjust");
        }
        return found.stream().findFirst();
    }
}
