package gossipkit.grading.endtoend.labs;

import gossipkit.net.Address;
import gossipkit.swim.MemberId;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A member that answers as another does, but now and then with anything that the vocabulary has. */
final class RandomAnswers implements InvocationHandler {

    private static final int IDS = 6;
    private static final long[] NUMBERS = {0, 1, 2, 5, 1_000, Long.MAX_VALUE / 2, Long.MAX_VALUE, -1, Long.MIN_VALUE};

    private final Object member;
    private final int oneIn;
    private final SplittableRandom random;

    private RandomAnswers(Object member, int oneIn, SplittableRandom random) {
        this.member = member;
        this.oneIn = oneIn;
        this.random = random;
    }

    /** @param oneIn how many answers there are for one at random */
    static <T> T of(Class<T> type, T member, int oneIn, SplittableRandom random) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, new RandomAnswers(member, oneIn, random)));
    }

    @Override
    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getReturnType() != void.class && random.nextInt(oneIn) == 0) {
            return any(method.getGenericReturnType());
        }
        try {
            return method.invoke(member, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private Object any(Type type) {
        if (type instanceof ParameterizedType generic) {
            return anyOf((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> plain = (Class<?>) type;
        if (plain == MemberId.class) {
            return new MemberId("node" + (1 + random.nextInt(IDS)));
        } else if (plain == Address.class) {
            return new Address("10.0.0." + (1 + random.nextInt(IDS)), 7946);
        } else if (plain == String.class) {
            return "text" + random.nextInt(IDS);
        } else if (plain == boolean.class) {
            return random.nextBoolean();
        } else if (plain == double.class) {
            return random.nextDouble();
        } else if (plain == long.class) {
            return number();
        } else if (plain == int.class) {
            return (int) number();
        } else if (plain == Duration.class) {
            return Duration.ofMillis(random.nextInt(3_000));
        } else if (plain == Instant.class) {
            return Instant.ofEpochMilli(random.nextInt(3_000));
        } else if (plain.isEnum()) {
            return oneOf(plain.getEnumConstants());
        }
        return plain.isSealed() ? any((Type) oneOf(plain.getPermittedSubclasses())) : record(plain);
    }

    private Object anyOf(Class<?> type, Type[] elements) {
        Stream<Object> some = Stream.generate(() -> any(elements[0])).limit(random.nextInt(4));
        if (type == Optional.class) {
            return some.findFirst();
        }
        if (type == List.class) {
            return new ArrayList<>(some.toList());
        }
        Map<Object, Object> map = new TreeMap<>();
        some.forEach(key -> map.put(key, any(elements[1])));
        return map;
    }

    /** What the vocabulary refuses is no answer: it is drawn again. */
    private Object record(Class<?> type) {
        Constructor<?> constructor = type.getDeclaredConstructors()[0];
        while (true) {
            try {
                return constructor.newInstance(Arrays.stream(constructor.getGenericParameterTypes())
                        .map(this::any)
                        .toArray());
            } catch (InvocationTargetException refused) {
                continue;
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(type + " cannot be made", e);
            }
        }
    }

    private long number() {
        return NUMBERS[random.nextInt(NUMBERS.length)];
    }

    private Object oneOf(Object[] all) {
        return all[random.nextInt(all.length)];
    }
}
