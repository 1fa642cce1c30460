package gossipkit.grading.instructor.publish;

import gossipkit.grading.cli.Starters;
import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.TemporaryFolder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.KitFolder;
import gossipkit.grading.core.submission.ProjectPlace;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A handout that was written earlier, and may have commits of the instructor's by now. An update is a commit on top of
 * the kit's last one, merged into the current branch: so git keeps the instructor's changes, and learners can pull.
 */
public final class HandoutRepository {

    private static final Pattern STARTER = Pattern.compile("exercise/src/main/java/gossipkit/exercise/([a-z]+)/.*");
    /** Learners edit these too, once they have them. */
    private static final Pattern EDITED = Pattern.compile(
            "\\.gitignore|\\.(run|vscode)/.*|exercise/(src/test/.*|(.*/)?quiz\\.txt|(.*/)?scenarios/.*)");
    /** Files elsewhere may be the instructor's, in a history that was squashed. */
    private static final Pattern REMOVABLE = Pattern.compile("(exercise|tests)/.*|LICENSE");

    /** Matches the folders of a path; its group is that of a project. */
    private static final String BELOW_PROJECT = "^(labs/[a-z]+/)?(?:.*/)?";

    private final Path folder;
    private final Git git;
    /** The kit's last commit. */
    private final String base;

    private final List<String> baseFiles;
    private final Map<String, ProjectPlace> places;
    private final List<Lab> labs;

    /**
     * What an update did.
     *
     * @param commit the new head of the branch; empty if the handout was up to date
     * @param changed how many files were added, changed or removed
     * @param kept the learners' files of which this kit has another version
     */
    public record Update(Optional<String> commit, int changed, List<String> kept) {}

    /** @throws UsageError if the folder is no handout, or is in a state in which it cannot be updated */
    public HandoutRepository(Path folder) {
        this.folder = folder;
        this.git = new Git(folder);
        requireRepository();
        base = findBase();
        baseFiles = git.filesOf(base);
        places = baseFiles.contains(ProjectPlace.FILE)
                ? ProjectPlace.parse(git.run("show", base + ":" + ProjectPlace.FILE))
                : Map.of();
        if (!baseFiles.contains(KitCommand.SCRIPT)
                || places.isEmpty() && baseFiles.stream().anyMatch(path -> path.startsWith("solution/"))) {
            throw refusal("it is not a handout. Name the folder that kit handout wrote, or a clone of it");
        }
        if (!git.attempt("symbolic-ref", "--quiet", "HEAD").succeeded()) {
            throw refusal("no branch is checked out. Switch to the branch that learners pull");
        }
        if (!git.run("status", "--porcelain", "--untracked-files=no").isEmpty()) {
            throw refusal("it has changes that are not committed. Commit or discard them first");
        }
        labs = findLabs();
    }

    /** Whether it was handed out with {@code --course}. */
    public boolean hasCourse() {
        return baseFiles.contains(Contents.COURSE_MARK);
    }

    /** The labs that it has, in the order of its first page. */
    public List<Lab> labs() {
        return labs;
    }

    /** Where it has teachers' projects, by lab. */
    Map<String, ProjectPlace> places() {
        return places;
    }

    /**
     * Commits those files of a new handout that are not the learners', or changes nothing.
     *
     * @param starters the paths of the files that learners edit in teachers' projects
     */
    Update update(SortedMap<String, byte[]> files, List<String> starters, List<Lab> allLabs) throws IOException {
        try (TemporaryFolder scratch = TemporaryFolder.create("handout")) {
            Path tree = Files.createDirectory(scratch.path().resolve("tree"));
            Git staging = new Git(
                    tree,
                    Map.of(
                            "GIT_DIR", git.run("rev-parse", "--absolute-git-dir"),
                            "GIT_WORK_TREE", tree.toString(),
                            "GIT_INDEX_FILE", scratch.path().resolve("index").toString()));
            staging.run("read-tree", base);
            staging.run("checkout-index", "--all");
            SortedMap<String, byte[]> ofKit = new TreeMap<>(files);
            ofKit.keySet().removeIf(path -> isLearners(path) || starters.contains(path) && hasStarterLike(path));
            replaceKitFiles(tree, ofKit);
            ofKit.keySet().forEach(files::remove);
            List<String> kept = differing(tree, files);
            staging.addAll(Handout.executables(ofKit));
            String treeId = staging.run("write-tree");
            int changed = git.paths("diff-tree", "-r", "--name-only", "-z", base, treeId)
                    .size();
            if (changed == 0) {
                return new Update(Optional.empty(), 0, kept);
            }
            merge(git.run("commit-tree", "-p", base, "-m", message(allLabs), treeId));
            return new Update(Optional.of(git.run("rev-parse", "HEAD")), changed, kept);
        }
    }

    private void replaceKitFiles(Path tree, SortedMap<String, byte[]> files) throws IOException {
        keepStarterChecksums(new Starters(new KitFolder(tree)), files);
        for (String path : baseFiles) {
            if (!isLearners(path) && isRemovable(path)) {
                Files.delete(tree.resolve(path));
            }
        }
        Handout.write(files, tree);
    }

    private boolean isRemovable(String path) {
        boolean hasModules = places.size() < labs.size()
                && places.values().stream()
                        .noneMatch(place -> !place.sources().isEmpty() && path.startsWith(place.sources()));
        // Learners' classes need the given types of a lab of release 1.2.0, even if it was imported anew.
        boolean isNeeded = labs.stream()
                .anyMatch(lab ->
                        lab.isProject() && path.matches("exercise/src/main/(resources|java/gossipkit/" + lab + ")/.*"));
        return path.startsWith("grading/")
                || isGiven(path)
                || hasModules && !isNeeded && REMOVABLE.matcher(path).matches();
    }

