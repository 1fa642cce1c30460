package gossipkit.grading.importer.suggest;

import gossipkit.grading.core.base.ClassFiles;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the names for types and assertions in one suggested test file, and collects the imports they need. */
final class TestImports {

    private final String packageName;
    private final JunitVersion junit;
    private final Map<String, String> bySimpleName = new HashMap<>();
    private final SortedSet<String> types = new TreeSet<>();
    private final SortedSet<String> assertions = new TreeSet<>();

    /** An exercise may have a {@code List} of its own, so its classes get the simple names. */
    TestImports(String packageName, JunitVersion junit, ReferenceTypes exercise) {
        this.packageName = packageName;
        this.junit = junit;
        exercise.all()
                .filter(type -> type.getPackageName().equals(packageName) && !type.isMemberClass())
                .forEach(type -> name(type.getName()));
    }

    /** The name for a top-level class. */
    String name(String qualified) {
        String simple = ClassFiles.simpleName(qualified);
        if (!bySimpleName.computeIfAbsent(simple, first -> qualified).equals(qualified)) {
            return qualified;
        }
        if (!List.of(packageName, "java.lang", "").contains(ClassFiles.packageName(qualified))) {
            types.add(qualified);
        }
        return simple;
    }

    String name(Class<?> type) {
        if (type.isArray()) {
            return name(type.getComponentType()) + "[]";
        }
        return type.isMemberClass()
                ? name(type.getEnclosingClass()) + "." + type.getSimpleName()
                : name(type.getName());
    }

    /** The name of a type with its type arguments; empty if it has a type variable or a wildcard. */
    Optional<String> genericName(Type type) {
        if (type instanceof ParameterizedType generic) {
            List<String> arguments = Stream.of(generic.getActualTypeArguments())
                    .flatMap(one -> genericName(one).stream())
                    .toList();
            return Optional.of(arguments)
                    .filter(all -> all.size() == generic.getActualTypeArguments().length)
                    .map(all -> name((Class<?>) generic.getRawType()) + "<" + String.join(", ", all) + ">");
        }
        return type instanceof Class<?> plain ? Optional.of(name(plain)) : Optional.empty();
    }

    String assertion(String method, String... arguments) {
        if (!junit.assertions.isEmpty()) {
            assertions.add("static " + junit.assertions + "." + method);
        }
        return method + "(" + String.join(", ", arguments) + ");";
    }

    String packageAndImports() {
        return (packageName.isEmpty() ? "" : "package " + packageName + ";\n\n") + block(assertions) + block(types);
    }

    private static String block(Set<String> names) {
        return names.isEmpty()
                ? ""
                : names.stream().map(name -> "import " + name + ";\n").collect(Collectors.joining("", "", "\n"));
    }
}
