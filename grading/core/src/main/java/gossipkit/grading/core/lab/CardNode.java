package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.JsonText;
import gossipkit.grading.core.base.NearestNames;
import gossipkit.grading.core.base.UsageError;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** A value in a card, or another YAML file. Asked for what it is not, it throws an error with its line. */
public final class CardNode {

    private static final int WORD_CHARS_MAX = 60;
    private static final int PERCENT = 100;

    private final String file;
    private final String name;
    private final Node key;
    private final Node node;

    private CardNode(String file, String name, Node key, Node node) {
        this.key = key;
        this.file = file;
        this.name = name;
        this.node = node;
    }

    /** @throws UsageError if the text is no YAML */
    public static CardNode read(String file, String text) {
        return readIfAny(file, text).orElseThrow(() -> new UsageError(file + " is empty"));
    }

    static Optional<CardNode> readIfAny(String file, String text) {
        return YamlText.parse(file, text).map(root -> new CardNode(file, "the file", root, root));
    }

    /** Each single value in it after the keys that lead there, as in {@code /hours/pass=5}, in the order of the file. */
    public List<String> values() {
        List<String> values = new ArrayList<>();
        addValues("", node, values);
        return values;
    }

    private static void addValues(String path, Node node, List<String> values) {
        if (node instanceof MappingNode mapping) {
            for (NodeTuple pair : mapping.getValue()) {
                addValues(path + "/" + ((ScalarNode) pair.getKeyNode()).getValue(), pair.getValueNode(), values);
            }
        } else if (node instanceof SequenceNode list) {
            list.getValue().forEach(element -> addValues(path, element, values));
        } else {
            values.add(path + "=" + ((ScalarNode) node).getValue());
        }
    }

    /** As JSON, which is YAML too, with only the wanted keys and values. They are written as in {@link #values}. */
    public String json(Predicate<String> wanted) {
        return JsonText.of((ObjectNode) json("", wanted).orElseThrow());
    }

    private Optional<JsonNode> json(String path, Predicate<String> wanted) {
        if (!wanted.test(path)) {
            return Optional.empty();
        }
        if (node instanceof ScalarNode scalar) {
            return Optional.of(scalar.getValue())
                    .filter(text -> wanted.test(path + "=" + text))
                    .map(StringNode::new);
        }
        if (node instanceof SequenceNode list) {
            ArrayNode array = JsonNodeFactory.instance.arrayNode();
            list.getValue()
                    .forEach(one -> new CardNode(file, name, key, one)
                            .json(path, wanted)
                            .ifPresent(array::add));
            return Optional.of(array);
        }
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        entries()
                .forEach((word, value) ->
                        value.json(path + "/" + word, wanted).ifPresent(kept -> object.set(word, kept)));
        return Optional.of(object);
    }

    /** The value of that key. */
    public CardNode get(String key) {
        return find(key).orElseThrow(() -> wrong("lacks " + key));
    }

    /** The text or the list of texts under that key; none if it is missing. */
    public List<String> texts(String key) {
        return find(key)
                .filter(value -> !value.is(""))
                .map(CardNode::oneOrMoreTexts)
                .orElse(List.of());
    }

    /** The value of that key, if it is there. */
    public Optional<CardNode> find(String key) {
        return Optional.ofNullable(entries().get(key));
    }

    /** The value that those keys lead to, if all of them are there. */
    Optional<CardNode> below(String... keys) {
        Optional<CardNode> found = Optional.of(this);
        for (String next : keys) {
            found = found.map(parent -> parent.entriesIfAny().get(next));
        }
        return found;
    }

    /** The values by key, in the order of the file. */
    public Map<String, CardNode> entries() {
        if (!(node instanceof MappingNode mapping)) {
            throw wrong("must have lines such as \"key: value\"");
        }
        Map<String, CardNode> entries = new LinkedHashMap<>();
        for (NodeTuple pair : mapping.getValue()) {
            ScalarNode word = (ScalarNode) pair.getKeyNode();
            if (entries.put(word.getValue(), new CardNode(file, word.getValue(), word, pair.getValueNode())) != null) {
                throw error(word, name + " has two values for " + word.getValue());
            }
        }
        return entries;
    }

    /** The same; none if nothing follows the key, as when all lines below it are comments. */
    Map<String, CardNode> entriesIfAny() {
        return node instanceof ScalarNode scalar && scalar.getValue().matches("|~|null") ? Map.of() : entries();
    }

    /**
     * The same, if each key is one of those.
     *
     * @param kind what a key is, such as {@code lab}
     */
    public Map<String, CardNode> entriesAmong(List<String> known, String kind) {
        Map<String, CardNode> entries = entriesIfAny();
        entries.forEach((word, value) -> {
            if (!known.contains(word)) {
                throw error(value.key, whyUnknown(word, known, kind));
            }
        });
        return entries;
    }

