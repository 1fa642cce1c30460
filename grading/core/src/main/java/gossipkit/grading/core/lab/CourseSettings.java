package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.UsageError;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes {@code course.yaml}. */
public final class CourseSettings {

    private static final String NAME = "name";
    static final String LABS = "labs";
    private static final int NAME_CHARS_MAX = 100;

    private final Optional<String> name;
    private final Map<String, Lab> configuredLabs;

    private CourseSettings(Optional<String> name, Map<String, Lab> configuredLabs) {
        this.name = name;
        this.configuredLabs = configuredLabs;
    }

    /**
     * @param file the file's name, for errors
     * @param labByName returns a lab as its {@code lab.yaml} defines it
     * @throws UsageError if something in it is wrong or unknown, with the line
     */
    static CourseSettings read(String file, String text, List<String> labs, Function<String, Lab> labByName) {
        Map<String, CardNode> top = CardNode.readIfAny(file, text)
                .map(root -> topLevelEntries(root, labs))
                .orElse(Map.of());
        Optional<String> name = Optional.ofNullable(top.get(NAME)).map(CourseSettings::name);
        Map<String, Lab> configuredLabs = new TreeMap<>();
        if (top.containsKey(LABS)) {
            top.get(LABS)
                    .entriesAmong(labs, "lab")
                    .forEach((id, node) -> configuredLabs.put(id, LabSettings.apply(node, labByName.apply(id), name)));
        }
        return new CourseSettings(name, configuredLabs);
    }

    /** The top-level keys. A lab's key among them gets its own error, since missing indentation is common. */
    private static Map<String, CardNode> topLevelEntries(CardNode root, List<String> labs) {
        List<String> keys = List.of(NAME, JavaSetting.KEY, LABS);
        root.entriesIfAny().forEach((key, node) -> {
            if (!keys.contains(key) && (labs.contains(key) || LabSettings.KEYS.contains(key))) {
                throw node.wrongKey("belongs below " + (labs.contains(key) ? "\"labs:\"" : "a lab in \"labs:\"")
                        + ", and further to the right");
            }
        });
        return root.entriesAmong(keys, "key");
    }

    private static String name(CardNode node) {
        String name = node.text().strip().replaceAll("\\s+", " ");
        if (name.length() > NAME_CHARS_MAX) {
            throw node.wrong("has more than " + NAME_CHARS_MAX + " characters");
        }
        return Harmless.line(name, Harmless.CHARS_MAX);
    }

    /** The course's name without any lab's settings, for reports to which no deadline applies. */
    public CourseTerms terms() {
        return CourseTerms.named(name);
    }

    /** The names of the labs that the file lists. */
    Set<String> labs() {
        return configuredLabs.keySet();
    }

    /** Whether that text of a {@code course.yaml} gives a pass mark to the lab, which need not exist yet. */
    public static boolean setsPassMark(String file, String text, String lab) {
        return CardNode.readIfAny(file, text).stream()
                .flatMap(root -> root.values().stream())
                .anyMatch(value -> value.startsWith("/" + LABS + "/" + lab + "/passMark="));
    }

    public Lab applyTo(Lab original) {
        return configuredLabs.getOrDefault(
                original.id(),
                original.with(original.passMark(), Item::points, original.classicMistakes(), terms(), original.java()));
    }

    /** The text of a {@code course.yaml} with only these labs' settings, and none of the instructor's comments. */
    public static String textFor(Collection<Lab> labs) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        for (Lab lab : labs) {
            lab.terms().course().ifPresent(name -> root.put(NAME, name));
            LabSettings.write(lab, root.withObject(LABS).putObject(lab.id()));
        }
        // JSON is YAML too.
        return root + "\n";
    }
}
