package gossipkit.grading.remote.objects;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells from its declarations whether a class can be used through a {@link Port}. */
public final class Crossing {

    private final KnownTypes types;
    private final Shapes shapes;
    private final Set<Type> seen = new HashSet<>();

    private Crossing(Class<?> vocabulary, Class<?> own) {
        this.types = new KnownTypes(vocabulary, own);
        this.shapes = new Shapes(types, new ExceptionShapes(types));
    }

    /**
     * A sentence for each constructor and method of the stand-in that takes or returns what cannot be sent.
     *
     * @param vocabulary any type of the lab's vocabulary
     */
    public static List<String> problems(Class<?> vocabulary, Class<?> standIn) {
        return Stream.<Executable>concat(Stream.of(standIn.getConstructors()), Stream.of(standIn.getDeclaredMethods()))
                .filter(member -> !member.isSynthetic())
                .flatMap(member -> new Crossing(vocabulary, standIn)
                        .inSignature(member)
                        .limit(1)
                        .map(type -> sentence(nameOf(member), type)))
                .sorted()
                .toList();
    }

    /** That a constructor or method uses a type that cannot be sent. */
    public static String sentence(String member, Type type) {
        return member + " uses " + type.getTypeName() + ", which cannot be sent to the process of a submission";
    }

    /** {@code save(File, int)}. */
    public static String nameOf(Executable member) {
        String name = member instanceof Method
                ? member.getName()
                : member.getDeclaringClass().getSimpleName();
        return Stream.of(member.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", name + "(", ")"));
    }

    private Stream<Class<?>> inSignature(Executable member) {
        List<Type> used = new ArrayList<>(List.of(member.getGenericParameterTypes()));
        used.addAll(List.of(member.getGenericExceptionTypes()));
        if (member instanceof Method method) {
            used.add(method.getGenericReturnType());
        }
        return in(used.toArray(Type[]::new));
    }

    private Stream<Class<?>> in(Type... all) {
        return Stream.of(all).filter(seen::add).flatMap(this::inType);
    }

    private Stream<Class<?>> inType(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Stream.concat(in(generic.getRawType()), in(generic.getActualTypeArguments()));
        } else if (type instanceof GenericArrayType array) {
            return in(array.getGenericComponentType());
        } else if (type instanceof WildcardType wildcard) {
            return in(wildcard.getUpperBounds());
        } else if (type instanceof TypeVariable<?> variable) {
            return in(variable.getBounds());
        }
        return inClass((Class<?>) type);
    }

    private Stream<Class<?>> inClass(Class<?> type) {
        if (type.isArray()) {
            return in(type.getComponentType());
        } else if (!types.knows(type)) {
            return Stream.of(type);
        } else if (!types.isVocabulary(type) || type.isEnum()) {
            return isSimple(type) ? Stream.empty() : Stream.of(type);
        } else if (type.isInterface()) {
            return Stream.of(type.getDeclaredMethods())
                    .filter(method ->
                            Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
                    .sorted(Comparator.comparing(Method::toString))
                    .flatMap(this::inSignature);
        }
        return Throwable.class.isAssignableFrom(type) || shapes.hasOnlyOwnFields(type)
                ? in(new Fields(type, types)
                        .all().stream().map(Field::getGenericType).toArray(Type[]::new))
                : Stream.of(type);
    }

    private boolean isSimple(Class<?> type) {
        return type.isPrimitive()
                || type.isInterface()
                || type.isEnum()
                || type == types.own()
                || type == Object.class
                || type == Number.class
                || Throwable.class.isAssignableFrom(type)
                || Leaves.covers(type)
                || JdkShapes.covers(type);
    }
}
