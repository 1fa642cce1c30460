package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.output.Statistic;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.report.text.Columns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The figures of a comparison, for the terminal, the page and JSON alike.
 *
 * @param key the compared option; empty if only subjects are compared
 */
public record ComparisonTable(Optional<String> key, List<Candidate> candidates, List<Line> lines) {

    /** Follows a value that is the best. */
    public static final String BEST = "*";

    /** @param figure empty if this candidate has no such figure */
    public record Cell(Optional<ComparedFigure> figure, boolean best) {

        public String text() {
            return figure.map(ComparedFigure::text).orElse("") + (best ? " " + BEST : "");
        }
    }

    /** One figure, with a cell for each candidate. {@code heading} is that of its {@link CrashDrill}, or empty. */
    public record Line(String id, String heading, String title, List<Cell> cells) {

        /** Whether it belongs to the line or the heading above it. */
        public boolean isDetail() {
            return title.startsWith(" ") || !heading.isEmpty();
        }
    }

    public static ComparisonTable of(Optional<String> key, List<Candidate> candidates) {
        List<String> kinds = candidates.stream()
                .flatMap(candidate -> candidate.runs().stream())
                .flatMap(run -> run.counts().traffic().sent().keySet().stream())
                .distinct()
                .toList();
        List<Map<String, ComparedFigure>> columns = candidates.stream()
                .map(candidate -> figuresOf(candidate, kinds))
                .toList();
        Map<String, ComparedFigure> all = new LinkedHashMap<>();
        columns.forEach(column -> column.forEach(all::putIfAbsent));
        return new ComparisonTable(
                key,
                candidates,
                all.values().stream().map(figure -> lineOf(figure, columns)).toList());
    }

    private static Map<String, ComparedFigure> figuresOf(Candidate candidate, List<String> kinds) {
        Map<String, ComparedFigure> byId = new LinkedHashMap<>();
        Stream.concat(LabFigures.of(candidate.runs(), kinds).stream(), candidate.siteFigures().stream())
                .forEach(figure -> byId.putIfAbsent(figure.id(), figure));
        return byId;
    }

    private static Line lineOf(ComparedFigure figure, List<Map<String, ComparedFigure>> columns) {
        List<Optional<ComparedFigure>> figures = columns.stream()
                .map(column -> Optional.ofNullable(column.get(figure.id())))
                .toList();
        List<Integer> best = figures.contains(Optional.empty())
                ? List.of()
                : bestOnEachSeed(figures.stream().map(Optional::orElseThrow).toList());
        List<Cell> cells = IntStream.range(0, figures.size())
                .mapToObj(column -> new Cell(figures.get(column), best.contains(column)))
                .toList();
        return new Line(figure.id(), figure.heading(), figure.title(), cells);
    }

    /** The places of the best figures, if there are several seeds, all have the same best ones, and not all are best. */
    static List<Integer> bestOnEachSeed(List<ComparedFigure> figures) {
        int seeds = figures.getFirst().bySeed().size();
        List<List<Integer>> verdicts = IntStream.range(0, seeds)
                .mapToObj(seed -> bestOn(seed, figures))
                .distinct()
                .toList();
        return seeds > 1 && verdicts.size() == 1 && verdicts.getFirst().size() < figures.size()
                ? verdicts.getFirst()
                : List.of();
    }

    /** None if a figure cannot be ranked, since the minimum is then NaN. */
    private static List<Integer> bestOn(int seed, List<ComparedFigure> figures) {
        double best =
                figures.stream().mapToDouble(figure -> figure.rank(seed)).min().orElseThrow();
        return IntStream.range(0, figures.size())
                .filter(place -> figures.get(place).rank(seed) == best)
                .boxed()
                .toList();
    }

    boolean comparesSubjects() {
        return candidates.stream().map(Candidate::subject).distinct().count() > 1;
    }

