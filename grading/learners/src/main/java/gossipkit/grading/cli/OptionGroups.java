package gossipkit.grading.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lists the options of a command under headings, with the usual ones first. picocli's own groups would also change how
 * a command line is parsed.
 */
final class OptionGroups {

    /** @param names the options without their dashes, separated by spaces */
    private record Group(String heading, String names) {}

    private static final String USUAL = "Usual options";
    private static final Group SEEDS = new Group("Random seeds", "seed hidden-seed");
    private static final Group SANDBOX = new Group("Sandbox", "isolation unsafe");
    private static final Group MARKS = new Group("Marks and gradebook", "adjust groups logins column overwrite");

    private OptionGroups() {}

    /** The first line of the help. For a command with option groups, the line omits the options. */
    static String synopsis(Help help) {
        return groupsOf(help).isEmpty() ? help.synopsis(help.synopsisHeadingLength()) : help.abbreviatedSynopsis();
    }

    /** Shows each option once. Options without a group come after the groups. */
    static String render(Help help) {
        List<OptionSpec> ungrouped = new ArrayList<>(help.commandSpec().options());
        ungrouped.removeIf(OptionSpec::hidden);
        StringBuilder text = new StringBuilder();
        for (Group group : groupsOf(help)) {
            List<OptionSpec> options = Stream.of(group.names().split(" "))
                    .map(help.commandSpec()::findOption)
                    .filter(ungrouped::contains)
                    .toList();
            ungrouped.removeAll(options);
            text.append(section(help, group.heading(), options));
        }
        List<OptionSpec> common =
                ungrouped.stream().filter(OptionSpec::inherited).toList();
        ungrouped.removeAll(common);
        return text
                + section(help, text.isEmpty() ? "Options" : "More options", ungrouped)
                + section(help, "Options of every command", common);
    }

    private static String section(Help help, String heading, List<OptionSpec> options) {
        Help.Layout layout = help.createDefaultLayout();
        layout.addOptions(options, help.parameterLabelRenderer());
        return options.isEmpty() ? "" : help.createHeading("%n%s:%n", heading) + layout;
    }

    private static List<Group> groupsOf(Help help) {
        return switch (help.commandSpec().qualifiedName()) {
            case "kit grade" -> List.of(new Group(USUAL, "lab task hint all-failures out"), SEEDS, SANDBOX);
            case "kit replay" ->
                List.of(new Group(USUAL, "html hint"), new Group("Debugging", "debug-port call"), SEEDS, SANDBOX);
            case "kit node" ->
                List.of(
                        new Group(USUAL, "name bind join tag open"),
                        new Group("A whole cluster on this computer", "cluster chaos"),
                        new Group("Watching the cluster", "http trace"),
                        new Group("Protected clusters", "encrypt label tls-cert tls-key tls-ca"));
            case "kit simulate" ->
                List.of(
                        new Group(USUAL, "nodes for seed scenario"),
                        new Group("Faults", "crash restart leave pause partition"),
                        new Group("Network", "latency loss duplicate sites wan-latency wan-loss topology"),
                        new Group("Output", "html json csv"),
                        new Group("Many runs", "compare claims seeds write"),
                        SANDBOX);
            case "kit batch" ->
                List.of(
                        new Group(USUAL, "lab out roster hidden-seed"),
                        MARKS,
                        new Group("Late work", "at-deadline late late-from-roster late-cost"),
                        new Group("Reports for learners", "hint comments show-hidden"),
                        new Group("Report on the cohort", "earlier anonymous no-mutants schema"),
                        new Group("Learners' own tests", "tests hide-mutants"),
                        new Group("Where the grading runs", "jobs queue isolation unsafe"));
            case "kit viva" -> List.of(new Group(USUAL, "class lab out answers"), SEEDS, SANDBOX);
            case "kit hunt" ->
                List.of(
                        new Group(USUAL, "lab roster hidden-seed mark"),
                        MARKS,
                        new Group("Late work", "late late-from-roster late-cost"));
            case "kit report" ->
                List.of(
                        new Group(USUAL, "lab out with-pit min-score"),
                        new Group("Suggesting tests", "suggest submissions unsafe"));
            case "kit mutants" ->
                List.of(new Group(USUAL, "lab only out"), new Group("Writing mutants", "new refresh record"));
            case "kit lab import" ->
                List.of(
                        new Group(USUAL, "course starter solution update"),
                        new Group("What learners write and get", "class given hidden visible exclude"));
            default -> List.of();
        };
    }
}
