package gossipkit.grading.core.lab;

import gossipkit.grading.core.base.UsageError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A value in a card, or another YAML file. Asked for what it is not, it throws an error with its line. */
public final class CardNode {

    private final String file;
    private final String name;
    private final Node node;

    private CardNode(String file, String name, Node node) {
        this.file = file;
        this.name = name;
        this.node = node;
    }

    /** @throws UsageError if the text is no YAML */
    public static CardNode read(String file, String text) {
        return YamlText.parse(file, text)
                .map(root -> new CardNode(file, "the card", root))
                .orElseThrow(() -> new UsageError(file + " is empty"));
    }

    /** The value of that key. */
    public CardNode get(String key) {
        return find(key).orElseThrow(() -> wrong("lacks " + key));
    }

    Optional<CardNode> find(String key) {
        return Optional.ofNullable(entries().get(key));
    }

    /** The values by key, in the order of the file. */
    public Map<String, CardNode> entries() {
        if (!(node instanceof MappingNode mapping)) {
            throw wrong("must have lines such as \"key: value\"");
        }
        Map<String, CardNode> entries = new LinkedHashMap<>();
        for (NodeTuple pair : mapping.getValue()) {
            String key = ((ScalarNode) pair.getKeyNode()).getValue();
            if (entries.put(key, new CardNode(file, key, pair.getValueNode())) != null) {
                throw wrong("has two values for " + key);
            }
        }
        return entries;
    }

    List<String> texts() {
        if (!(node instanceof SequenceNode list)) {
            throw wrong("must be a list");
        }
        return list.getValue().stream()
                .map(element -> new CardNode(file, name, element).text())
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

    int number() {
        try {
            return Integer.parseInt(text());
        } catch (NumberFormatException e) {
            throw wrong("must be a whole number, not " + text());
        }
    }

    /** An error about this value. */
    public UsageError wrong(String what) {
        String line = node.getStartMark()
                .map(mark -> ", line " + (mark.getLine() + 1))
                .orElse("");
        return new UsageError(file + line + ": " + name + " " + what);
    }
}
