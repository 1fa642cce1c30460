package gossipkit.grading.instructor.publish;

import gossipkit.grading.core.base.KitCommand;
import gossipkit.grading.core.base.KitVersion;
import gossipkit.grading.core.base.UsageError;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.core.lab.Labs;
import gossipkit.grading.core.process.Program;
import gossipkit.grading.core.submission.ProjectPlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The git repository of a handout that is to be updated. Tells which files the kit may replace or delete. */
public final class HandoutRepository {

    private static final Pattern STARTER = Pattern.compile("exercise/src/main/java/gossipkit/exercise/([a-z]+)/.*");
    /** Files other than the starter that learners edit, once they have them. */
    private static final Pattern LEARNER_FILES = Pattern.compile(
            "\\.gitignore|\\.(run|vscode)/.*|exercise/(src/test/.*|(.*/)?quiz\\.txt|(.*/)?scenarios/.*)");
    /** Files that an update may delete. Others may be the instructor's, if the history was squashed. */
    private static final Pattern REMOVABLE = Pattern.compile("(exercise|tests)/.*|LICENSE");

    /** Matches all folders of a path. Group 1 is the folder of an imported project, if any. */
    private static final String BELOW_PROJECT = "^(labs/[^/]+/)?(?:.*/)?";

    private final Path folder;
    private final Git git;
    /** The last commit that the kit made, on which an update builds. */
    private final String base;

    private final List<String> baseFiles;
    private final Map<String, ProjectPlace> places;
    private final List<Lab> labs;

    /**
     * Opens it, and undoes an update that was killed.
     *
     * @throws UsageError if the folder is no handout, or is in a state in which it cannot be updated
     */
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
        fastForward().recover();
        if (!git.run("status", "--porcelain", "--untracked-files=no", "--", "grading/jars")
                .isEmpty()) {
            throw refusal("files of its grader are changed or missing. Run git checkout HEAD -- grading/jars there");
        }
        if (!git.run("status", "--porcelain", "--untracked-files=no").isEmpty()) {
            throw refusal("it has changes that are not committed. Commit or discard them first");
        }
        labs = findLabs();
    }

    /** Whether the handout was written with {@code --course}. */
    public boolean hasCourse() {
        return baseFiles.contains(Contents.COURSE_MARK);
    }

    /** The handout's labs, in the order in which they were handed out. */
    public List<Lab> labs() {
        return labs;
    }

    Map<String, ProjectPlace> places() {
        return places;
    }

    Git git() {
        return git;
    }

    FastForward fastForward() {
        return new FastForward(git, this::refusal);
    }

    String base() {
        return base;
    }

    /** Whether an update may delete the file: the grader, a given file, or an unneeded file of the kit's modules. */
    boolean isRemovable(String path) {
        boolean mayBeInKitModule = places.size() < labs.size()
                && places.values().stream()
                        .noneMatch(place -> !place.sources().isEmpty() && path.startsWith(place.sources()));
        boolean isNeeded = labs.stream().map(HandoutForm::of).anyMatch(form -> form.keeps(path));
        return path.startsWith("grading/")
                || isGiven(path)
                || mayBeInKitModule && !isNeeded && REMOVABLE.matcher(path).matches();
    }

    private boolean isGiven(String path) {
        return places.values().stream().anyMatch(place -> place.given().contains(path));
    }

    /** Whether a starter file has the same file name. Learners must not get a class twice after it was moved. */
    boolean hasStarterLike(String path) {
        return baseFiles.stream()
                .anyMatch(old -> !isGiven(old)
                        && old.replaceFirst(BELOW_PROJECT, "$1").equals(path.replaceFirst(BELOW_PROJECT, "$1")));
    }

    /** Whether an update must leave the path alone. A new file beside a starter could clash with a learner's. */
    boolean isLearnerOwned(String path) {
        // Many learners let git ignore this folder, and a pull overwrites an ignored file without a word.
        if (path.startsWith(".vscode/") && !baseFiles.contains(path)) {
            return true;
        }
        Matcher starter = STARTER.matcher(path);
        return starter.matches()
                ? labs.stream().anyMatch(lab -> lab.id().equals(starter.group(1)))
                : LEARNER_FILES.matcher(path).matches() && baseFiles.contains(path) && !isGiven(path);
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

    /** False for a learner's copy of a template, which an update must visit too. */
    public boolean isBegunByKit() {
        return !git.run("rev-list", "--max-parents=0", "--committer=<" + KitVersion.COMMIT_MAIL + ">", "HEAD")
                .isEmpty();
    }

    /** The kit's last commit, or else the root commit, which has the handout in a repository made from a template. */
    private String findBase() {
        String lastKitCommit = git.run(
                "rev-list", "-1", "--topo-order", "--no-merges", "--author=<" + KitVersion.COMMIT_MAIL + ">", "HEAD");
        if (lastKitCommit.isEmpty()
                && git.run("rev-parse", "--is-shallow-repository").equals("true")) {
            throw refusal("it is a shallow clone. Run git fetch --unshallow there first");
        }
        return lastKitCommit.isEmpty() ? git.run("rev-list", "-1", "--max-parents=0", "HEAD") : lastKitCommit;
    }

    private List<Lab> findLabs() {
        List<String> order = OldHandouts.orderOfLabs(git, base);
        Stream<String> inModules = baseFiles.stream()
                .map(STARTER::matcher)
                .filter(Matcher::matches)
                .map(starter -> starter.group(1))
                .distinct()
                .sorted(Comparator.comparingInt(order::indexOf));
        return Stream.concat(inModules, places.keySet().stream()).map(this::lab).toList();
    }

    private Lab lab(String name) {
        if (!Labs.has(name)) {
            throw refusal("it has the lab " + name + ", which this kit does not have. Use a kit with that lab"
                    + (hasCourse() ? ", or add the --course that has it" : ""));
        }
        return Labs.of(name);
    }

    UsageError refusal(String why) {
        return new UsageError(folder + " was not updated: " + why);
    }
}