    private boolean isGiven(String path) {
        return places.values().stream().anyMatch(place -> place.given().contains(path));
    }

    /** By the file's name: if the teacher has moved it, learners must not get the class twice. */
    private boolean hasStarterLike(String path) {
        return baseFiles.stream()
                .anyMatch(old -> !isGiven(old)
                        && old.replaceFirst(BELOW_PROJECT, "$1").equals(path.replaceFirst(BELOW_PROJECT, "$1")));
    }

    /** The learners' files that were left as they are, although the kit has another version. */
    private static List<String> differing(Path tree, SortedMap<String, byte[]> files) throws IOException {
        SortedMap<String, byte[]> differing = new TreeMap<>(files);
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Path old = tree.resolve(file.getKey());
            if (Files.exists(old)
                    && TextFile.contentOf(old)
                            .lines()
                            .toList()
                            .equals(TextFile.decode(file.getValue()).lines().toList())) {
                differing.remove(file.getKey());
            }
        }
        return List.copyOf(differing.keySet());
    }

    /** Starters stay as they were handed out. With this kit's checksums, their labs could look begun. */
    private void keepStarterChecksums(Starters earlier, SortedMap<String, byte[]> files) throws IOException {
        Map<String, String> kept = new TreeMap<>();
        for (Lab lab : labs) {
            earlier.handedOut(lab).ifPresent(checksum -> kept.put(lab.id(), checksum));
        }
        String text = Pattern.compile("(?m)^([a-z]+)=(.*)")
                .matcher(new String(files.get(Starters.FILE), StandardCharsets.UTF_8))
                .replaceAll(line -> "$1=" + kept.getOrDefault(line.group(1), line.group(2)));
        files.put(Starters.FILE, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Not even a new file goes beside a starter: a learner may have a helper class of that name. */
    private boolean isLearners(String path) {
        Matcher starter = STARTER.matcher(path);
        return starter.matches()
                ? labs.stream().anyMatch(lab -> lab.id().equals(starter.group(1)))
                : EDITED.matcher(path).matches() && baseFiles.contains(path) && !isGiven(path);
    }

    private String message(List<Lab> allLabs) {
        String added =
                allLabs.stream().filter(lab -> !labs.contains(lab)).map(Lab::id).collect(Collectors.joining(", "));
        return (places.isEmpty() ? "Update to Gossip Kit " + KitVersion.text() : "Update the handout")
                + (added.isEmpty() ? "" : " and add " + added);
    }

    private void merge(String commit) {
        String message = places.isEmpty() ? "Merge Gossip Kit " + KitVersion.text() : "Merge the updated handout";
        Program.Result merge = git.attempt("merge", "--ff", "--no-overwrite-ignore", "--quiet", "-m", message, commit);
        if (merge.succeeded()) {
            return;
        }
        List<String> conflicts = git.paths("diff", "--name-only", "--diff-filter=U", "-z");
        if (git.attempt("rev-parse", "--quiet", "--verify", "MERGE_HEAD").succeeded()) {
            git.run("merge", "--abort");
        }
        throw refusal(
                conflicts.isEmpty()
                        ? "git says: " + merge.output().replaceAll("\\s+", " ")
                        : "your own commits and the new kit both change " + String.join(", ", conflicts)
                                + ". Run git merge " + commit + " there, resolve the conflicts, and commit");
    }

    private void requireRepository() {
        if (!Git.isInstalled()) {
            throw refusal("git is not installed. " + KitCommand.of("doctor") + " shows how to get it");
        }
        if (!Files.exists(folder.resolve(".git"))) {
            throw refusal("it is not a git repository. Name the folder that kit handout wrote, or a clone of it");
        }
        Program.Result head = git.attempt("rev-parse", "--verify", "HEAD");
        if (!head.succeeded()) {
            throw refusal("git finds no commit in it: " + head.output());
        }
    }

    /** A repository that was made from a template has the handout in a first commit by somebody else. */
    private String findBase() {
        String ofKit = git.run("rev-list", "-1", "--topo-order", "--no-merges", "--author=<" + Git.MAIL + ">", "HEAD");
        if (ofKit.isEmpty() && git.run("rev-parse", "--is-shallow-repository").equals("true")) {
            throw refusal("it is a shallow clone. Run git fetch --unshallow there first");
        }
        return ofKit.isEmpty() ? git.run("rev-list", "-1", "--max-parents=0", "HEAD") : ofKit;
    }

    private List<Lab> findLabs() {
        String firstPage = git.attempt("show", base + ":README.md").output();
        Stream<String> inModules = baseFiles.stream()
                .map(STARTER::matcher)
                .filter(Matcher::matches)
                .map(starter -> starter.group(1))
                .distinct()
                .sorted(Comparator.comparingInt(name -> firstPage.indexOf("| `" + name + "` |")));
        return Stream.concat(inModules, places.keySet().stream()).map(this::lab).toList();
    }

    private Lab lab(String name) {
        if (!Labs.has(name)) {
            throw refusal("it has the lab " + name + ", which this kit does not have. Use a kit with that lab"
                    + (hasCourse() ? ", or add the --course that has it" : ""));
        }
        if (places.containsKey(name) && !Labs.of(name).isProject()) {
            throw refusal("it has the lab " + name + " as a project, and this course has another lab of that name");
        }
        return Labs.of(name);
    }

    private UsageError refusal(String why) {
        return new UsageError(folder + " was not updated: " + why);
    }
}
