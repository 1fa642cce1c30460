package gossipkit.grading.instructor.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.lab.CourseLabs;
import gossipkit.grading.core.lab.Lab;
import gossipkit.grading.gradebook.table.Table;
import gossipkit.grading.instructor.authoring.KitProcess;
import gossipkit.grading.instructor.cli.StoredScores;
import gossipkit.grading.instructor.cli.term.Term.Upload;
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

    /** A learner's row of final.csv, and whether the screen names them. */
    record Outcome(String score, String mark, String remark, boolean onScreen) {
        boolean isListed() {
            return mark.isEmpty() || remark.contains("check: ");
        }

        boolean reaches(String other) {
            return !mark.isEmpty() && Double.parseDouble(mark) >= Double.parseDouble(other);
        }

        /** A notice about something else, such as an unused cell, would not lead the teacher to the work. */
        boolean isListedForACommit() {
            return remark.matches(".*check: .*(commit|merge).*");
        }
    }

    private final String settings;
    private final Map<Story, List<Upload>> works = new EnumMap<>(Story.class);
    private final Term term;
    private final Path folder;
    private final boolean atDeadline;
    private final Lab lab;

    GitTerm(long seed, boolean atDeadline, List<Story> stories, Path folder) throws IOException {
        this(seed, new SplittableRandom(seed), atDeadline, stories, folder);
    }

    GitTerm(long seed, RandomGenerator naming, boolean atDeadline, List<Story> stories, Path folder)
            throws IOException {
        this.term = new Term(seed);
        this.folder = folder;
        this.atDeadline = atDeadline;
        settings = "deadline: '%s %s', late: {grace: %dm, perDay: %d}"
                .formatted(Term.format(term.deadline, "yyyy-MM-dd HH:mm"), term.zone, GRACE_MINUTES, PER_DAY);
        lab = CourseLabs.of("versions", settings);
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
                            term,
                            random,
                            () -> names.get(naming.nextInt(names.size()))));
        }
    }

    private List<String> options(List<Cell> cells) throws IOException {
        Map<String, String> tables = new TreeMap<>(Map.of("roster", "Name,Username"));
        cells.forEach(cell -> tables.put(cell.option(), cell.header()));
        for (Story story : works.keySet()) {
            tables.merge("roster", "\n" + story.learner + "," + story.login, String::concat);
            cells.forEach(cell -> tables.merge(cell.option(), "\n" + cell.row(story.login, term), String::concat));
        }
        List<String> options = new ArrayList<>(atDeadline ? List.of("--at-deadline") : List.of());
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
            outcomes.put(story, new Outcome(row.get(1), row.get(2), row.get(3), screen.contains(story.learner)));
        }
        return outcomes;
    }

    /** The whole command, which also writes the cohort report. It really grades, so all the code scores 0. */
    Listings command(List<Cell> cells) throws IOException {
        Path out = Files.createTempDirectory(folder, "out");
        OutputFolder.writeFile(folder.resolve("course/course.yaml"), "labs: {versions: {" + settings + "}}");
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
        List<String> scores = new ArrayList<>(List.of("", "0.0"));
        works.get(story).forEach(work -> scores.add(work.score() + ".0"));
        return scores;
    }

    /** The mark for the latest punctual work on any branch, if there is such work. Typed days accept late work. */
    Optional<String> markBeyondDoubt(Story story, List<Cell> cells) {
        Optional<Integer> days = Cell.first("days", cells);
        int hours = cells.stream()
                .filter(cell -> cell.column().equals("until"))
                .mapToInt(Cell::value)
                .max()
                .orElse(0);
        int points = cells.stream()
                .filter(cell -> cell.column().equals("points"))
                .mapToInt(Cell::value)
                .sum();
        LocalDateTime end = term.deadline.plusHours(hours).plusMinutes(GRACE_MINUTES + 1);
        return Cell.first("mark", cells)
                .or(() -> works.get(story).stream()
                        .filter(work -> days.isPresent() || work.time().isBefore(end))
                        .reduce((earlier, later) -> later)
                        .map(work -> work.score() - PER_DAY * days.orElse(0) + points))
                .map(mark -> mark + ".0");
    }

    String describe(Story story, List<Cell> cells) {
        return "%s with %s, deadline %s, %s".formatted(story, cells, term.deadline, works.get(story));
    }
}
