package gossipkit.grading.importer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.representer.StandardRepresenter;

/** Edits one mapping of a {@code lab.yaml}. Other values, their order and the teacher's comments are preserved. */
public record LabYamlEditor(MappingNode node) {
    private static final DumpSettings STYLE = DumpSettings.builder()
            .setDumpComments(true)
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .setIndicatorIndent(2)
            .setIndentWithIndicator(true)
            .setSplitLines(false)
            .build();

    /** The text must be a mapping in YAML. */
    public static LabYamlEditor of(String text) {
        LoadSettings settings = LoadSettings.builder().setParseComments(true).build();
        return new LabYamlEditor(
                (MappingNode) new Compose(settings).composeString(text).orElseThrow());
    }

    /** Returns the mapping under the key, after adding an empty mapping if there is none. */
    public LabYamlEditor in(String key) {
        if (find(key).filter(MappingNode.class::isInstance).isEmpty()) {
            put(key, Map.of());
        }
        return new LabYamlEditor((MappingNode) find(key).orElseThrow());
    }

    List<String> keys() {
        return node.getValue().stream()
                .map(pair -> ((ScalarNode) pair.getKeyNode()).getValue())
                .toList();
    }

    /** The value of that key, or the values of its list. None if there is no such key. */
    public List<String> texts(String key) {
        return find(key).stream()
                .flatMap(value -> value instanceof SequenceNode list ? list.getValue().stream() : Stream.of(value))
                .filter(ScalarNode.class::isInstance)
                .map(value -> ((ScalarNode) value).getValue())
                .filter(text -> !text.isEmpty())
                .toList();
    }

    private Optional<Node> find(String key) {
        int index = keys().indexOf(key);
        return index < 0
                ? Optional.empty()
                : Optional.of(node.getValue().get(index).getValueNode());
    }

    /** Sets the value. An equal value is left alone, which keeps its layout and comments. */
    public void put(String key, Object value) {
        int index = keys().indexOf(key);
        if (index < 0) {
            node.getValue().add(new NodeTuple(nodeOf(key), nodeOf(value)));
        } else if (!texts(key).equals(value instanceof List<?> ? value : List.of(value.toString()))) {
            node.getValue().set(index, new NodeTuple(node.getValue().get(index).getKeyNode(), nodeOf(value)));
        }
    }

    public void putIfAbsent(String key, Object value) {
        if (!keys().contains(key)) {
            put(key, value);
        }
    }

    void retain(List<String> wanted) {
        keys().stream().filter(key -> !wanted.contains(key)).forEach(this::remove);
    }

    public void remove(String key) {
        node.getValue()
                .removeIf(pair -> ((ScalarNode) pair.getKeyNode()).getValue().equals(key));
    }

    private static Node nodeOf(Object value) {
        // YAML would tag a whole BigDecimal as a float.
        Object plain = value instanceof BigDecimal number && number.scale() <= 0 ? number.toBigInteger() : value;
        return new StandardRepresenter(STYLE).represent(plain);
    }

    public String text() {
        return new Present(STYLE)
                .emitToString(new Serialize(STYLE).serializeOne(node).iterator());
    }
}
