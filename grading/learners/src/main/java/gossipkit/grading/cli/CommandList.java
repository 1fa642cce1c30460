package gossipkit.grading.cli;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/** The commands in {@code kit -h}, grouped by reader. A handout has no commands of instructors and authors. */
final class CommandList implements IHelpSectionRenderer {

    private enum Group {
        SOLVE("For learners, to solve a lab"),
        EXPLORE("For learners, to go further"),
        INSTRUCTORS("For instructors"),
        AUTHORS("For authors of labs"),
        SETUP("For everyone, to set up the kit");

        private final String heading;

        Group(String heading) {
            this.heading = heading;
        }
    }

    @Override
    public String render(Help kit) {
        Map<Group, Map<String, Help>> groups = new EnumMap<>(Group.class);
        kit.subcommands()
                .forEach((name, command) -> groups.computeIfAbsent(groupOf(command), group -> new LinkedHashMap<>())
                        .put(name, command));
        return groups.entrySet().stream()
                .map(group -> kit.createHeading("%n%s:%n", group.getKey().heading) + kit.commandList(group.getValue()))
                .collect(Collectors.joining());
    }

    private static Group groupOf(Help command) {
        boolean inHandouts =
                command.commandSpec().userObject().getClass().getPackageName().equals(Kit.class.getPackageName());
        return switch (command.commandSpec().name()) {
            case "grade", "labs", "watch", "replay" -> Group.SOLVE;
            case "lab", "mutants", "verify", "report" -> Group.AUTHORS;
            case "doctor", "upgrade", "completion" -> Group.SETUP;
            default -> inHandouts ? Group.EXPLORE : Group.INSTRUCTORS;
        };
    }
}