    private static String whyUnknown(String word, List<String> known, String kind) {
        if (word.matches("(?s).*[\\h&&[^ \\t]].*")) {
            return "replace the no-break spaces in this line with plain ones";
        }
        String shown = "\"" + Harmless.part(word, WORD_CHARS_MAX) + "\"";
        return word.contains(":")
                ? "put a space after the colon in " + shown
                : "there is no " + kind + " " + shown + NearestNames.orAll(word, known, "the " + kind + "s are");
    }

    List<String> texts() {
        if (!isList()) {
            throw wrong("must be a list");
        }
        return elements().stream().map(CardNode::text).toList();
    }

    /** The elements of a list, each with its own line. A single value is a list of one, and a blank is none. */
    List<CardNode> elements() {
        if (!(node instanceof SequenceNode list)) {
            return is("") ? List.of() : List.of(this);
        }
        return list.getValue().stream()
                .map(element -> new CardNode(file, name, key, element))
                .toList();
    }

    List<String> oneOrMoreTexts() {
        return node instanceof ScalarNode ? List.of(text()) : texts();
    }

    /** The value, which is not blank. */
    public String text() {
        if (!(node instanceof ScalarNode scalar) || scalar.getValue().isBlank()) {
            throw wrong("must be a text");
        }
        return scalar.getValue();
    }

    boolean is(String text) {
        return node instanceof ScalarNode scalar && scalar.getValue().strip().equals(text);
    }

    int number() {
        try {
            return Integer.parseInt(text());
        } catch (NumberFormatException e) {
            throw wrong("must be a whole number, not " + text());
        }
    }

    boolean isList() {
        return node instanceof SequenceNode;
    }

    /** A number that is not negative, with or without decimals. */
    BigDecimal decimal() {
        String text = node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
        if (!text.matches("\\d{1,9}|\\d{0,9}\\.\\d{1,20}")) {
            throw wrongKey("must be a number from 0, such as 2 or 0.5");
        }
        return new BigDecimal(text);
    }

    /** What a task is worth: a number that is not negative, with at most one decimal. */
    BigDecimal points() {
        String text = node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
        if (!text.matches("\\d{1,9}(\\.\\d0*)?")) {
            throw wrongKey("must be a number from 0 with at most one decimal"
                    + (text.isEmpty() ? "" : ", not " + Harmless.part(text, WORD_CHARS_MAX)));
        }
        return TaskPoints.plain(new BigDecimal(text));
    }

    /** A whole number in those bounds. */
    int number(int least, int most) {
        return number(least, most, "");
    }

    /** A whole number from 0 to 100, with or without the sign. */
    int percent() {
        return number(0, PERCENT, "\\h*%?");
    }

    private int number(int least, int most, String unit) {
        String text = node instanceof ScalarNode scalar ? scalar.getValue().strip() : "";
        Matcher whole = Pattern.compile("(\\d{1,9})(\\.0+)?" + unit).matcher(text);
        if (whole.matches() && Integer.parseInt(whole.group(1)) >= least && Integer.parseInt(whole.group(1)) <= most) {
            return Integer.parseInt(whole.group(1));
        }
        throw wrongKey("must be a whole number from " + least + " to " + most
                + (text.isEmpty() ? "" : ", not " + Harmless.part(text, WORD_CHARS_MAX)));
    }

    /** The value as true or false. */
    public boolean yesOrNo() {
        if (!isYesOrNo()) {
            throw wrongKey("must be true or false");
        }
        return text().matches("(?i)true|yes|on");
    }

    boolean isYesOrNo() {
        return node instanceof ScalarNode scalar && scalar.getValue().matches("(?i)true|yes|on|false|no|off");
    }

    /** The text of the file, with that entry added to this mapping. Nothing else changes. */
    public String withFirstEntry(String text, String entry) {
        MappingNode mapping = (MappingNode) node;
        int keyEnd = text.offsetByCodePoints(0, key.getEndMark().orElseThrow().getIndex());
        if (mapping.getFlowStyle() == FlowStyle.FLOW) {
            return new StringBuilder(text)
                    .insert(text.indexOf('{', keyEnd) + 1, entry + ", ")
                    .toString();
        }
        String indent = " "
                .repeat(mapping.getValue()
                        .get(0)
                        .getKeyNode()
                        .getStartMark()
                        .orElseThrow()
                        .getColumn());
        String line = indent + entry + (text.contains("\r\n") ? "\r\n" : "\n");
        return new StringBuilder(text)
                .insert(text.indexOf('\n', keyEnd) + 1, line)
                .toString();
    }

    /** An error about this value. */
    public UsageError wrong(String what) {
        return error(node, name + " " + what);
    }

    /** The same with the line of its key. */
    UsageError wrongKey(String what) {
        return error(key, name + " " + what);
    }

    private UsageError error(Node at, String what) {
        return new UsageError(
                file, at.getStartMark().map(mark -> mark.getLine() + 1).orElse(0), what);
    }
}
