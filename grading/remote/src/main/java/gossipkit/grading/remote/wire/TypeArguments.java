package gossipkit.grading.remote.wire;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves the type variables of a type's interfaces: {@code T} is {@code String} in a {@code Stack<String>}. */
final class TypeArguments {

    private final Map<Type, Type> argumentByVariable = new HashMap<>();

    private record Applied(Class<?> raw, List<Type> arguments) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return raw;
        }

        @Override
        public Type getOwnerType() {
            return raw.getDeclaringClass();
        }

        @Override
        public String toString() {
            return arguments.stream()
                    .map(Type::getTypeName)
                    .collect(Collectors.joining(", ", raw.getName() + "<", ">"));
        }
    }

    TypeArguments(Class<?> type) {
        add(type);
    }

    private void add(Type type) {
        Class<?> raw = (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
        if (type instanceof ParameterizedType generic) {
            for (int i = 0; i < raw.getTypeParameters().length; i++) {
                argumentByVariable.put(raw.getTypeParameters()[i], resolve(generic.getActualTypeArguments()[i]));
            }
        }
        Stream.of(raw.getGenericInterfaces()).forEach(this::add);
    }

    /** Substitutes the known type variables, and replaces each wildcard with its upper bound. */
    Type resolve(Type type) {
        if (type instanceof ParameterizedType generic) {
            return new Applied(
                    (Class<?>) generic.getRawType(),
                    Stream.of(generic.getActualTypeArguments())
                            .map(this::resolve)
                            .toList());
        } else if (type instanceof WildcardType wildcard) {
            return resolve(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array
                && resolve(array.getGenericComponentType()) instanceof Class<?> element) {
            return element.arrayType();
        }
        return argumentByVariable.getOrDefault(type, type);
    }
}
