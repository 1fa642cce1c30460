package gossipkit.grading.cluster.experiment;

import gossipkit.grading.cluster.output.SimulationText;
import gossipkit.grading.cluster.simulation.ClusterRun;
import gossipkit.grading.cluster.simulation.Scenario;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A comparison as a web page: its table, its charts, and a link to the page of each run.
 *
 * @param linkTo the relative address of a run's page
 */
public record ComparisonPage(ComparisonTable table, List<Chart> charts, Function<ClusterRun, String> linkTo) {

    public static String of(ComparisonTable table, Function<ClusterRun, String> linkTo) {
        return Templates.fill("simulate/comparison.jte", new ComparisonPage(table, Chart.all(table), linkTo));
    }

    public Page page() {
        return Page.of(title()).withStyle("comparison.css");
    }

    /** The subjects, and the compared option. */
    public String title() {
        String subjects =
                table.candidates().stream().map(Candidate::subject).distinct().collect(Collectors.joining(" and "));
        return Harmless.line(subjects + table.key().map(key -> ", by " + key).orElse(""), Harmless.CHARS_MAX);
    }

    /** What all candidates have in common, apart from the defaults. */
    public String settings() {
        List<String> shared = new ArrayList<>(settingsOf(table.candidates().getFirst()));
        table.candidates().forEach(candidate -> shared.retainAll(settingsOf(candidate)));
        return String.join(", ", shared);
    }

    private static List<String> settingsOf(Candidate candidate) {
        Scenario scenario = candidate.runs().getFirst().scenario();
        Stream<String> basics = Stream.of(
                SimulationText.size(scenario),
                SimulationText.seconds(scenario.length().toMillis()));
        return Stream.concat(basics, SimulationText.changes(scenario)).toList();
    }
}
