package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.Legible;
import gossipkit.grading.core.base.ShortHashes;
import gossipkit.grading.core.lab.Part;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.HeldObjectCounter;
import gossipkit.net.Address;
import gossipkit.tests.TracedRun;
import gossipkit.tests.protocol.Nodes;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads a member's state for a report, by calling the read-only methods (queries) that lab.yaml names. */
final class MemberProbe {

    private static final int CHARS_MAX = 200;

    /** Bounds the time and the memory that the answers of one object cost. */
    private static final int CHARS_IN_ALL_MAX = 5_000_000;

    /** Caches record components, since the JDK looks them up on each call and a long run has thousands of rows. */
    private static final ClassValue<RecordComponent[]> FIELDS = new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
            return type.getRecordComponents();
        }
    };

    private final int id;
    private final Part part;
    private final InvocationHandler object;
    private final List<Method> queries;
    private final Budget budget = new Budget();
    /** The records that the last reading has listed, by the names of their entries. */
    private final Map<String, Object> lastRows = new HashMap<>();

    private long charsRead;
    private boolean hasAnsweredBefore;

    MemberProbe(int id, Part part, InvocationHandler object) {
        this.id = id;
        this.part = part;
        this.object = object;
        List<Method> all = Stream.of(part.type().getMethods())
                .filter(method -> isQuery(method) && method.getParameterCount() == 0)
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        queries = new ArrayList<>(
                all.stream().filter(this::isTable).findFirst().map(List::of).orElse(all));
    }

    int id() {
        return id;
    }

    boolean isQuery(Method method) {
        return part.queries().contains(method.getName()) || isView(method) || HeldObjectCounter.isAskedBy(method);
    }

    private boolean isView(Method method) {
        return part.view().equals(Optional.of(method.getName()));
    }

    /** Whether the method is the lab's main query (its view) and lists all entries, so no other query is needed. */
    private boolean isTable(Method method) {
        return isView(method) && (method.getReturnType() == Map.class || method.getReturnType() == List.class);
    }

    /** The member's entries as texts, by name; empty if the state cannot be read. */
    Optional<Map<String, String>> read(Optional<TracedRun.Words> words) {
        if (queries.isEmpty() || charsRead > CHARS_IN_ALL_MAX) {
            return Optional.empty();
        }
        lastRows.clear();
        Map<String, String> state = new HashMap<>();
        for (Method query : List.copyOf(queries)) {
            try {
                state.putAll(GuardedObject.guarded(
                        () -> entries(query, object.invoke(null, query, null), words), query::getName, budget));
            } catch (GraderFault fault) {
                throw fault;
            } catch (Throwable unanswered) {
                // The query may be unwritten or endless, so drop it. After an earlier successful read, report no state
                // this time: the missing entries would look like a change.
                queries.remove(query);
                return read(words).filter(rest -> !hasAnsweredBefore);
            }
        }
        hasAnsweredBefore = true;
        state.forEach((name, value) -> charsRead += name.length() + value.length());
        state.replaceAll((name, value) -> shortened(value));
        return Optional.of(state);
    }

    /** The last reading in those words. A cluster makes its members before it begins the run that has the words. */
    Map<String, String> reworded(Map<String, String> last, TracedRun.Words words) {
        Map<String, String> state = new HashMap<>(last);
        lastRows.forEach((name, row) -> words.entry(row).ifPresent(text -> state.put(name, shortened(text))));
        return state;
    }

    /** The checksum shows a change in the part that is cut off. */
    private static String shortened(String text) {
        return text.length() <= CHARS_MAX
                ? text
                : Harmless.part(ShortHashes.in(text), CHARS_MAX) + " (checksum " + Integer.toHexString(text.hashCode())
                        + ")";
    }

    /** Splits an answer into named texts. A list of records gives one entry each, named by the record's first field. */
    private Map<String, String> entries(Method query, Object answer, Optional<TracedRun.Words> words) {
        Map<String, String> entries = new HashMap<>();
        if (isTable(query) && answer instanceof Map<?, ?> map) {
            map.forEach((key, value) -> entries.put(text(key), text(value)));
        } else if (isTable(query)
                && answer instanceof List<?> rows
                && rows.stream().allMatch(MemberProbe::isPlainRecord)) {
            for (Object row : rows) {
                Map<String, String> fields = fields(row);
                String key = fields.remove(fields.keySet().iterator().next());
                lastRows.put(key, row);
                String text = words.flatMap(lab -> lab.entry(row)).orElseGet(() -> joined(fields));
                entries.merge(key, text, (one, other) -> one + "; again: " + other);
            }
        } else if (isPlainRecord(answer)) {
            fields(answer).forEach((name, value) -> entries.put(query.getName() + "()." + name, value));
        } else {
            entries.put(query.getName() + "()", text(answer));
        }
        return entries;
    }

    /** Whether the value is a record whose {@code toString} has the default form. */
    private static boolean isPlainRecord(Object value) {
        return value instanceof Record
                && value.toString().startsWith(value.getClass().getSimpleName() + "[");
    }

    private static Map<String, String> fields(Object value) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (RecordComponent field : FIELDS.get(value.getClass())) {
            // Omits timestamps, which would make equal states of two members look different.
            if (field.getType() != Instant.class || fields.isEmpty()) {
                fields.put(field.getName(), text(ReflectionSupport.invokeMethod(field.getAccessor(), value)));
            }
        }
        return fields;
    }

    private static String joined(Map<String, String> fields) {
        return fields.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }

    /** Sets and maps are sorted, so that the text is the same in each process. */
    private static String text(Object value) {
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> text(entry.getKey()) + "=" + text(entry.getValue()))
                    .sorted()
                    .collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Collection<?> elements) {
            Stream<String> texts = elements.stream().map(MemberProbe::text);
            return (value instanceof Set ? texts.sorted() : texts).toList().toString();
        } else if (value instanceof Optional<?> optional) {
            return optional.map(MemberProbe::text).orElse("none");
        } else if (value instanceof Address address) {
            return Nodes.name(address);
        } else if (value != null && value.getClass().isArray()) {
            return text(IntStream.range(0, Array.getLength(value))
                    .mapToObj(index -> Array.get(value, index))
                    .toList());
        }
        return isPlainRecord(value) ? "(" + joined(fields(value)) + ")" : Legible.value(value);
    }
}
