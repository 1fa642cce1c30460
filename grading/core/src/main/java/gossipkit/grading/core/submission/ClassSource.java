package gossipkit.grading.core.submission;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a class that declares what a compiled one does, with other bodies. It reads no source, so nothing else of that
 * class can get into it: no comment, and no private member.
 */
public final class ClassSource {

    private static final String INDENT = "    ";

    private final Class<?> original;
    private final UnaryOperator<String> moved;
    private final Map<Type, Type> typeArguments = new HashMap<>();
    private final Map<Class<?>, Type> supertypes = new LinkedHashMap<>();
    private final SortedMap<String, String> imports = new TreeMap<>();

    /** @param moved gives the full name that a top-level type has now */
    public ClassSource(Class<?> original, UnaryOperator<String> moved) {
        this.original = original;
        this.moved = moved;
        imports.put(original.getSimpleName(), "");
        addSupertypes(original);
    }

    private void addSupertypes(Class<?> type) {
        Stream.concat(Stream.of(type.getGenericInterfaces()), Stream.ofNullable(type.getGenericSuperclass()))
                .forEach(parent -> {
                    Class<?> raw = erasure(parent);
                    if (supertypes.putIfAbsent(raw, parent) == null) {
                        for (int i = 0; i < raw.getTypeParameters().length; i++) {
                            Type variable = raw.getTypeParameters()[i];
                            typeArguments.put(
                                    variable,
                                    parent instanceof ParameterizedType generic
                                            ? generic.getActualTypeArguments()[i]
                                            : erasure(variable));
                        }
                        addSupertypes(raw);
                    }
                });
    }

    /** All classes and interfaces that it inherits from. */
    public List<Class<?>> supertypes() {
        return List.copyOf(supertypes.keySet());
    }

    /** Equal for a method and one that it overrides. */
    public String key(Executable member) {
        return (member instanceof Method ? member.getName() : "")
                + Stream.of(member.getGenericParameterTypes())
                        .map(this::erasure)
                        .map(Class::getName)
                        .toList();
    }

    private Class<?> erasure(Type type) {
        if (type instanceof ParameterizedType generic) {
            return erasure(generic.getRawType());
        } else if (type instanceof GenericArrayType array) {
            return erasure(array.getGenericComponentType()).arrayType();
        } else if (type instanceof TypeVariable<?> variable) {
            return erasure(typeArguments.getOrDefault(variable, variable.getBounds()[0]));
        }
        return (Class<?>) type;
    }

    /**
     * The whole file.
     *
     * @param head what stands before the word {@code class}
     * @param parents some of {@link #supertypes()}
     * @param members the text of each
     */
    public String file(String packageName, String head, List<Class<?>> parents, List<String> members) {
        String declaration = head + " class " + original.getSimpleName() + variables(original.getTypeParameters())
                + listed(
                        " extends ",
                        parents.stream().filter(type -> !type.isInterface()).map(supertypes::get))
                + listed(
                        " implements ",
                        parents.stream().filter(Class::isInterface).map(supertypes::get));
        String imported = imports.values().stream()
                .filter(name ->
                        !name.isEmpty() && !name.matches("(java\\.lang|" + Pattern.quote(packageName) + ")\\.[^.]+"))
                .sorted()
                .map(name -> "import " + name + ";\n")
                .collect(Collectors.joining());
        return "package " + packageName + ";\n\n" + (imported.isEmpty() ? "" : imported + "\n") + declaration + " {\n"
                + members.stream()
                        .map(member -> "\n" + member.indent(INDENT.length()))
                        .collect(Collectors.joining()) + "}\n";
    }

