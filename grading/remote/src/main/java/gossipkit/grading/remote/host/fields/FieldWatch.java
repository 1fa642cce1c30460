package gossipkit.grading.remote.host.fields;

import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Compares the fields of one member with what they held when it last looked. */
public final class FieldWatch {

    /** The call with which the grader asks a member for {@link #changes}. No lab's interface declares it. */
    public static final Method REQUEST = Request.class.getDeclaredMethods()[0];

    /** No answer has more lines. */
    public static final int LINES_MAX = 4;

    private static final int NAMES_CHARS_MAX = 150;

    private final JdkCollections collections;
    private Map<String, Value> last = Map.of();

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
        Map<String, Value> before = last;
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
}
