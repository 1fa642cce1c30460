package gossipkit.grading.remote.wire;

import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Finds or makes the {@link Codec} of a type; each is made once. */
public final class Codecs {

    private static final Map<Type, Codec> KNOWN = new HashMap<>();

    /** Those whose codecs are being made. A type that contains itself has none. */
    private static final Set<Type> BEGUN = new HashSet<>();

    static {
        add((to, value) -> to.bool((Boolean) value), Decoder::bool, boolean.class, Boolean.class);
        add((to, value) -> to.i32((Integer) value), Decoder::i32, int.class, Integer.class);
        add((to, value) -> to.i64((Long) value), Decoder::i64, long.class, Long.class);
        add((to, value) -> to.f64((Double) value), Decoder::f64, double.class, Double.class);
        add((to, value) -> to.text((String) value), Decoder::text, String.class);
        add((to, value) -> to.u8((Byte) value), from -> (byte) from.u8(), byte.class, Byte.class);
        add((to, value) -> to.i32((Short) value), from -> (short) from.i32(), short.class, Short.class);
        add((to, value) -> to.i32((Character) value), from -> (char) from.i32(), char.class, Character.class);
        add((to, value) -> to.f64((Float) value), from -> (float) from.f64(), float.class, Float.class);
        add((to, value) -> to.text(value.toString()), from -> new BigInteger(from.text()), BigInteger.class);
        add((to, value) -> to.text(value.toString()), from -> new BigDecimal(from.text()), BigDecimal.class);
        add(
                (to, value) -> time(to, ((Duration) value).getSeconds(), ((Duration) value).getNano()),
                from -> Duration.ofSeconds(from.i64(), from.i32()),
                Duration.class);
        add(
                (to, value) -> time(to, ((Instant) value).getEpochSecond(), ((Instant) value).getNano()),
                from -> Instant.ofEpochSecond(from.i64(), from.i32()),
                Instant.class);
    }

    private Codecs() {}

    private record Simple(BiConsumer<Encoder, Object> writer, Decoder.Reader<?> reader) implements Codec {

        @Override
        public void write(Encoder to, Object value) {
            writer.accept(to, value);
        }

        @Override
        public Object read(Decoder from) throws IOException {
            return reader.read(from);
        }
    }

    private static void add(BiConsumer<Encoder, Object> writer, Decoder.Reader<?> reader, Class<?>... types) {
        for (Class<?> type : types) {
            KNOWN.put(type, new Simple(writer, reader));
        }
    }

    private static void time(Encoder to, long seconds, int nanos) {
        to.i64(seconds);
        to.i32(nanos);
    }

    static synchronized Codec of(Type type) {
        Codec known = KNOWN.get(type);
        if (known == null) {
            if (!BEGUN.add(type)) {
                throw refused(type);
            }
            try {
                known = make(type);
            } finally {
                BEGUN.remove(type);
            }
            KNOWN.put(type, known);
        }
        return known;
    }

