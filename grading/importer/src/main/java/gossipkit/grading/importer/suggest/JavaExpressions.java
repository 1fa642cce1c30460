package gossipkit.grading.importer.suggest;

import gossipkit.grading.remote.sequence.Sequence;
import gossipkit.grading.remote.sequence.Statement;
import gossipkit.grading.remote.sequence.Term;
import gossipkit.grading.remote.sequence.Term.Kind;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** Writes the calls and values of one suggested test as Java expressions, and names and types its variables. */
final class JavaExpressions {

    private static final int MAP_OF_MAX = 10; // Map.of takes no more entries

    private final TestImports imports;
    private final ReferenceTypes types;
    private final Map<Integer, String> variables = new HashMap<>();

    JavaExpressions(TestImports imports, ReferenceTypes types) {
        this.imports = imports;
        this.types = types;
    }

    /** Gives the variable with that id a free name like the wanted one. */
    String declare(int id, String wanted) {
        String base = Character.toLowerCase(wanted.charAt(0)) + wanted.substring(1);
        String name = base;
        for (int number = 2; variables.containsValue(name) || !SourceVersion.isName(name); number++) {
            name = base + number;
        }
        variables.put(id, name);
        return name;
    }

    String of(Term term) {
        return switch (term.kind()) {
            case NULL -> "null";
            case LITERAL -> JavaLiterals.of(term, typeOf(term));
            case VARIABLE -> variables.get(term.id());
            case ARRAY -> "new " + typeOf(term) + "[] " + initialiser(term);
            case LIST, SET, BAG, MAP -> collection(term);
            case ENTRY -> factory(Map.class, "entry", term.parts());
            case OPTIONAL -> factory(Optional.class, term.parts().isEmpty() ? "empty" : "of", term.parts());
            case NEW ->
                "new " + typeOf(term) + (types.get(term.type()).getTypeParameters().length > 0 ? "<>" : "")
                        + arguments(term);
            case STATIC_CALL -> typeOf(term) + "." + term.name() + arguments(term);
            case CALL -> of(term.parts().get(0)) + "." + term.name() + arguments(term);
            case FIELD -> of(term.parts().get(0)) + "." + term.name();
            case OBJECT, THROWN, ANY -> throw new IllegalArgumentException("no expression: " + term);
        };
    }

    String typeOf(Term term) {
        return imports.name(types.get(term.type()));
    }

    /** Writes a primitive in boxed form, for places where javac would otherwise pick another overload, or none. */
    String boxed(Term term) {
        boolean primitive = term.kind() == Kind.LITERAL
                && MethodType.methodType(types.get(term.type())).hasWrappers();
        return primitive ? typeOf(term) + ".valueOf(" + of(term) + ")" : of(term);
    }

