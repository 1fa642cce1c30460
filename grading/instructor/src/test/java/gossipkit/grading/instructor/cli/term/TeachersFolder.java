package gossipkit.grading.instructor.cli.term;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Hosted.State;
import gossipkit.grading.instructor.cli.term.PushedTerm.Decision;
import gossipkit.grading.instructor.cli.term.PushedTerm.Looks;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.clones.CollectedRepository.Owner;
import gossipkit.grading.instructor.clones.Look;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.lib.TreeFormatter;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;

/** The teacher's copies of a term's repositories, either collected or plain clones, and the batches on them. */
final class TeachersFolder {

    /** A learner's row of final.csv. The result has the mark and the pass, or is empty. */
    record Row(String submission, String mark, String result, String remark) {}

    record Results(Map<String, Row> rows, Listings listings) {}

    private final PushedTerm term;
    private final Path folder;
    private final Path in;
    private final Lab lab;
    private final Map<Revision, ObjectId> ids = new HashMap<>();

    TeachersFolder(PushedTerm term, Path folder) throws IOException {
        this.term = term;
        this.folder = folder;
        in = folder.resolve("in");
        lab = CourseLabs.of("versions", term.course.settings());
        if (term.handoutIsKnown) {
            KnownHandout.write(in, objects -> {
                insert(objects, term.handout);
                return insert(objects, term.solution);
            });
        }
    }

    void update(LocalDateTime now) throws IOException {
        for (Hosted repository : term.repositories) {
            update(repository, now);
        }
    }

    void update(Hosted hosted, LocalDateTime now) throws IOException {
        Path clone = in.resolve(hosted.folder());
        Sightings seen = new Sightings(term, hosted, now);
        try (Repository repository =
                        new FileRepositoryBuilder().setWorkTree(clone.toFile()).build();
                ObjectInserter objects = repository.newObjectInserter()) {
            if (!repository.getObjectDatabase().exists()) {
                repository.create();
            }
            for (Revision commit : seen.commits) {
                insert(objects, commit);
            }
        }
        if (term.looks == Looks.NONE) {
            checkOut(hosted.at(now), clone);
        } else {
            recordLooks(hosted, now);
        }
    }

    private void checkOut(State state, Path clone) {
        Revision head = state.tips().get(Hosted.MAIN);
        hashesOf(state)
                .forEach((branch, hash) ->
                        OutputFolder.writeFile(clone.resolve(".git/refs/remotes/origin/" + branch), hash + "\n"));
        OutputFolder.writeFile(
                clone.resolve(".git/refs/heads/main"), ids.get(head).name() + "\n");
        OutputFolder.writeFile(clone.resolve(".git/HEAD"), "ref: refs/heads/main\n");
        OutputFolder.writeFile(clone.resolve(Site.FILE), sourceOf(head));
    }

    private void recordLooks(Hosted hosted, LocalDateTime now) {
        String url = "git@host.invalid:" + hosted.folder();
        Owner owner = new Owner(hosted.owner(), List.of(hosted.login()), Optional.of(hosted.login()));
        CollectedRepository record =
                new CollectedRepository(url, List.of(owner), Optional.empty(), List.of(), Optional.empty());
        for (State state : term.seen(hosted, now)) {
            Instant time = instantOf(state.time());
            record = record.withLook(url, new Look(time, time, Hosted.MAIN, hashesOf(state), new TreeMap<>()));
        }
        new CollectedFolder(in).write(hosted.folder(), record);
    }

    private SortedMap<String, String> hashesOf(State state) {
        SortedMap<String, String> hashes = new TreeMap<>();
        state.tips().forEach((branch, tip) -> hashes.put(branch, ids.get(tip).name()));
        return hashes;
    }

    private ObjectId insert(ObjectInserter objects, Revision revision) throws IOException {
        TreeFormatter tree = new TreeFormatter();
        byte[] source = sourceOf(revision).getBytes(StandardCharsets.UTF_8);
        tree.append(Site.FILE, FileMode.REGULAR_FILE, objects.insert(Constants.OBJ_BLOB, source));
        CommitBuilder commit = new CommitBuilder();
        commit.setTreeId(objects.insert(tree));
        commit.setParentIds(revision.parents.stream().map(ids::get).toList());
        commit.setAuthor(person(revision.author, revision.dates.written()));
        commit.setCommitter(person(revision.author, revision.dates.committed()));
        commit.setMessage(revision.label + "\n");
        ids.put(revision, objects.insert(commit));
        return ids.get(revision);
    }

    /** A commit that keeps its parent's code adds a comment. */
    private static String sourceOf(Revision commit) {
        boolean keepsCode =
                commit.parents.size() == 1 && commit.parents.getFirst().code.equals(commit.code);
        return keepsCode ? sourceOf(commit.parents.getFirst()) + "\n// tidied\n" : commit.code.source();
    }

    private PersonIdent person(String name, LocalDateTime time) {
        return new PersonIdent(name, name.replace(' ', '.') + "@home.example", instantOf(time), ZoneOffset.ofHours(-8));
    }

    private Instant instantOf(LocalDateTime time) {
        return time.atZone(term.course.zone()).toInstant();
    }

    /** Runs a batch at that time, into the results folder with that name. */
    Results batch(String name, LocalDateTime now) throws IOException {
        List<Student> inTeams = term.students.stream()
                .filter(student -> !student.team.name().isEmpty())
                .toList();
        List<String> options = new ArrayList<>(term.marks.flags());
        options.add(option("roster", Site.table("Name,Username", term.students, one -> one.name + "," + one.login())));
        options.add(option("groups", Site.table("name,group", inTeams, one -> one.login() + "," + one.team.name())));
        options.add(option("adjust", Site.table("name,until,commit,submission", term.students, this::adjustment)));
        Path out = folder.resolve(name);
        String screen = StoredScores.batch(lab, in, out, options, instantOf(now));
        Map<String, Row> rows = new TreeMap<>();
        for (List<String> cells :
                Table.cellsOf(out.resolve("final.csv"), "learner", "submission", "final", "passed", "remark")) {
            String result = (cells.get(2) + " " + cells.get(3)).strip();
            rows.put(cells.getFirst(), new Row(cells.get(1), cells.get(2), result, cells.getLast()));
        }
        return new Results(rows, new Listings(screen, out));
    }

    private String option(String name, String table) throws IOException {
        return "--" + name + "=" + Files.writeString(folder.resolve(name + ".csv"), table);
    }

    private String adjustment(Student student) {
        String until = student.extension
                .map(time -> Term.format(time, "yyyy-MM-dd HH:mm"))
                .orElse("");
        String decision = switch (term.decisions.get(student.team)) {
            case null -> ",";
            case Decision.OfCommit(Revision commit) -> ids.get(commit).name() + ",";
            case Decision.OfBranch(String branch) -> branch + ",";
            case Decision.OfSubmission(Hosted named) -> "," + named.folder();
        };
        return until.isEmpty() && decision.equals(",") ? "" : String.join(",", student.login(), until, decision);
    }
}
