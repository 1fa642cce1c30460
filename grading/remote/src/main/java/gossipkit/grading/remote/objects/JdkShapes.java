package gossipkit.grading.remote.objects;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The classes of the JDK whose objects are copied. */
@SuppressWarnings("unchecked")
final class JdkShapes {

    private static final Class<?> FIXED_LIST = Arrays.asList().getClass();
    private static final Class<?> IMMUTABLE = List.of().getClass().getEnclosingClass();

    /** Subclasses come before their superclasses. */
    private static final Map<Class<?>, Shape> BY_CLASS = new LinkedHashMap<>();

    /** Those of private classes. A public type stands for each in messages. */
    private static final Map<Class<?>, Shape> BY_LABEL = new HashMap<>();

    static {
        addValues();
        addTimes();
        addWrappers();
        addCollections();
        addPrivateCollections();
    }

    private JdkShapes() {}

    /** The shape that a message names; null if there is none. */
    static Shape named(Class<?> type) {
        return BY_CLASS.getOrDefault(type, BY_LABEL.get(type));
    }

    /** Whether all objects of that class are copied. */
    static boolean covers(Class<?> type) {
        return BY_CLASS.containsKey(type);
    }

    /** Null if it is not copied. */
    static Shape of(Object value) {
        Class<?> type = value.getClass();
        if (BY_CLASS.containsKey(type)) {
            return BY_CLASS.get(type);
        } else if (type == FIXED_LIST) {
            return BY_LABEL.get(AbstractList.class);
        } else if (type.getClassLoader() == null && type.getEnclosingClass() == IMMUTABLE) {
            return BY_LABEL.get(
                    value instanceof List
                            ? List.class
                            : value instanceof Set ? Set.class : value instanceof Map ? Map.class : null);
        }
        return BY_CLASS.values().stream()
                .filter(shape -> shape.type().isInstance(value))
                .findFirst()
                .orElse(null);
    }

    private static void addValues() {
        add(String.class, text -> Shape.parts(PackedArrays.pack(text.toCharArray())), parts -> {
            ByteBuffer chars = (ByteBuffer) parts[0];
            return chars.asCharBuffer().toString();
        });
        addText(BigInteger.class, BigInteger::new);
        addText(BigDecimal.class, BigDecimal::new);
        addText(UUID.class, UUID::fromString);
        addText(Currency.class, Currency::getInstance);
        add(
                Locale.class,
                locale -> Shape.parts(locale.toLanguageTag()),
                parts -> Locale.forLanguageTag((String) parts[0]));
        add(new Shape(
                StringBuilder.class,
                value -> Shape.NO_PARTS,
                parts -> new StringBuilder(),
                value -> Shape.parts(PackedArrays.pack(value.toString().toCharArray())),
                (value, state) -> ((StringBuilder) value)
                        .delete(0, Integer.MAX_VALUE)
                        .append(((ByteBuffer) state[0]).asCharBuffer())));
    }

    private static void addTimes() {
        addText(Duration.class, Duration::parse);
        addText(Period.class, Period::parse);
        addText(Instant.class, Instant::parse);
        addText(LocalDate.class, LocalDate::parse);
        addText(LocalTime.class, LocalTime::parse);
        addText(LocalDateTime.class, LocalDateTime::parse);
        addText(OffsetDateTime.class, OffsetDateTime::parse);
        addText(ZonedDateTime.class, ZonedDateTime::parse);
        addText(YearMonth.class, YearMonth::parse);
        addText(ZoneId.class, ZoneId::of);
    }

    /** Streams, clocks and random generators stay where they are, behind an interface. */
    private static void addWrappers() {
        add(
                Optional.class,
                one -> one.stream().toArray(),
                parts -> Stream.of(parts).findFirst());
        add(
                OptionalInt.class,
                one -> one.stream().boxed().toArray(),
                parts -> Stream.of(parts).mapToInt(Integer.class::cast).findFirst());
        add(
                OptionalLong.class,
                one -> one.stream().boxed().toArray(),
                parts -> Stream.of(parts).mapToLong(Long.class::cast).findFirst());
        add(
                OptionalDouble.class,
                one -> one.stream().boxed().toArray(),
                parts -> Stream.of(parts).mapToDouble(Double.class::cast).findFirst());
        add(Stream.class, all -> Shape.parts(all.iterator()), JdkShapes::stream);
        add(
                IntStream.class,
                all -> Shape.parts(all.iterator()),
                parts -> stream(parts).mapToInt(Integer.class::cast));
        add(
                LongStream.class,
                all -> Shape.parts(all.iterator()),
                parts -> stream(parts).mapToLong(Long.class::cast));
        add(
                DoubleStream.class,
                all -> Shape.parts(all.iterator()),
                parts -> stream(parts).mapToDouble(Double.class::cast));
        add(Clock.class, clock -> Shape.parts((InstantSource) clock::instant, clock.getZone()), parts -> {
            InstantSource elsewhere = (InstantSource) parts[0];
            InstantSource here = elsewhere::instant;
            return here.withZone((ZoneId) parts[1]);
        });
        add(Random.class, ForwardingRandom::partsOf, ForwardingRandom::new);
    }