    private String initialiser(Term array) {
        return array.parts().stream()
                .map(part -> part.kind() == Kind.ARRAY && array.type().startsWith("[") ? initialiser(part) : of(part))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private String arguments(Term call) {
        List<Executable> overloads = types.overloads(call);
        StringJoiner all = new StringJoiner(", ", "(", ")");
        for (int index = 0; index < call.arguments().size(); index++) {
            int place = index;
            List<Class<?>> parameters = overloads.stream()
                    .<Class<?>>map(one -> one.getParameterTypes()[place])
                    .toList();
            boolean ambiguous = parameters.stream().anyMatch(Class::isPrimitive)
                    && !parameters.get(0).isPrimitive();
            all.add(
                    ambiguous
                            ? boxed(call.arguments().get(index))
                            : of(call.arguments().get(index)));
        }
        return all.toString();
    }

    private String collection(Term term) {
        List<Term> parts = term.parts();
        boolean isArraysAsList = term.type().equals(Arrays.class.getName());
        if (!isArraysAsList && !term.type().isEmpty()) {
            Term contents =
                    Term.of(term.kind() == Kind.MAP ? Kind.MAP : Kind.LIST, "").with(parts);
            return "new " + typeOf(term) + "<>(" + (parts.isEmpty() ? "" : of(contents)) + ")";
        } else if (term.kind() == Kind.MAP) {
            return parts.size() > MAP_OF_MAX
                    ? factory(Map.class, "ofEntries", parts)
                    : factory(
                            Map.class,
                            "of",
                            parts.stream()
                                    .flatMap(entry -> entry.parts().stream())
                                    .toList());
        } else if (term.kind() == Kind.SET) {
            return factory(Set.class, "of", parts);
        } else if (parts.size() == 1
                && List.of(Kind.NULL, Kind.ARRAY).contains(parts.get(0).kind())) {
            // A varargs method would mistake this element for the whole array of arguments.
            return factory(Collections.class, "singletonList", parts);
        }
        return isArraysAsList || parts.contains(Term.NULL)
                ? factory(Arrays.class, "asList", parts)
                : factory(List.class, "of", parts);
    }

    private String factory(Class<?> owner, String method, List<Term> arguments) {
        return imports.name(owner) + "." + method
                + arguments.stream().map(this::of).collect(Collectors.joining(", ", "(", ")"));
    }

    /** The type for a variable with the result of a statement of that sequence. */
    String resultType(Statement statement, Sequence sequence) {
        Term call = statement.call();
        if (call.kind() != Kind.NEW) {
            return types.overloads(call).stream()
                    .findFirst()
                    .map(Method.class::cast)
                    .filter(method -> types.isNameable(method.getReturnType()))
                    .flatMap(method -> imports.genericName(method.getGenericReturnType()))
                    .orElse("var");
        }
        StringJoiner arguments = new StringJoiner(", ", "<", ">").setEmptyValue("");
        Stream.of(types.get(call.type()).getTypeParameters())
                .forEach(variable -> arguments.add(typeArgumentFromPassedValues(variable, call.type(), sequence)));
        return typeOf(call) + arguments;
    }

    /** The class to cast a result to, if its declared type lacks a member that the sequence uses. */
    Optional<String> castFor(Statement statement, Sequence sequence) {
        List<Executable> producers = types.overloads(statement.call());
        if (producers.isEmpty()
                || !(producers.get(0) instanceof Method producer
                        && producer.getGenericReturnType() instanceof Class<?> declared)) {
            return Optional.empty();
        }
        return sequence.calls().stream()
                .filter(call -> call.hasTarget()
                        && !call.type().equals(declared.getName())
                        && call.parts().get(0).equals(Term.variable(statement.id(), call.type())))
                .filter(call -> Stream.of(declared, Object.class)
                        .allMatch(type -> types.overloads(
                                        Term.of(Kind.CALL, type.getName()).withText(call.text()))
                                .isEmpty()))
                .findFirst()
                .map(this::typeOf);
    }

    /** The type for a variable that is passed as that argument. */
    String argumentType(Term call, int index) {
        return types.overloads(call).stream()
                .findFirst()
                .flatMap(method -> imports.genericName(method.getGenericParameterTypes()[index]))
                .orElse("var");
    }

    private String typeArgumentFromPassedValues(TypeVariable<?> variable, String owner, Sequence sequence) {
        Pattern use = Pattern.compile("\\b" + Pattern.quote(variable.getName()) + "\\b");
        Set<String> passed = new TreeSet<>();
        for (Term call : sequence.calls().stream()
                .filter(one -> one.type().equals(owner) && !types.overloads(one).isEmpty())
                .toList()) {
            Type[] parameters = types.overloads(call).get(0).getGenericParameterTypes();
            IntStream.range(0, parameters.length)
                    .filter(index ->
                            use.matcher(parameters[index].getTypeName()).find())
                    .mapToObj(call.arguments()::get)
                    .flatMap(value -> value.isContainer() ? value.parts().stream() : Stream.of(value))
                    .filter(value -> !value.type().isEmpty() && !value.type().equals(owner))
                    .forEach(value -> passed.add(value.type()));
        }
        Type bound = variable.getBounds()[0];
        if (passed.size() == 1) {
            return imports.name(types.get(passed.iterator().next()));
        }
        return passed.isEmpty() && bound == Object.class
                ? "Integer"
                : imports.genericName(bound).orElse("Integer");
    }
}