    /** What tells that candidate from the others: {@code solution}, {@code fanout 3}, or both. */
    public String labelOf(Candidate candidate) {
        Stream<String> subject = comparesSubjects() ? Stream.of(candidate.subject()) : Stream.empty();
        Stream<String> setting = candidate.value().map(value -> key.orElseThrow() + " " + value).stream();
        return Harmless.line(Stream.concat(subject, setting).collect(Collectors.joining(", ")), Harmless.CHARS_MAX);
    }

    /** Whether that line is the first below its heading. */
    public boolean beginsSection(int line) {
        return line > 0 && !lines.get(line).heading().equals(lines.get(line - 1).heading());
    }

    /** How to read the table, a sentence each. */
    public List<String> notes() {
        int seeds = candidates.getFirst().runs().size();
        List<String> notes = new ArrayList<>();
        notes.add(
                seeds == 1
                        ? "The figures of one seed, which cannot tell what is best."
                        : "The median of " + seeds + " seeds; in brackets, from 5 % to 95 % of them.");
        if (seeds > 1) {
            notes.add(BEST + " marks the best value of a line, if each seed has the same best ones.");
        }
        notes.add("Messages count for the whole run.");
        if (seeds % 2 == 0) {
            notes.add("Of two middle values, the lower one is the median.");
        }
        if (lines.stream().anyMatch(line -> line.id().startsWith("false.deaths"))) {
            notes.add("A false death counts once, however many members declare it.");
        }
        if (lines.stream().anyMatch(line -> line.id().startsWith("rounds."))) {
            notes.add("Rounds count from the last news.");
        }
        if (lines.stream().anyMatch(line -> line.id().startsWith("detection."))) {
            notes.add("A run with several crashes counts its median crash.");
        }
        if (hasWord(Statistic.NOT_YET)) {
            notes.add(Statistic.NOT_YET_NOTE);
        }
        if (hasWord(Statistic.SKIPPED)) {
            notes.add(Statistic.SKIPPED_NOTE);
        }
        if (lines.stream().anyMatch(line -> !line.heading().isEmpty())) {
            notes.addAll(notesOnDrills());
        }
        return notes;
    }

    /** How each candidate's first run has ended, if the lab tells that in words. */
    public List<String> outcomes() {
        return candidates.stream()
                .flatMap(candidate -> outcomeOf(candidate).stream())
                .toList();
    }

    private List<String> outcomeOf(Candidate candidate) {
        ClusterRun first = candidate.runs().getFirst();
        return first.counts().outcome().stream()
                .map(sentence -> labelOf(candidate) + ", seed "
                        + first.scenario().settings().seed() + ": " + sentence)
                .toList();
    }

    private static List<String> notesOnDrills() {
        return List.of(
                "Each \"if\" has runs of its own, without the faults of the scenario. The crash comes after "
                        + CrashDrill.CRASH_AT.toSeconds() + " s.",
                "These runs end when all members agree, or after " + CrashDrill.LENGTH.toSeconds()
                        + " s. In a flat cluster, a bridge is a member like any other.");
    }

    private boolean hasWord(String word) {
        return lines.stream()
                .flatMap(line -> line.cells().stream())
                .anyMatch(cell -> cell.text().contains(word));
    }

    /** The table and its notes for a terminal. */
    public String text() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(row("", candidates.stream().map(this::labelOf)));
        for (int index = 0; index < lines.size(); index++) {
            Line line = lines.get(index);
            if (beginsSection(index)) {
                rows.add(row(line.heading(), candidates.stream().map(_ -> "")));
            }
            rows.add(row(
                    (line.isDetail() ? "  " : "") + line.title().strip(),
                    line.cells().stream().map(Cell::text)));
        }
        return new Columns(Set.of()).text(rows) + "\n"
                + Stream.concat(outcomes().stream(), notes().stream())
                        .map(line -> line + "\n")
                        .collect(Collectors.joining());
    }

    private static List<String> row(String title, Stream<String> cells) {
        return Stream.concat(Stream.of(title), cells).toList();
    }
}
