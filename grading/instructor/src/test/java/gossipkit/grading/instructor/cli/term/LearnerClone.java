package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Term.Rival;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;

/** Writes the teacher's clone of one learner's repository, and records what the learner wrote and when. */
final class LearnerClone {

    static final String BRANCH = "refs/remotes/origin/feature/register";
    static final String LOCAL_BRANCH = "refs/heads/solution";
    static final String FETCHED = "refs/remotes/origin/main";
    private static final String MAIN = "refs/heads/main";

    /** Released handouts have this author and date in every commit of the kit. */
    static final PersonIdent KIT = new PersonIdent(
            "Gossip Kit", "gossip-kit@example.invalid", Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);

    /** The starter and the learner's own versions of the code, oldest first. */
    record Works(List<Upload> checkedOut, List<Upload> onAnyBranch, List<Rival> rivals) {}

    /** @param history the versions of the code in this commit and its ancestors, without the teacher's answer */
    record Commit(ObjectId id, Map<String, String> files, List<Upload> history) {
        Commit adding(Upload work) {
            return new Commit(
                    id, files, Stream.concat(history.stream(), Stream.of(work)).toList());
        }

        Map<String, String> with(String path, String text) {
            Map<String, String> changed = new TreeMap<>(files);
            changed.put(path, text);
            return changed;
        }
    }

    private final List<Upload> works = new ArrayList<>();
    private final List<Rival> rivals = new ArrayList<>();
    private final List<Integer> unusedScores = new ArrayList<>(List.of(60, 70, 80));
    private final Map<String, Commit> refs = new TreeMap<>();
    private final ObjectInserter objects;
    private final Course course;
    private final LocalDateTime publication;
    private final RandomGenerator random;
    private final Story story;
    private final Supplier<String> names;
    private final Commit handout;

    private LearnerClone(
            Story story, ObjectInserter objects, GitTerm term, RandomGenerator random, Supplier<String> names) {
        this.objects = objects;
        this.course = term.course;
        this.publication = term.publication;
        this.random = random;
        this.story = story;
        this.names = names;
        Upload starter = new Upload(deadline().minusDays(30), Upload.STARTER, "");
        works.add(starter);
        handout = commit(KIT, "The exercise, as it was handed out", Map.of(Site.PATH, starter.source()))
                .adding(starter);
    }

    static Works write(Story story, Path folder, GitTerm term, RandomGenerator random, Supplier<String> names)
            throws IOException {
        try (Repository repository =
                        new FileRepositoryBuilder().setWorkTree(folder.toFile()).build();
                ObjectInserter objects = repository.newObjectInserter()) {
            repository.create();
            LearnerClone clone = new LearnerClone(story, objects, term, random, names);
            Commit head = story.script.apply(clone);
            clone.checkOut(head, folder);
            return new Works(head.history, clone.works, clone.rivals);
        }
    }

    /** Writes the commits of the handout's repository, and returns the one with the answer. */
    static ObjectId writeHandout(ObjectInserter objects, GitTerm term) {
        return new LearnerClone(Story.NO_WORK, objects, term, new SplittableRandom(0), () -> "Teacher").update(true).id;
    }

    private void checkOut(Commit head, Path folder) {
        head.files.forEach((path, text) -> OutputFolder.writeFile(folder.resolve(path), text));
        refs.put(MAIN, head);
        refs.putIfAbsent(FETCHED, head);
        // Cloning packs the refs. A later fetch writes a loose ref, and leaves the packed one outdated.
        StringBuilder packed = new StringBuilder();
        refs.forEach((name, commit) -> {
            boolean loose = random.nextBoolean();
            packed.append((loose ? handout : commit).id.name() + " " + name + "\n");
            if (loose) {
                OutputFolder.writeFile(folder.resolve(".git/" + name), commit.id.name() + "\n");
            }
        });
        OutputFolder.writeFile(folder.resolve(".git/packed-refs"), packed.toString());
        OutputFolder.writeFile(folder.resolve(".git/HEAD"), "ref: " + MAIN + "\n");
        OutputFolder.writeFile(folder.resolve(".git/refs/remotes/origin/HEAD"), "ref: " + FETCHED + "\n");
    }

    Commit handout() {
        return handout;
    }

    LocalDateTime deadline() {
        return course.deadline();
    }

    LocalDateTime lateTime() {
        return deadline().plusMinutes(any(GitTerm.GRACE_MINUTES + 1, 600, 1_440, 1_441, 3_000));
    }

    Commit draft() {
        return work(handout, deadline().minusDays(any(3, 9)));
    }

