package gossipkit.grading.cli;

import gossipkit.grading.cluster.simulation.Key;
import gossipkit.grading.cluster.simulation.Said;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The options of {@code kit simulate} that describe a scenario: one for each {@link Key}. */
final class ScenarioOptions {

    private ScenarioOptions() {}

    static void addTo(CommandSpec spec) {
        for (Key key : Key.all()) {
            spec.addOption(OptionSpec.builder("--" + key.word())
                    .paramLabel(key.form())
                    .description(key.meaning())
                    .type(key.isRepeatable() ? List.class : String.class)
                    .auxiliaryTypes(String.class)
                    .build());
        }
    }

    /** The scenario settings that the user gave with these options. */
    static List<Said> said(CommandSpec spec) {
        List<Said> settings = new ArrayList<>();
        for (Key key : Key.all()) {
            String name = "--" + key.word();
            spec.findOption(name).originalStringValues().forEach(value -> settings.add(new Said(key, value, name)));
        }
        return settings;
    }
}
