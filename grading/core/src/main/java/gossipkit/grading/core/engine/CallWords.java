package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.remote.objects.ObjectClient;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tells the calls of an ordinary test for its diagram: it names the objects, and writes values as Java does. */
final class CallWords {

    private static final int ELEMENTS_MAX = 12;
    private static final int CHARS_MAX = 200;
    private static final int DEPTH_MAX = 3;

    /** A diagram shows what a returned collection holds, so of the calls on it only changes are news. */
    private static final Pattern CHANGE =
            Pattern.compile("(add|remove|retain|put|set|clear|poll|pop|push|offer|sort).*");

    private static final Pattern ADDRESS = Pattern.compile("@[0-9a-f]{5,8}\\b");
    private static final Pattern KIT_PACKAGE = Pattern.compile("gossipkit\\.([a-z]+\\.)+");

    private final Class<?> standIn;
    private final Predicate<Object> isRemote;
    private final RunRecorder recorder;
    private final Map<Object, String> names = new IdentityHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private boolean describing;

    /** @param recorder null if nobody wants to know */
    CallWords(Class<?> standIn, Predicate<Object> isRemote, RunRecorder recorder) {
        this.standIn = standIn;
        this.isRemote = isRemote;
        this.recorder = recorder;
    }

    /** That text without what differs from run to run, and without the kit's packages. */
    static String repeatable(String text) {
        return KIT_PACKAGE.matcher(ADDRESS.matcher(text).replaceAll("")).replaceAll("");
    }

    void restart() {
        names.clear();
        counts.clear();
    }

    /** As {@link ObjectClient.Observer#begins}. */
    BiConsumer<Object[], Throwable> begins(Object target, String method, Object[] arguments) {
        if (recorder == null || describing || !isNews(target, method)) {
            return (result, thrown) -> {};
        }
        String object = target == null ? standIn.getSimpleName() : nameOf(target);
        String name = method.equals("new") ? "new " + standIn.getSimpleName() : method;
        Object[] given = Stream.of(arguments).map(this::describe).toArray();
        return (result, thrown) -> {
            Object outcome = thrown != null ? thrown : result.length == 0 ? null : describe(result[0]);
            recorder.called(object, name, name + (given.length == 0 ? "()" : "(...)"), given, outcome);
        };
    }

    private boolean isNews(Object target, String method) {
        if (target == null || standIn.isInstance(target)) {
            return !method.equals("hashCode");
        }
        return isCollection(target) ? CHANGE.matcher(method).matches() : names.containsKey(target);
    }

    private static boolean isCollection(Object value) {
        return value instanceof Collection || value instanceof Map || value instanceof Map.Entry;
    }

    private String nameOf(Object object) {
        return names.computeIfAbsent(object, first -> {
            Class<?>[] interfaces = object.getClass().getInterfaces();
            Class<?> type =
                    standIn.isInstance(object) ? standIn : interfaces.length == 0 ? Object.class : interfaces[0];
            String word = type.getSimpleName().substring(0, 1).toLowerCase(Locale.ROOT)
                    + type.getSimpleName().substring(1);
            return word + counts.merge(word, 1, Integer::sum);
        });
    }

    /** A new string each time: a diagram takes the same object for something that was passed on. */
    private Object describe(Object value) {
        describing = true;
        try {
            return new StringBuilder(Harmless.line(text(value, 0), CHARS_MAX));
        } catch (RuntimeException unreadable) {
            return new StringBuilder("?");
        } finally {
            describing = false;
        }
    }

    private String text(Object value, int depth) {
        if (value instanceof String || value instanceof Character) {
            return value instanceof String ? "\"" + value + "\"" : "'" + value + "'";
        } else if (value == null || depth > DEPTH_MAX) {
            return value == null ? "null" : "...";
        } else if (standIn.isInstance(value) || isRemote.test(value) && !isCollection(value)) {
            return nameOf(value);
        }
        return textOfParts(value, depth + 1)
                .orElseGet(() -> value.getClass().isHidden()
                        ? "a lambda"
                        : value instanceof BaseStream ? "a stream" : repeatable(value.toString()));
    }

    private Optional<String> textOfParts(Object value, int depth) {
        if (value.getClass().isArray()) {
            return Optional.of(listed(
                    IntStream.range(0, Array.getLength(value))
                            .mapToObj(i -> Array.get(value, i))
                            .iterator(),
                    depth,
                    "[",
                    "]"));
        } else if (value instanceof Collection<?> all) {
            return Optional.of(listed(all.iterator(), depth, "[", "]"));
        } else if (value instanceof Map<?, ?> map) {
            return Optional.of(listed(map.entrySet().iterator(), depth, "{", "}"));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return Optional.of(text(entry.getKey(), depth) + "=" + text(entry.getValue(), depth));
        }
        return value instanceof Optional<?> one
                ? one.map(inner -> "Optional[" + text(inner, depth) + "]")
                : Optional.empty();
    }

    private String listed(Iterator<?> elements, int depth, String open, String close) {
        List<String> texts = new ArrayList<>();
        while (texts.size() < ELEMENTS_MAX && elements.hasNext()) {
            texts.add(text(elements.next(), depth));
        }
        return open + String.join(", ", texts) + (elements.hasNext() ? ", ..." : "") + close;
    }
}
