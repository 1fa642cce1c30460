package gossipkit.grading.remote.testrunner;

import java.io.File;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats arguments and results for a {@link CallTrace}, as short texts that are the same in every process. It reads
 * fields, and runs no code of the submission: a {@code toString} could have effects, throw or hang.
 */
final class ValueText {
    private static final int CHARS_MAX = 200;
    private static final int PARTS_MAX = 200;
    private static final int ELEMENTS_MAX = 30;
    private static final int NAMES_MAX = 1_000;
    private static final Pattern IDENTITY_HASH = Pattern.compile("([A-Z][\\w$]*;?)@[0-9a-f]{5,8}\\b");
    private static final Pattern PLAIN_VALUE =
            Pattern.compile("java\\.(time\\.\\w+|lang\\.Boolean|util\\.(UUID|BitSet|Optional\\w+))");
    private static final List<Class<?>> ORDERED = List.of(
            List.class, Deque.class, SortedSet.class, SortedMap.class, LinkedHashSet.class, LinkedHashMap.class);

    private final Map<Object, String> names = new IdentityHashMap<>();
    private final Map<String, Integer> objectsNamedByType = new HashMap<>();
    private Thread formattingThread;

    String of(Object value, boolean withContents) {
        formattingThread = Thread.currentThread();
        try {
            String text = text(value, withContents ? PARTS_MAX : 0);
            // Only whole arguments and results get a number: the elements of a set come in any order.
            boolean numbered = isShownByFields(value) && !(value instanceof Record);
            return cut(numbered ? name(value) + text.substring(text.indexOf('{')) : text, CHARS_MAX);
        } catch (RuntimeException | LinkageError unreadable) {
            return "<" + typeName(value.getClass()) + ">";
        } finally {
            formattingThread = null;
        }
    }

    /** Throws while this thread formats a value: a JDK view of a submission's collection may call the submission. */
    void refuseCallback() {
        if (formattingThread == Thread.currentThread()) {
            throw new IllegalStateException("reading a value must not run the submission");
        }
    }

    /** The name of a class, of a constant, or of an object: {@code Account#2}. */
    String name(Object target) {
        if (target instanceof Class<?> type) {
            return typeName(type);
        } else if (target instanceof Enum<?> constant) {
            return constant.name();
        }
        String type = typeName(target.getClass());
        if (names.size() == NAMES_MAX) {
            // A name keeps its object in memory.
            return names.getOrDefault(target, type + "#?");
        }
        return names.computeIfAbsent(target, first -> type + "#" + objectsNamedByType.merge(type, 1, Integer::sum));
    }

    /** The parts of a value share the {@code budget}, a number of parts, so that large and cyclic values end. */
    private String text(Object value, int budget) {
        if (value == null) {
            return "null";
        } else if (value instanceof Enum || value instanceof Class) {
            return name(value);
        } else if (value.getClass().isArray()) {
            int size = Array.getLength(value);
            Stream<Object> all = IntStream.range(0, size).mapToObj(i -> Array.get(value, i));
            return "[" + elements(all, size, true, budget) + "]";
        } else if (isShownByFields(value)) {
            return typeName(value.getClass()) + "{" + fields(value, budget) + "}";
        }
        return isOfJdk(value) ? ofJdk(value, budget) : "<" + typeName(value.getClass()) + ">";
    }

    private String ofJdk(Object value, int budget) {
        boolean ordered = ORDERED.stream().anyMatch(type -> type.isInstance(value));
        if (value instanceof CharSequence || value instanceof Path || value instanceof File) {
            return quoted(value.toString(), "\"");
        } else if (value instanceof Character) {
            return quoted(value.toString(), "'");
        } else if (value instanceof Collection<?> all) {
            return "[" + elements(all.stream(), all.size(), ordered, budget) + "]";
        } else if (value instanceof Map<?, ?> map) {
            return "{" + elements(map.entrySet().stream(), map.size(), ordered, budget) + "}";
        } else if (value instanceof Map.Entry<?, ?> entry && budget > 0) {
            return text(entry.getKey(), budget / 2) + "=" + text(entry.getValue(), budget / 2);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(content -> "Optional[" + text(content, budget) + "]")
                    .orElse("Optional.empty");
        }
        boolean plain = value instanceof Number
                || PLAIN_VALUE.matcher(value.getClass().getName()).matches();
        return plain ? value.toString() : "<" + typeName(value.getClass()) + ">";
    }

    private String elements(Stream<?> all, int size, boolean ordered, int budget) {
        int shown = Math.min(size, ELEMENTS_MAX);
        int read = ordered ? shown : size;
        if (read > budget) {
            return "... " + size + " in all";
        }
        Stream<String> texts = all.limit(read).map(element -> text(element, budget / (read + 1)));
        return (ordered ? texts : texts.sorted()).limit(shown).collect(Collectors.joining(", "))
                + (shown < size ? ", ... " + size + " in all" : "");
    }

    private String fields(Object value, int budget) {
        List<Field> fields = Stream.<Class<?>>iterate(
                        value.getClass(), type -> type.getClassLoader() instanceof TestLoader, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !field.isSynthetic() && !Modifier.isStatic(field.getModifiers()))
                .toList();
        if (fields.isEmpty() || fields.size() > budget) {
            return "...";
        }
        List<String> texts = new ArrayList<>();
        for (Field field : fields) {
            try {
                field.setAccessible(true);
                texts.add(field.getName() + "=" + text(field.get(value), budget / (fields.size() + 1)));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
        return String.join(", ", texts);
    }

    /** Lambdas and proxies have the loader of the tests too, but no class file. */
    private static boolean isShownByFields(Object value) {
        return value != null
                && !(value instanceof Enum)
                && value.getClass().getClassLoader() instanceof TestLoader loader
                && (loader.defines(value.getClass().getName())
                        || loader.isOfSubmission(value.getClass().getName()));
    }

    /** The kit's replacements for classes of the JDK count as classes of the JDK. */
    private static boolean isOfJdk(Object value) {
        return value instanceof Path
                || Stream.of("java.", "gossipkit.grading.", "gossipkit.tests.purity.")
                        .anyMatch(value.getClass().getName()::startsWith);
    }

    /** The names of generated and internal classes differ between processes, so a supertype's name is used. */
    private static String typeName(Class<?> type) {
        boolean generated =
                type.isHidden() || Proxy.isProxyClass(type) || type.getName().contains("$MockitoMock$");
        boolean internal = type.getName().startsWith("gossipkit.grading.")
                || type.getModule().isNamed() && !Modifier.isPublic(type.getModifiers());
        if (!generated && !internal && !type.isAnonymousClass() || type.getSuperclass() == null) {
            return type.getSimpleName();
        }
        return typeName(type.getInterfaces().length > 0 ? type.getInterfaces()[0] : type.getSuperclass());
    }

    private static String quoted(String text, String quote) {
        String stable = IDENTITY_HASH.matcher(cut(text, CHARS_MAX * 4)).replaceAll("$1@...");
        return quote
                + stable.replace("\\", "\\\\")
                        .replace(quote, "\\" + quote)
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t")
                + quote;
    }

    static String cut(String text, int charsMax) {
        return text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
    }
}