    public static boolean exists(Type type) {
        try {
            return of(type) != null;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    private static IllegalArgumentException refused(Type type) {
        return new IllegalArgumentException("no value of this type can be sent to another process: " + type);
    }

    /** For an argument, which may be null. A set arrives as in the grader's own process: in its order, and unmodifiable. */
    static Codec ofArgument(Type type) {
        if (!(type instanceof ParameterizedType generic && generic.getRawType() == Set.class)) {
            return Codec.nullable(type);
        }
        Codec element = Codec.nullable(generic.getActualTypeArguments()[0]);
        return new Codec.Nullable(new Simple(
                (to, value) -> Lists.write(to, (Set<?>) value, element::write),
                from -> Collections.unmodifiableSet(new LinkedHashSet<>(Lists.read(from, element::read)))));
    }

    private static Codec make(Type type) {
        if (type instanceof ParameterizedType generic) {
            Codec[] elements = Arrays.stream(generic.getActualTypeArguments())
                    .map(Codec::nullable)
                    .toArray(Codec[]::new);
            return collection((Class<?>) generic.getRawType(), elements);
        } else if (type instanceof Class<?> one && one.isArray()) {
            return array(one.getComponentType());
        } else if (type instanceof Class<?> one && one.isEnum()) {
            return enumeration(one.getEnumConstants());
        } else if (type instanceof Class<?> one && one.isRecord()) {
            return RecordCodec.of(one);
        } else if (type instanceof Class<?> one && one.isSealed()) {
            return new SealedCodec(one);
        }
        throw refused(type);
    }

    private static Codec array(Class<?> type) {
        if (type == byte.class) {
            return new Simple((to, array) -> to.blob((byte[]) array), Decoder::blob);
        }
        Codec element = of(type);
        if (type.isPrimitive()) {
            return primitiveArray(type, element);
        }
        return new Simple(
                (to, array) -> Lists.write(to, Arrays.asList((Object[]) array), element::write),
                from -> Lists.read(from, element::read).toArray((Object[]) Array.newInstance(type, 0)));
    }

    private static Codec primitiveArray(Class<?> type, Codec element) {
        return new Simple(
                (to, array) -> {
                    to.i32(Array.getLength(array));
                    for (int i = 0; i < Array.getLength(array); i++) {
                        element.write(to, Array.get(array, i));
                    }
                },
                from -> {
                    Object array = Array.newInstance(type, from.count(1));
                    for (int i = 0; i < Array.getLength(array); i++) {
                        Array.set(array, i, element.read(from));
                    }
                    return array;
                });
    }

    private static Codec enumeration(Object[] constants) {
        return new Simple((to, value) -> to.u8(((Enum<?>) value).ordinal()), from -> {
            int ordinal = from.u8();
            if (ordinal >= constants.length) {
                throw new IOException("no such constant");
            }
            return constants[ordinal];
        });
    }

    private static Codec collection(Class<?> type, Codec... elements) {
        Codec element = elements[0];
        if (type == Optional.class) {
            return new Simple(
                    (to, value) -> element.write(to, ((Optional<?>) value).orElse(null)),
                    from -> Optional.ofNullable(element.read(from)));
        } else if (type == List.class || type == Collection.class || type == Iterable.class) {
            BiConsumer<Encoder, Object> writer = element::write;
            Decoder.Reader<Object> reader = element::read;
            return new Simple(
                    (to, value) -> Lists.write(to, (Iterable<?>) value, writer), from -> Lists.read(from, reader));
        } else if (type == Set.class) {
            return new Simple(
                    (to, value) -> writeSet(to, (Set<?>) value, element),
                    from -> new LinkedHashSet<>(Lists.read(from, element::read)));
        } else if (type == Map.class) {
            return map(element, elements[1]);
        }
        throw refused(type);
    }

    /** A set has no order: equal ones become equal bytes, also where Java shows them in another order each time. */
    private static void writeSet(Encoder to, Set<?> set, Codec element) {
        List<byte[]> elements = new ArrayList<>();
        int start = to.position();
        int count = Lists.write(to, set, (frame, one) -> {
            int begin = frame.position();
            element.write(frame, one);
            elements.add(frame.bytesSince(begin));
        });
        elements.sort(Arrays::compareUnsigned);
        elements.addAll(Collections.nCopies(count - elements.size(), null));
        to.cutTo(start);
        Lists.write(to, elements, Encoder::raw);
    }

    private static Codec map(Codec key, Codec value) {
        BiConsumer<Encoder, Map.Entry<?, ?>> writer = (to, entry) -> {
            key.write(to, entry.getKey());
            value.write(to, entry.getValue());
        };
        Decoder.Reader<Map.Entry<?, ?>> reader = from -> new SimpleEntry<>(key.read(from), value.read(from));
        return new Simple(
                (to, map) -> Lists.write(to, entriesOf((Map<?, ?>) map), writer),
                from -> mapOf(Lists.read(from, reader)));
    }

    private static Map<Object, Object> mapOf(List<Map.Entry<?, ?>> entries) {
        Map<Object, Object> map = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : entries) {
            if (entry != null) {
                map.put(entry.getKey(), entry.getValue());
            }
        }
        return map;
    }

    /** Most maps are empty, and a host does not compile the iterators of {@code Map.of}: see {@code SetOrder}. */
    private static Collection<? extends Map.Entry<?, ?>> entriesOf(Map<?, ?> map) {
        return map == Map.of() ? Collections.emptyList() : map.entrySet();
    }
}
