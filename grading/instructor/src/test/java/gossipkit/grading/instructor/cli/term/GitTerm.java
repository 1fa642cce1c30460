package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Course.Late;
import gossipkit.grading.instructor.cli.term.LearnerClone.Works;
import gossipkit.grading.instructor.cli.term.MarkModel.Evidence;
import gossipkit.grading.instructor.cli.term.MarkModel.Mark;
import gossipkit.grading.instructor.cli.term.Term.Student;
import gossipkit.grading.instructor.cli.term.Term.Team;
import gossipkit.grading.instructor.cli.term.Term.Upload;
import gossipkit.grading.instructor.clones.CollectedFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/** A finished term with one learner for each story. The teacher types the same cells for all of them. */
final class GitTerm {

    static final int GRACE_MINUTES = 15;
    private static final int PER_DAY = 10;

    /** A learner's row of final.csv, whether the screen names them, and whether a second commit was graded. */
    record Outcome(String score, String mark, String remark, boolean onScreen, boolean gradedTwice) {
        boolean isListed() {
            return mark.isEmpty() || remark.contains("check: ");
        }

        /** A notice about something else, such as an unused cell, would not lead the teacher to the work. */
        boolean isListedForACommit() {
            return remark.matches((mark.isEmpty() ? "" : ".*check: ") + ".*(commit|merge).*");
        }
    }

    final Course course;

    /** When the teacher commits to the handout. */
    final LocalDateTime publication;

    private final Map<Story, Works> works = new EnumMap<>(Story.class);
    private final MarkModel model;
    private final Path folder;
    private final Lab lab;

    GitTerm(long seed, boolean atDeadline, List<Story> stories, Path folder) throws IOException {
        this(seed, new SplittableRandom(seed), atDeadline, stories, folder);
    }

    GitTerm(long seed, RandomGenerator naming, boolean atDeadline, List<Story> stories, Path folder)
            throws IOException {
        this.folder = folder;
        Course generated = Course.generate(seed);
        Late late = new Late(GRACE_MINUTES, PER_DAY, false, Optional.empty());
        course = new Course(generated.deadline(), generated.zone(), Optional.of(late), 70, Optional.empty(), 0);
        publication = course.deadline().plusHours(seed % 2 == 0 ? 168 : 2);
        model = new MarkModel(course, Evidence.COMMITS, atDeadline ? List.of("--at-deadline") : List.of());
        lab = CourseLabs.of("versions", course.settings());
        for (Story story : stories) {
            // Odd seeds have RepoBee's layout.
            String clone = seed % 2 == 0 ? "ds-versions-" + story.login : story.login + "/" + story.login + "-versions";
            SplittableRandom random = new SplittableRandom(100 * seed + story.ordinal());
            List<String> names =
                    List.of(story.learner, story.login, Story.ON_MAIN.learner, "Teacher", "moonfish", "Gossip Kit");
            works.put(
                    story,
                    LearnerClone.write(
                            story,
                            folder.resolve("in/" + clone),
                            this,
                            random,
                            () -> names.get(naming.nextInt(names.size()))));
        }
        KnownHandout.write(folder.resolve("in"), objects -> LearnerClone.writeHandout(objects, this));
    }

    void forgetHandout() throws IOException {
        Files.delete(new CollectedFolder(folder.resolve("in")).handoutRecord());
    }

    private List<String> options(List<Cell> cells) throws IOException {
        Map<String, String> tables = new TreeMap<>(Map.of("roster", "Name,Username"));
        cells.forEach(cell -> tables.put(cell.option(), cell.header()));
        for (Story story : works.keySet()) {
            tables.merge("roster", "\n" + story.learner + "," + story.login, String::concat);
            cells.forEach(cell -> tables.merge(cell.option(), "\n" + cell.row(story.login, course), String::concat));
        }
        List<String> options = new ArrayList<>(model.flags());
        for (String option : tables.keySet()) {
            options.add("--" + option + "=" + Files.writeString(folder.resolve(option + ".csv"), tables.get(option)));
        }
        return options;
    }