    Commit punctual(Commit parent) {
        return work(parent, deadline().plusSeconds(any(-90_000, -1, 0, 59)));
    }

    Commit late(Commit parent) {
        return work(parent, lateTime());
    }

    /** New code, which may score less than the code before it. */
    Commit work(Commit parent, LocalDateTime time) {
        Upload work = new Upload(time, unusedScores.remove(random.nextInt(unusedScores.size())), "");
        works.add(work);
        return commit(person(names.get(), time), "Work on " + story, parent.with(Site.PATH, work.source()), parent)
                .adding(work);
    }

    /** Returns a draft whose punctual successor is only on that ref. */
    Commit workElsewhere(String ref) {
        Commit draft = draft();
        push(ref, punctual(draft));
        return draft;
    }

    Commit otherFile(Commit parent) {
        return commit(
                person(names.get(), lateTime()), "Next lab", parent.with("NextLab.java", "class NextLab {}"), parent);
    }

    Commit push(String ref, Commit commit) {
        refs.put(ref, commit);
        return commit;
    }

    /** Punctual work on a branch, which is merged at that time. */
    Commit merge(Commit main, LocalDateTime time) {
        Commit branch = push(BRANCH, punctual(main));
        return commit(person(names.get(), time), "Merge", branch.files, main, branch);
    }

    /** Punctual work on main and later punctual work on a branch, which a late merge prefers. */
    Commit mergeRivals(Commit base) {
        Commit main = work(base, deadline().minusDays(2));
        Rival rival = new Rival(works.get(works.size() - 1), lateTime());
        rivals.add(rival);
        Commit branch = push(BRANCH, punctual(base));
        return commit(person(names.get(), rival.merged()), "Merge", branch.files, main, branch);
    }

    /** Punctual work on a branch, which reaches main at that time in a commit with one parent. */
    Commit squash(Commit main, LocalDateTime time) {
        Commit branch = push(BRANCH, work(main, deadline().minusHours(any(0, 30))));
        return commit(person(names.get(), time), "Squashed", branch.files, main)
                .adding(new Upload(time, works.get(works.size() - 1).score(), ""));
    }

    /** A teacher's commit, and then the merge of {@code handout --update}, which is dated before that parent. */
    Commit update(boolean publishesAnswer) {
        Map<String, String> files = publishesAnswer
                ? handout.with("answers/" + Site.FILE, StoredScores.source(100))
                : handout.with("NEWS.md", "The next lab is out.");
        Commit teacher = commit(person("Teacher", publication), "Publish", files, handout);
        return updateAfter(teacher);
    }

    /** What {@code handout --update} adds in a repository with that head. */
    Commit updateAfter(Commit head) {
        Commit kit = commit(KIT, "Update to Gossip Kit 1.4.0 and add sets", handout.with("README.md", "sets"), handout);
        return commit(KIT, "Merge Gossip Kit 1.4.0", head.with("README.md", "sets"), head, kit);
    }

    Commit pull(Commit own, Commit update) {
        Map<String, String> files = new TreeMap<>(update.files);
        files.putAll(own.files);
        return commit(person(names.get(), deadline().plusDays(8)), "Pull", files, own, update);
    }

    private Commit commit(PersonIdent person, String message, Map<String, String> files, Commit... parents) {
        try {
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(tree(files));
            commit.setParentIds(Stream.of(parents).map(Commit::id).toList());
            commit.setAuthor(person);
            commit.setCommitter(person);
            commit.setMessage(message + "\n");
            List<Upload> history = Stream.of(parents)
                    .flatMap(parent -> parent.history.stream())
                    .distinct()
                    .sorted(Comparator.comparing(Upload::time))
                    .toList();
            return new Commit(objects.insert(commit), files, history);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private ObjectId tree(Map<String, String> files) throws IOException {
        DirCache index = DirCache.newInCore();
        DirCacheBuilder builder = index.builder();
        for (String path : files.keySet()) {
            DirCacheEntry entry = new DirCacheEntry(path);
            entry.setFileMode(FileMode.REGULAR_FILE);
            entry.setObjectId(objects.insert(Constants.OBJ_BLOB, files.get(path).getBytes(StandardCharsets.UTF_8)));
            builder.add(entry);
        }
        builder.finish();
        return index.writeTree(objects);
    }

    private PersonIdent person(String name, LocalDateTime time) {
        return new PersonIdent(
                name, name + "@uni.example", time.atZone(course.zone()).toInstant(), ZoneOffset.ofHours(-8));
    }

    private int any(int... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
