package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Seed;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.lab.Marking;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.core.submission.SubjectSources;
import gossipkit.grading.core.submission.Ungradable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A grade that is wanted, for one submission or for several that are identical. */
public final class Job {

    private final JobKind kind;
    private final GradeKey key;
    private final String files;
    private final Seed seed;
    private final List<Submission> submissions = new ArrayList<>();
    private final Map<String, Ungradable> lost = new HashMap<>();

    /**
     * @param key decides the grade
     * @param files the hash of the sources alone
     * @param seed that of the key, with its number
     */
    Job(JobKind kind, GradeKey key, String files, Seed seed) {
        this.files = files;
        this.kind = kind;
        this.key = key;
        this.seed = seed;
    }

    void add(Submission submission) {
        submissions.add(submission);
    }

    /** Decides the grade. */
    public GradeKey key() {
        return key;
    }

    /** The keys of the same job with more tasks. */
    Stream<GradeKey> widerKeys() {
        return kind.widerHashes(files).map(hash -> new GradeKey(hash, key.suite(), key.seed(), key.isolation()));
    }

    Seed seed() {
        return seed;
    }

    JobKind kind() {
        return kind;
    }

    List<Submission> submissions() {
        return submissions;
    }

    /** The names of its submissions, for a line on the screen. */
    public String names() {
        return Harmless.name(submissions.stream().map(Submission::name).collect(Collectors.joining(", ")));
    }

    /** Why that submission has no share in the grade, if {@link #request} found it gone or changed. */
    Optional<Ungradable> lost(Submission submission) {
        return Optional.ofNullable(lost.get(submission.name()));
    }

    /**
     * Reads the submissions again, so that not all of them are in memory all the time. One that is gone or changed does
     * not affect the others.
     *
     * @throws Ungradable if all are gone or changed
     */
    public GradeRequest request() throws Ungradable {
        lost.clear();
        SubjectSources sources = null;
        for (Submission submission : submissions) {
            try {
                sources = readAgain(submission);
            } catch (Ungradable why) {
                lost.put(submission.name(), why);
            }
        }
        if (sources == null) {
            throw lost(submissions.get(0)).orElseThrow();
        }
        return new GradeRequest(
                key,
                sources.lab().id(),
                sources.files(),
                kind.mutants(),
                kind.mutantIds(),
                kind.dropped(),
                kind.lab().java(),
                kind.lab().marking() == Marking.PAGE);
    }

    /** It could be read when the batch began, so nothing that is wrong now is its author's mistake. */
    private SubjectSources readAgain(Submission submission) throws Ungradable {
        SubjectSources sources;
        try {
            sources = kind.read(submission);
        } catch (Ungradable why) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR,
                    submission.name(),
                    "the submission was removed or became unreadable while the batch was running");
        }
        if (!kind.hash(sources).equals(key.sources())) {
            throw new Ungradable(
                    Verdict.GRADER_ERROR, submission.name(), "the submission changed while the batch was running");
        }
        return sources;
    }
}
