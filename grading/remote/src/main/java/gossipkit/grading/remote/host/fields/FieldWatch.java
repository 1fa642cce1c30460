package gossipkit.grading.remote.host.fields;

import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** Compares the fields of one member with what they held when it last looked. */
public final class FieldWatch {

    /** The call with which the grader asks a member for {@link #changes}. No lab's interface declares it. */
    public static final Method REQUEST = Request.class.getDeclaredMethods()[0];

    /** No answer has more lines. */
    public static final int LINES_MAX = 4;

    private static final int NAMES_CHARS_MAX = 150;

    private static final Value UNSET = Value.atom("unset");

    private final JdkCollections collections;
    private Map<String, Value> last = Map.of();
    private Optional<Set<String>> lastStatics = Optional.empty();

    private interface Request {
        List<String> changedFields();
    }

    /** @param jdk a lookup with access to the JDK's private members; without it, few collections can be read */
    public FieldWatch(Optional<Lookup> jdk) {
        collections = new JdkCollections(jdk);
    }

    /**
     * A line for each changed field, such as {@code pending: {7=node3} -> {}}. If there are too many, the last line only
     * names the rest. The first look finds no change, and a field that is too large to read is left out.
     *
     * @param statics the values of the member's static fields, by name
     */
    public List<String> changes(Object member, SortedMap<String, Object> statics) {
        Map<String, Value> before = new HashMap<>(last);
        // A static field gets its place when it is first used.
        lastStatics.ifPresent(known -> statics.forEach((name, value) -> {
            if (!known.contains(name) && !isDefault(value)) {
                before.put(name, UNSET);
            }
        }));
        lastStatics = Optional.of(Set.copyOf(statics.keySet()));
        last = new FieldReader(member, collections).read(statics);
        List<String> changed = last.keySet().stream()
                .filter(name -> before.containsKey(name) && !before.get(name).isSameAs(last.get(name)))
                .toList();
        int inFull = changed.size() <= LINES_MAX ? changed.size() : LINES_MAX - 1;
        List<String> lines = new ArrayList<>();
        for (String name : changed.subList(0, inFull)) {
            lines.add(name + ": "
                    + Difference.between(before.get(name), last.get(name)).text());
        }
        if (inFull < changed.size()) {
            String names = String.join(", ", changed.subList(inFull, changed.size()));
            lines.add("also changed: " + Value.cut(names, NAMES_CHARS_MAX));
        }
        return lines;
    }

    private static boolean isDefault(Object value) {
        return Atoms.textOf(value)
                .filter(Set.of("null", "0", "0.0", "false")::contains)
                .isPresent();
    }
}