    Map<Story, Outcome> batch(List<Cell> cells) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        String screen = StoredScores.batch(lab, folder.resolve("in"), out, options(cells));
        Map<String, List<String>> rows = new TreeMap<>();
        Table.cellsOf(out.resolve("final.csv"), "learner", "score", "final", "remark")
                .forEach(row -> rows.put(row.get(0), row));
        Map<Story, Outcome> outcomes = new EnumMap<>(Story.class);
        for (Story story : works.keySet()) {
            List<String> row = rows.get(story.learner);
            boolean gradedTwice = screen.lines()
                            .filter(line -> line.startsWith("graded: ") && line.contains(story.login))
                            .count()
                    > 1;
            outcomes.put(
                    story,
                    new Outcome(row.get(1), row.get(2), row.get(3), screen.contains(story.learner), gradedTwice));
        }
        return outcomes;
    }

    /** The whole command, which also writes the cohort report. It really grades, so all the code scores 0. */
    Listings command(List<Cell> cells) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), "labs: {versions: {" + course.settings() + "}}");
        List<String> arguments =
                new ArrayList<>(List.of("batch", folder.resolve("in").toString(), "--out=" + out, "--lab=versions"));
        arguments.addAll(
                List.of("--course=" + folder.resolve("course"), "--no-mutants", "--isolation=none", "--jobs=1"));
        arguments.addAll(options(cells));
        Process kit = new ProcessBuilder(KitProcess.command(List.of("-XX:TieredStopAtLevel=1"), arguments))
                .redirectErrorStream(true)
                .start();
        String screen = new String(kit.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kit.onExit().join().exitValue()).as(screen).isZero();
        return new Listings(screen, out);
    }

    /** The scores of the learner's own versions, of the starter, and of nothing. */
    List<String> ownScores(Story story) {
        List<String> scores = new ArrayList<>(List.of(""));
        works.get(story).onAnyBranch().forEach(work -> scores.add(work.score() + ".0"));
        return scores;
    }

    /** The mark for the history that is checked out, or an empty text if there is none, as where only another branch earns points. */
    String mark(Story story, List<Cell> cells) {
        List<Upload> checkedOut = works.get(story).checkedOut();
        boolean earnsNothing = checkedOut.getLast().score() == Upload.STARTER
                && cells.stream().noneMatch(cell -> cell.column().equals("mark"));
        return earnsNothing && works.get(story).onAnyBranch().size() > checkedOut.size()
                ? ""
                : markOf(story, checkedOut, cells).map(Mark::points).orElse("");
    }

    /**
     * Whether the learner would gain if all branches counted, with the dates from before a squash. Late days that the
     * teacher has typed are about the newest code.
     */
    boolean otherWorkGains(Story story, List<Cell> cells) {
        List<Upload> all = works.get(story).onAnyBranch();
        List<Upload> other = cells.stream().anyMatch(Cell::isLateDays) ? List.of(all.get(all.size() - 1)) : all;
        return markOf(story, other, cells).map(Mark::tenths).orElse(-1)
                > markOf(story, works.get(story).checkedOut(), cells)
                        .map(Mark::tenths)
                        .orElse(-1);
    }

    private Optional<Mark> markOf(Story story, List<Upload> commits, List<Cell> cells) {
        Student student = new Student(
                "",
                0,
                new Team("", 0, new ArrayList<>(), commits, works.get(story).rivals(), List.of()));
        student.team.members().add(student);
        cells.forEach(cell -> cell.applyTo(student, model));
        return model.of(student).mark();
    }

    String describe(Story story, List<Cell> cells) {
        return "%s with %s, deadline %s, %s".formatted(story, cells, course.deadline(), works.get(story));
    }
}
