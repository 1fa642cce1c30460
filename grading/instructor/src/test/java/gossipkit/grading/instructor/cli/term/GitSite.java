package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;

/** Real repositories. Each upload arrives by a random workflow, none of which may change its mark. */
final class GitSite implements Site {

    private record Commit(ObjectId id, String source) {}

    private final List<String> flags;
    private final RandomGenerator random;

    /** By team: the handout's commit, and then the head after each upload. */
    private final Map<Integer, List<Commit>> heads = new HashMap<>();

    GitSite(long seed, String... flags) {
        this.flags = List.of(flags);
        this.random = new SplittableRandom(seed);
    }

    @Override
    public void download(Term term, Path folder) throws IOException {
        for (Team team : term.teams) {
            Path clone = folder.resolve("ds-versions-"
                    + (team.name().isEmpty() ? team.members().get(0).login() : team.name()));
            List<Commit> line = heads.computeIfAbsent(team.number(), first -> new ArrayList<>());
            try (Repository repository = new FileRepositoryBuilder()
                            .setWorkTree(clone.toFile())
                            .build();
                    ObjectInserter objects = repository.newObjectInserter()) {
                Committer git = new Committer(objects, term.zone, "Team " + team.number());
                if (line.isEmpty()) {
                    repository.create();
                    line.add(git.commit(StoredScores.source(0), term.deadline.minusDays(30)));
                }
                if (line.size() == team.uploads().size()) {
                    line.add(pull(
                            git,
                            push(git, line.get(line.size() - 1), team.last()),
                            line,
                            team.last().time()));
                }
            }
            OutputFolder.writeFile(
                    clone.resolve(".git/HEAD"), line.get(line.size() - 1).id.name() + "\n");
            OutputFolder.writeFile(clone.resolve(FILE), team.last().source());
        }
    }

    /** What {@code handout --update} does in each repository from a template: it continues the first commit, and merges. */
    static void update(Path folder) throws IOException, GitAPIException {
        for (Path clone : PathOrder.list(folder, Files::isDirectory)) {
            try (Git git = Git.open(clone.toFile());
                    ObjectInserter objects = git.getRepository().newObjectInserter()) {
                List<RevCommit> log = new ArrayList<>();
                git.log().call().forEach(log::add);
                RevCommit first = log.stream()
                        .filter(one -> one.getParentCount() == 0)
                        .findAny()
                        .orElseThrow();
                ObjectId merge = commitAsKit(objects, log.get(0), log.get(0), commitAsKit(objects, first, first));
                OutputFolder.writeFile(clone.resolve(".git/HEAD"), merge.name() + "\n");
            }
        }
    }

    private static ObjectId commitAsKit(ObjectInserter objects, RevCommit files, ObjectId... parents)
            throws IOException {
        CommitBuilder commit = new CommitBuilder();
        commit.setTreeId(files.getTree());
        commit.setParentIds(parents);
        commit.setAuthor(LearnerClone.KIT);
        commit.setCommitter(LearnerClone.KIT);
        return objects.insert(commit);
    }

    private Commit push(Committer git, Commit head, Upload upload) throws IOException {
        String source = upload.source();
        LocalDateTime time = upload.time();
        LocalDateTime later = time.plusHours(9);
        Commit work = git.commit(source, time, head);
        boolean isNew = !head.source.startsWith(StoredScores.source(upload.score()));
        return switch (random.nextInt(5)) {
            // A pull request that is merged later.
            case 0 -> git.commit(source, later, head, work);
            // A rebase keeps the author's date.
            case 1 -> git.commit(source, time.minusHours(20), time, head);
            // A partner's rival change, which the merge discards.
            case 2 -> isNew ? git.commit(source, later, work, git.commit(StoredScores.source(1), time, head)) : work;
            // A tutor's feedback in another file.
            case 3 -> git.commit(source, later, work);
            default -> work;
        };
    }

    /** Merges a line that has changed no code since an earlier head: the handout's, or an idle partner's. */
    private Commit pull(Committer git, Commit head, List<Commit> line, LocalDateTime time) throws IOException {
        Commit base = line.get(random.nextInt(line.size()));
        Commit other = git.commit(base.source, time.plusMinutes(random.nextInt(-60, 60)), base);
        return switch (random.nextInt(3)) {
            case 0 -> git.commit(head.source, time.plusHours(10), head, other);
            case 1 -> git.commit(head.source, time.plusHours(10), other, head);
            default -> head;
        };
    }

    private record Committer(ObjectInserter objects, ZoneId zone, String author) {

        Commit commit(String source, LocalDateTime time, Commit... parents) throws IOException {
            return commit(source, time, time, parents);
        }

        Commit commit(String source, LocalDateTime written, LocalDateTime time, Commit... parents) throws IOException {
            TreeFormatter tree = new TreeFormatter();
            tree.append(
                    "NextLab.java", FileMode.REGULAR_FILE, blob("class NextLab { String time = \"" + time + "\"; }"));
            tree.append(FILE, FileMode.REGULAR_FILE, blob(source));
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(objects.insert(tree));
            commit.setParentIds(Stream.of(parents).map(Commit::id).distinct().toList());
            commit.setAuthor(person(written));
            commit.setCommitter(person(time));
            return new Commit(objects.insert(commit), source);
        }

        private ObjectId blob(String text) throws IOException {
            return objects.insert(Constants.OBJ_BLOB, text.getBytes(StandardCharsets.UTF_8));
        }

        private PersonIdent person(LocalDateTime time) {
            return new PersonIdent(author, "a@uni.example", time.atZone(zone).toInstant(), ZoneOffset.ofHours(-8));
        }
    }

    @Override
    public Map<String, String> tables(Term term) {
        List<Student> inTeams = term.everybody.stream()
                .filter(student -> !student.team.name().isEmpty())
                .toList();
        return Map.of(
                "roster",
                Site.table("Name,Username", term.enrolled(), student -> student.name + "," + student.login()),
                "groups",
                Site.table("name,group", inTeams, student -> student.login() + "," + student.team.name()));
    }

    @Override
    public Optional<LocalDateTime> until(Term term, Student student) {
        return student.extension;
    }

    @Override
    public List<String> flags() {
        return flags;
    }

    @Override
    public String toString() {
        return "git " + flags;
    }
}
