package gossipkit.grading.instructor.cli;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes repositories with git itself, and marks them. Each commit's source says what it scores. A path is relative to
 * the folder of submissions, and whoever works in a repository has the name of its folder.
 */
abstract class ClonesFixture {

    static final String COURSE = "deadline: 2027-03-01 23:59 CET, late: {perDay: 10}";
    static final String STRICT = "deadline: 2027-03-01 23:59 CET";
    static final String SOURCE = "src/VersionedRegister.java";
    static final String EARLY = "2027-02-20T10:00:00Z";

    /** The last second before the deadline. */
    static final String IN_TIME = "2027-03-01T14:59:59-08:00";

    /** The first second of late day 1. */
    static final String LATE = "2027-03-01T23:00:00Z";

    /** On late day 3. */
    static final String LATER = "2027-03-04T10:00:00Z";

    // All releases have committed with this address and date.
    private static final String KIT_MAIL = "user.email=gossip-kit@example.invalid";
    private static final String KIT_DATE = "2026-01-01T00:00:00Z";

    @TempDir
    Path folder;

    String adjust(String table) throws IOException {
        return tableOption("adjust", table);
    }

    String roster(String table) throws IOException {
        return tableOption("roster", table);
    }

    String groups(String table) throws IOException {
        return tableOption("groups", table);
    }

    private String tableOption(String option, String table) throws IOException {
        return "--" + option + "=" + Files.writeString(folder.resolve(option + ".csv"), table);
    }

    void handOut(String... clones) throws Exception {
        git("../handout", EARLY, "init");
        edit("../handout", 10);
        commitAsKit("../handout");
        handOutTo(clones);
    }

    void handOutTo(String... clones) throws Exception {
        for (String clone : clones) {
            git(clone, EARLY, "clone", folder.resolve("handout").toString(), ".");
        }
    }

    /** Tells the kit of the commits that these repositories have by now, as {@code collect --handout} does. */
    void knowHandout(String... repositories) throws Exception {
        CollectedFolder records = new CollectedFolder(pathOf("."));
        String shared = records.sharedRepository().toString();
        git(shared, EARLY, "init", "--bare");
        StringBuilder tips = new StringBuilder();
        for (String repository : repositories) {
            git(shared, EARLY, "fetch", urlOf(repository));
            tips.append(head(repository)).append('\n');
        }
        Files.writeString(records.handoutRecord(), tips);
    }

    /** Clones the learners' repositories anew, which leaves their reflogs behind. */
    void cloneAnew(String... names) throws Exception {
        for (String name : names) {
            git(name, LATER, "clone", "../../" + name, ".");
        }
    }

    /** As {@code handout --update} does it: the kit continues its own commit, and merges that. */
    void update(String repository) throws Exception {
        git(repository, LATER, "checkout", "-b", "kit", git(repository, LATER, "rev-list", "--max-parents=0", "HEAD"));
        write(repository + "/NextLab.java", "class NextLab {}");
        commitAsKit(repository);
        git(repository, LATER, "checkout", "-");
        git(repository, KIT_DATE, "-c", KIT_MAIL, "merge", "--no-edit", "kit");
    }

    void commitAsKit(String repository) throws Exception {
        git(repository, EARLY, "add", ".");
        git(repository, KIT_DATE, "-c", KIT_MAIL, "commit", "--allow-empty", "-m", "Hand out");
    }

    /** Leaves the starter checked out, and returns the punctual commit of the branch {@code work}. */
    String workOnABranch(String clone) throws Exception {
        commit(clone, 10, EARLY);
        git(clone, EARLY, "checkout", "-b", "work");
        commit(clone, 90, IN_TIME);
        git(clone, IN_TIME, "checkout", "-");
        return git(clone, IN_TIME, "rev-parse", "work");
    }

    String mark(String course, String... options) {
        return markAt(EARLY, course, options);
    }

    /** Runs a batch at that time, and returns the screen. */
    String markAt(String time, String course, String... options) {
        return DownloadsTest.mark(CourseLabs.of("versions", course), pathOf("."), Instant.parse(time), options);
    }

    String markAfterForgetting(String option, String course) {
        return StoredScores.batch(
                CourseLabs.of("versions", course), pathOf("."), folder.resolve("out"), List.of("--forget=" + option));
    }

    String noteOn(String clone) throws IOException {
        return Files.readString(folder.resolve("out/" + clone + ".note"));
    }

    Stream<String> marks() {
        return Table.cellsOf(folder.resolve("out/final.csv"), "learner", "final").stream()
                .map(row -> row.get(1));
    }

    Path pathOf(String name) {
        return folder.resolve("in").resolve(name).normalize();
    }

    /** Git ignores {@code --depth} and {@code --filter} for a mere path. */
    String urlOf(String repository) {
        return pathOf(repository).toUri().toString();
    }

    void write(String file, String text) {
        OutputFolder.writeFile(pathOf(file), text);
    }

    void edit(String clone, int score) {
        write(clone + "/" + SOURCE, StoredScores.source(score));
    }

    void commit(String clone, int score, String time) throws Exception {
        edit(clone, score);
        commitAll(clone, time);
    }

    void commitTypo(String clone, int score, String time) throws Exception {
        write(clone + "/" + SOURCE, StoredScores.withTypo(StoredScores.source(score)));
        commitAll(clone, time);
    }

    void commitAs(String author, String clone, int score, String time) throws Exception {
        edit(clone, score);
        git(clone, time, "commit", "-am", "Work", "--author", author);
    }

    void commitAll(String clone, String time) throws Exception {
        if (Files.notExists(pathOf(clone + "/.git"))) {
            git(clone, time, "init");
        }
        git(clone, time, "add", ".");
        git(clone, time, "commit", "-m", "Work");
    }

    void addSubmodule(String clone, String repository) throws Exception {
        git(clone, IN_TIME, "-c", "protocol.file.allow=always", "submodule", "add", urlOf(repository), "lab");
        commitAll(clone, IN_TIME);
    }

    String head(String clone) throws Exception {
        return git(clone, EARLY, "rev-parse", "HEAD");
    }

    String git(String clone, String time, String... arguments) throws Exception {
        return outputOf(gitCommand(clone, time, arguments));
    }

    String gitWithInput(String clone, String input, String... arguments) throws Exception {
        Path file = Files.writeString(folder.resolve("input"), input);
        return outputOf(gitCommand(clone, EARLY, arguments).redirectInput(file.toFile()));
    }

    private ProcessBuilder gitCommand(String clone, String time, String... arguments) throws IOException {
        Path repository = Files.createDirectories(pathOf(clone));
        String user = repository.getFileName().toString();
        ProcessBuilder git = new ProcessBuilder(
                        "git", "-c", "user.name=" + user, "-c", "user.email=" + user + "@uni.example")
                .directory(repository.toFile())
                .redirectErrorStream(true);
        git.command().addAll(List.of("-c", "maintenance.auto=false", "-c", "init.defaultBranch=main"));
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        git.environment().put("GIT_AUTHOR_DATE", time);
        git.environment().put("GIT_COMMITTER_DATE", time);
        git.environment().put("GIT_CONFIG_GLOBAL", folder.resolve("none").toString());
        return git;
    }

    private static String outputOf(ProcessBuilder git) throws Exception {
        Process process = git.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