    /** A public constructor or method with those lines as its body. */
    public String member(Executable member, String... body) {
        Parameter[] parameters = member.getParameters();
        List<String> declared = new ArrayList<>();
        for (int i = 0; i < parameters.length; i++) {
            String type = text(parameters[i].getParameterizedType());
            declared.add((parameters[i].isVarArgs() ? type.replaceFirst("\\[]$", "...") : type) + " "
                    + parameters[i].getName());
        }
        String variables = variables(member.getTypeParameters());
        return "public " + (Modifier.isStatic(member.getModifiers()) ? "static " : "")
                + (variables.isEmpty() ? "" : variables + " ")
                + (member instanceof Method method
                        ? text(method.getGenericReturnType()) + " " + method.getName()
                        : original.getSimpleName())
                + "(" + String.join(", ", declared) + ")"
                + listed(" throws ", Stream.of(member.getGenericExceptionTypes()))
                + " {\n" + String.join("\n", body).indent(INDENT.length()) + "}";
    }

    /** Whether that field is static and final, and holds a primitive or a string. */
    public static boolean isConstant(Field field) {
        return Modifier.isStatic(field.getModifiers())
                && Modifier.isFinal(field.getModifiers())
                && (field.getType().isPrimitive() || field.getType() == String.class);
    }

    /** Such a field, public and with its value. */
    public String constant(Field field) {
        try {
            field.setAccessible(true);
            return "public static final " + text(field.getType()) + " " + field.getName() + " = "
                    + literal(field.get(null)) + ";";
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible", e);
        }
    }

    private static String literal(Object value) {
        if (value instanceof String || value instanceof Character) {
            String quote = value instanceof String ? "\"" : "'";
            return value.toString()
                    .chars()
                    .mapToObj(one -> one < ' ' || one == '\\' || one == quote.charAt(0)
                            ? String.format("\\%03o", one)
                            : one > '~' ? String.format("\\u%04x", one) : Character.toString(one))
                    .collect(Collectors.joining("", quote, quote));
        }
        String suffix = value instanceof Long ? "L" : value instanceof Float ? "f" : "";
        return String.valueOf(value).replace("Infinity", "1 / 0.0").replace("NaN", "0 / 0.0") + suffix;
    }

    private String variables(TypeVariable<?>[] variables) {
        return variables.length == 0
                ? ""
                : Stream.of(variables)
                        .map(one -> one.getName() + bounds(" extends ", one.getBounds()))
                        .collect(Collectors.joining(", ", "<", ">"));
    }

    private String bounds(String word, Type[] bounds) {
        return bounds.length == 0 || List.of(bounds).equals(List.of(Object.class))
                ? ""
                : Stream.of(bounds).map(this::text).collect(Collectors.joining(" & ", word, ""));
    }

    private String listed(String word, Stream<Type> types) {
        String all = types.map(this::text).collect(Collectors.joining(", "));
        return all.isEmpty() ? "" : word + all;
    }

    /** That type as the file writes it. */
    public String text(Type type) {
        if (type instanceof ParameterizedType generic) {
            return text(generic.getRawType()) + listed("<", Stream.of(generic.getActualTypeArguments())) + ">";
        } else if (type instanceof GenericArrayType array) {
            return text(array.getGenericComponentType()) + "[]";
        } else if (type instanceof WildcardType wildcard) {
            return "?" + bounds(" extends ", wildcard.getUpperBounds()) + bounds(" super ", wildcard.getLowerBounds());
        } else if (type instanceof Class<?> plain) {
            return nameOf(plain);
        }
        return typeArguments.containsKey(type) ? text(typeArguments.get(type)) : type.getTypeName();
    }

    private String nameOf(Class<?> type) {
        if (type.isArray()) {
            return nameOf(type.getComponentType()) + "[]";
        } else if (type.isPrimitive() || type == original) {
            return type.getSimpleName();
        } else if (type.getDeclaringClass() != null) {
            return nameOf(type.getDeclaringClass()) + "." + type.getSimpleName();
        }
        String name = moved.apply(type.getName());
        return imports.computeIfAbsent(type.getSimpleName(), first -> name).equals(name) ? type.getSimpleName() : name;
    }
}
