package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.Term.Rebase;
import gossipkit.grading.instructor.cli.term.Term.Rival;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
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

/**
 * Real repositories. Each upload arrives by a random workflow, and everybody pulls the teacher's solution. The kit knows the
 * handout, so only a partner's rival change and a rebase may affect a mark.
 */
final class GitSite implements Site {

    /** The scores of the teacher's solution and of a partner's discarded changes, which no upload has. */
    private static final int SOLUTION = 99;

    private static final List<Integer> RIVALS = List.of(41, 71, 91, 61, 98, 81, 51);

    private record Commit(ObjectId id, String source) {}

    private final List<String> flags;
    private final RandomGenerator random;

    /** By team: the handout's commit, and then the head after each upload. */
    private final Map<Integer, List<Commit>> heads = new HashMap<>();

    /** By team: the scores of the code that a rebase has given a later date. */
    private final Map<Integer, Set<Integer>> rebased = new HashMap<>();

    /** A repository from a template begins with a commit of the teacher, and not with that of the kit. */
    private final boolean fromTemplate;

    private boolean solutionIsPulled;

    GitSite(long seed, String... flags) {
        this.flags = List.of(flags);
        this.random = new SplittableRandom(seed);
        this.fromTemplate = seed % 2 == 1;
    }

    @Override
    public void download(Term term, Path folder) throws IOException {
        for (Team team : term.teams) {
            Path clone = folder.resolve(cloneOf(team));
            List<Commit> line = heads.computeIfAbsent(team.number(), first -> new ArrayList<>());
            try (Repository repository = new FileRepositoryBuilder()
                            .setWorkTree(clone.toFile())
                            .build();
                    ObjectInserter objects = repository.newObjectInserter()) {
                Committer git = new Committer(objects, term.course.zone(), "Team " + team.number());
                if (line.isEmpty()) {
                    repository.create();
                    line.add(handout(objects, term));
                }
                if (line.size() == team.uploads().size()) {
                    line.add(pull(
                            git, push(git, last(line), team), line, team.last().time()));
                }
                if (term.publication.isPresent() && !solutionIsPulled) {
                    Commit solution = handoutTip(objects, term);
                    boolean keepsOwnCode = team.last().score() != Upload.STARTER && random.nextBoolean();
                    String source = (keepsOwnCode ? last(line) : solution).source;
                    LocalDateTime time = term.publication.get().plusMinutes(30);
                    line.set(line.size() - 1, git.commit(source, time, last(line), solution));
                }
            }
            OutputFolder.writeFile(clone.resolve(".git/HEAD"), last(line).id.name() + "\n");
            OutputFolder.writeFile(clone.resolve(FILE), last(line).source);
        }
        solutionIsPulled = term.publication.isPresent();
        KnownHandout.write(folder, objects -> handoutTip(objects, term).id);
    }

    private Commit handout(ObjectInserter objects, Term term) throws IOException {
        Committer teacher = new Committer(objects, term.course.zone(), "Teacher");
        Upload starter = new Upload(term.course.deadline().minusDays(30), Upload.STARTER, "");
        PersonIdent author = fromTemplate ? teacher.person(starter.time()) : LearnerClone.KIT;
        return teacher.commit(starter.source(), author, author);
    }

    /** The teacher's solution, once it is published. */
    private Commit handoutTip(ObjectInserter objects, Term term) throws IOException {
        Committer teacher = new Committer(objects, term.course.zone(), "Teacher");
        Commit handout = handout(objects, term);
        return term.publication.isPresent()
                ? teacher.commit(StoredScores.source(SOLUTION), term.publication.get(), handout)
                : handout;
    }

    private static String cloneOf(Team team) {
        return "ds-versions-" + (team.name().isEmpty() ? team.members().get(0).login() : team.name());
    }

    private static Commit last(List<Commit> line) {
        return line.get(line.size() - 1);
    }

    Set<Integer> rebasedScores(Team team) {
        return rebased.getOrDefault(team.number(), Set.of());
    }

    /** The scores of the team's commits that a batch has graded. */
    static List<Integer> gradedScores(Team team, Path folder, String screen) throws IOException {
        String prefix = "graded: " + cloneOf(team) + "/";
        List<Integer> scores = new ArrayList<>();
        try (Git git = Git.open(folder.resolve(cloneOf(team)).toFile())) {
            for (String line :
                    screen.lines().filter(one -> one.startsWith(prefix)).toList()) {
                ObjectId file = git.getRepository().resolve(line.substring(prefix.length()) + ":" + FILE);
                String code = new String(git.getRepository().open(file).getBytes(), StandardCharsets.UTF_8);
                scores.add(code.contains("TODO") ? Upload.STARTER : Integer.parseInt(code.replaceAll("\\D", "")));
            }
        }
        return scores;
    }

    /** What {@code handout --update} does in each repository from a template: it continues the first commit, and merges. */
    static void update(Path folder) throws IOException, GitAPIException {
        for (Path clone : PathOrder.list(folder, one -> Files.exists(one.resolve(".git")))) {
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

    private Commit push(Committer git, Commit head, Team team) throws IOException {
        Upload upload = team.last();
        String source = upload.source();
        LocalDateTime time = upload.time();
        LocalDateTime later = time.plusHours(9);
        Commit work = git.commit(source, time, head);
        boolean isNew = !head.source.startsWith(new Upload(time, upload.score(), "").source());
        return switch (random.nextInt(5)) {
            // A pull request that is merged later.
            case 0 -> git.commit(source, later, head, work);
            // A rebase keeps the author's date.
            case 1 -> {
                rebased.computeIfAbsent(team.number(), first -> new TreeSet<>()).add(upload.score());
                if (isNew) {
                    team.rebases().add(new Rebase(upload, time.minusHours(20)));
                }
                yield git.commit(source, time.minusHours(20), time, head);
            }
            // A partner's rival change, which the merge discards.
            case 2 -> {
                if (!isNew) {
                    yield work;
                }
                Upload rival = new Upload(time, RIVALS.get(team.rivals().size()), "");
                team.rivals().add(new Rival(rival, later));
                yield git.commit(source, later, work, git.commit(rival.source(), time, head));
            }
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
            return commit(source, person(written), person(time), parents);
        }

        Commit commit(String source, PersonIdent writer, PersonIdent committer, Commit... parents) throws IOException {
            Instant time = committer.getWhenAsInstant();
            TreeFormatter tree = new TreeFormatter();
            tree.append(
                    "NextLab.java", FileMode.REGULAR_FILE, blob("class NextLab { String time = \"" + time + "\"; }"));
            tree.append(FILE, FileMode.REGULAR_FILE, blob(source));
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(objects.insert(tree));
            commit.setParentIds(Stream.of(parents).map(Commit::id).distinct().toList());
            commit.setAuthor(writer);
            commit.setCommitter(committer);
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
    public Evidence evidence() {
        return Evidence.COMMITS;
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