    /** A copy of a hash table keeps the order of the original. */
    private static void addCollections() {
        addCollection(ArrayList.class, order -> new ArrayList<>());
        addCollection(LinkedList.class, order -> new LinkedList<>());
        addCollection(ArrayDeque.class, order -> new ArrayDeque<>());
        addCollection(Stack.class, order -> new Stack<>());
        addCollection(LinkedHashSet.class, order -> new LinkedHashSet<>());
        addCollection(HashSet.class, order -> new LinkedHashSet<>());
        addCollection(TreeSet.class, TreeSet::new);
        addCollection(PriorityQueue.class, PriorityQueue::new);
        addMap(LinkedHashMap.class, order -> new LinkedHashMap<>());
        addMap(HashMap.class, order -> new LinkedHashMap<>());
        addMap(TreeMap.class, TreeMap::new);
    }

    /** Java gives {@code Set.of} and {@code Map.of} another order in each process, so their copies are sorted. */
    private static void addPrivateCollections() {
        Comparator<Object> byText = Comparator.comparing(String::valueOf);
        Stream.of(
                        Shape.immutable(
                                List.class,
                                list -> list.toArray(),
                                parts -> Collections.unmodifiableList(Arrays.asList(parts))),
                        Shape.immutable(
                                Set.class,
                                set -> Stream.of(set.toArray()).sorted(byText).toArray(),
                                parts -> Collections.unmodifiableSet(new LinkedHashSet<>(Arrays.asList(parts)))),
                        Shape.immutable(
                                Map.class,
                                map -> keysAndValues(((Map<Object, Object>) map)
                                        .entrySet().stream().sorted(Map.Entry.comparingByKey(byText))),
                                parts -> Collections.unmodifiableMap(filled(new LinkedHashMap<>(), parts))),
                        new Shape(
                                AbstractList.class,
                                list -> Shape.parts(((List<?>) list).size()),
                                parts -> Arrays.asList(new Object[PackedArrays.length(parts[0])]),
                                list -> ((List<?>) list).toArray(),
                                (list, state) -> Collections.copy((List<Object>) list, Arrays.asList(state))))
                .forEach(shape -> BY_LABEL.put(shape.type(), shape));
    }

    private static void add(Shape shape) {
        BY_CLASS.put(shape.type(), shape);
    }

    private static <T> void add(Class<T> type, Function<T, Object[]> parts, Shape.Maker maker) {
        add(Shape.immutable(type, parts, maker));
    }

    private static <T> void addText(Class<T> type, Function<String, T> parser) {
        add(type, value -> Shape.parts(value.toString()), parts -> parser.apply((String) parts[0]));
    }

    private static void addCollection(Class<?> type, Function<Comparator<Object>, Collection<Object>> empty) {
        add(new Shape(
                type,
                JdkShapes::order,
                parts -> empty.apply((Comparator<Object>) parts[0]),
                all -> ((Collection<?>) all).toArray(),
                (all, state) -> {
                    ((Collection<?>) all).clear();
                    Collections.addAll((Collection<Object>) all, state);
                }));
    }

    private static void addMap(Class<?> type, Function<Comparator<Object>, Map<Object, Object>> empty) {
        add(new Shape(
                type,
                JdkShapes::order,
                parts -> empty.apply((Comparator<Object>) parts[0]),
                map -> keysAndValues(((Map<Object, Object>) map).entrySet().stream()),
                (map, state) -> filled((Map<Object, Object>) map, state)));
    }

    private static Object[] order(Object all) {
        if (all instanceof TreeSet<?> set) {
            return Shape.parts(set.comparator());
        } else if (all instanceof TreeMap<?, ?> map) {
            return Shape.parts(map.comparator());
        }
        return Shape.parts(all instanceof PriorityQueue<?> queue ? queue.comparator() : null);
    }

    private static Object[] keysAndValues(Stream<Map.Entry<Object, Object>> entries) {
        return entries.flatMap(entry -> Stream.of(entry.getKey(), entry.getValue()))
                .toArray();
    }

    private static Map<Object, Object> filled(Map<Object, Object> map, Object[] keysAndValues) {
        map.clear();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }

    private static Stream<Object> stream(Object[] parts) {
        Iterator<Object> elements = (Iterator<Object>) parts[0];
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(elements, Spliterator.ORDERED), false);
    }
}
