package gossipkit.grading.mutation.report;

import gossipkit.grading.mutation.CheckKills;
import gossipkit.grading.mutation.ExplainedMutant;
import gossipkit.grading.mutation.MutantResult;
import gossipkit.grading.report.html.Page;
import gossipkit.grading.report.html.Templates;
import java.util.List;
import java.util.Optional;

/**
 * {@code report.html}: what {@code mutation-report.html} beside it does not show.
 *
 * @param report what is shown
 * @param checks what each check is good for
 * @param index the link to the page of all labs
 */
public record InstructorPage(InstructorReport report, List<CheckKills> checks, String index) {

    /** The whole page. */
    public static String of(InstructorReport report, String index) {
        return Templates.fill(
                "mutation/report.jte",
                new InstructorPage(report, report.matrix().checks(), index));
    }

    /** For the layout. */
    public Page page() {
        return Page.of("How good the checks of " + report.lab() + " are - Gossip Kit")
                .withStyle("sortable.css", "report.css", "failure.css", "instructor.css")
                .withScript("sortable.js", "instructor.js");
    }

    /** The rows of the chart. */
    public List<TaskKills> tasks() {
        return TaskKills.of(report);
    }

    public List<RuleCoverage> rules() {
        return RuleCoverage.of(report);
    }

    /** The command that repeats the smallest run of that mutant, if it has one. */
    public Optional<String> replay(ExplainedMutant mutant) {
        return mutant.verdict()
                .killer()
                .flatMap(killer -> killer.check()
                        .replayCommand(
                                Reruns.kitInFiles(), mutant.result().mutant().argument()));
    }

    /** Where this page shows what a mutant changes. */
    public String link(MutantResult result) {
        return "#mutant-" + result.mutant().id();
    }
}
