package gossipkit.grading.remote.wire;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What can be called on a class of a lab, as both ends of the pipe know it: its constructor, and the methods of the
 * interface that it implements. Both derive it from the same types, so it is never sent.
 */
public final class Contract {

    private final Class<?> type;
    private final List<Class<?>> constructor;
    private final List<Operation> operations;
    private final Map<Method, Operation> byMethod = new HashMap<>();
    private final Operation view;

    /**
     * A method, with the codecs for what it takes and returns.
     *
     * @param number its number in the contract
     * @param result null if it returns nothing
     * @param collection the codec of the collection that it returns, as it is or in an {@link Optional}; null if it
     *     returns none: whoever keeps a collection may look at it again after other calls, or change it
     */
    public record Operation(int number, Method method, Codec[] arguments, Codec result, Codec collection) {

        private static final Set<Class<?>> COLLECTIONS = Set.of(List.class, Set.class, Map.class);

        static Operation of(int number, Method method, TypeArguments known) {
            Codec[] arguments = Arrays.stream(method.getGenericParameterTypes())
                    .map(known::resolve)
                    .map(Codecs::ofArgument)
                    .toArray(Codec[]::new);
            Type returned = known.resolve(method.getGenericReturnType());
            return new Operation(
                    number,
                    method,
                    arguments,
                    returned == void.class ? null : Codec.nullable(returned),
                    collectionIn(returned).map(Codec::of).orElse(null));
        }

        private static Optional<Type> collectionIn(Type returned) {
            if (!(returned instanceof ParameterizedType generic)) {
                return Optional.empty();
            }
            return generic.getRawType() == Optional.class
                    ? collectionIn(generic.getActualTypeArguments()[0])
                    : Optional.of(returned).filter(type -> COLLECTIONS.contains(generic.getRawType()));
        }
    }

    /**
     * @param type the interface
     * @param constructor the parameters of the constructor
     * @param view the name of a method without arguments that callers like to ask after each call, or null if there is
     *     none; it changes nothing, so what it returns can come along with the call before
     * @throws IllegalArgumentException if something of it cannot go over the pipe
     */
    public Contract(Class<?> type, List<Class<?>> constructor, String view) {

        this.type = type;

        TypeArguments known = new TypeArguments(type);
        this.constructor = List.copyOf(constructor);
        Method[] methods = Stream.of(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .sorted(Comparator.comparing(Method::getName).thenComparing(Method::toGenericString))
                .toArray(Method[]::new);
        Operation[] all = new Operation[methods.length];
        for (int number = 0; number < methods.length; number++) {
            all[number] = Operation.of(number, methods[number], known);
        }
        this.operations = List.of(all);
        operations.forEach(operation -> byMethod.put(operation.method(), operation));
        this.view = operations.stream()
                .filter(operation -> operation.method().getName().equals(view))
                .findFirst()
                .orElse(null);
    }

    /** A sentence for each method of the interface, and for the constructor, that uses what cannot go over the pipe. */
    public static List<String> problems(Class<?> type, List<Class<?>> constructor) {
        TypeArguments known = new TypeArguments(type);
        Stream<String> ofMethods = Stream.of(type.getMethods())
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .flatMap(method -> Stream.concat(
                                Stream.of(method.getGenericParameterTypes()), Stream.of(method.getGenericReturnType()))
                        .map(known::resolve)
                        .filter(used -> used != void.class && !Codecs.exists(used))
                        .limit(1)
                        .map(used -> sentence(nameOf(method), used)));
        Stream<String> ofConstructor = constructor.stream()
                .filter(used -> used != RandomGenerator.class && used != InstantSource.class && !Codecs.exists(used))
                .map(used -> sentence("the constructor", used));
        return Stream.concat(ofConstructor, ofMethods.sorted()).toList();
    }

    private static String sentence(String member, Type type) {
        return member + " uses " + type.getTypeName() + ", which cannot be sent to the process of a submission";
    }

    private static String nameOf(Method method) {
        return Stream.of(method.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", method.getName() + "(", ")"));
    }

    /** Writes what {@link #read} reads. */
    public void write(Encoder to) {
        to.text(type.getName());
        Lists.write(to, constructor, (frame, parameter) -> frame.text(parameter.getTypeName()));
        Lists.nullable(
                to, view, (frame, operation) -> frame.text(operation.method().getName()));
    }

    /** The contract that another process has written. */
    public static Contract read(Decoder from) throws IOException {
        return new Contract(type(from), Lists.read(from, Contract::type), Lists.nullable(from, Decoder::text));
    }

    private static Class<?> type(Decoder from) throws IOException {
        String name = from.text();
        try {
            return typeNamed(name);
        } catch (ClassNotFoundException e) {
            throw new IOException("no class " + name, e);
        }
    }

    /** The type with that full name, which may be a primitive or end with {@code []}. It is not initialised. */
    public static Class<?> typeNamed(String name) throws ClassNotFoundException {
        if (name.endsWith("[]")) {
            return typeNamed(name.substring(0, name.length() - 2)).arrayType();
        }
        for (Class<?> primitive : List.of(
                boolean.class, byte.class, short.class, char.class, int.class, long.class, float.class, double.class)) {
            if (primitive.getName().equals(name)) {
                return primitive;
            }
        }
        return Class.forName(name, false, Contract.class.getClassLoader());
    }

    /** The interface. */
    public Class<?> type() {
        return type;
    }

    /** The parameters of the constructor. */
    public List<Class<?>> constructor() {
        return constructor;
    }

    /** All methods, by number. */
    public List<Operation> operations() {
        return operations;
    }

    /** The method whose result may come along with each call; null if there is none. */
    public Operation view() {
        return view;
    }

    /** That method; it has to be one of the interface's. */
    public Operation operation(Method method) {
        return byMethod.get(method);
    }

    /** Writes the arguments of the constructor. A random stream goes as its seed, and a clock not at all. */
    public void writeNew(Encoder to, Object... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof RandomGenerator random) {
                to.i64(random.nextLong());
            } else if (!(arguments[i] instanceof InstantSource)) {
                Codec.nullable(constructor.get(i)).write(to, arguments[i]);
            }
        }
    }

    /** Reads what {@link #writeNew} wrote. */
    public Object[] readNew(Decoder from, InstantSource clock) throws IOException {
        Object[] arguments = new Object[constructor.size()];
        for (int i = 0; i < arguments.length; i++) {
            Class<?> parameter = constructor.get(i);
            arguments[i] = parameter == RandomGenerator.class
                    ? new SplittableRandom(from.i64())
                    : parameter == InstantSource.class
                            ? clock
                            : Codec.nullable(parameter).read(from);
        }
        return arguments;
    }
}
