package gossipkit.tests.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of a protocol, whatever their type. */
public final class Settings {

    private Settings() {}

    /** {@code fanout 3, pullEvery 3}. */
    public static String text(Record settings) {
        return text(settings, part -> true);
    }

    /** The same for the parts that differ from the defaults, or {@code default settings}. */
    public static <S extends Record> String differences(S settings, S defaults) {
        return settings.equals(defaults)
                ? "default settings"
                : text(settings, part -> !Objects.equals(valueOf(part, settings), valueOf(part, defaults)));
    }

    private static String text(Record settings, Predicate<RecordComponent> shown) {
        return Stream.of(settings.getClass().getRecordComponents())
                .filter(shown)
                .map(part -> part.getName() + " " + text(valueOf(part, settings)))
                .collect(Collectors.joining(", "));
    }

    private static String text(Object value) {
        return value instanceof Duration time ? time.toMillis() + " ms" : String.valueOf(value);
    }

    private static Object valueOf(RecordComponent part, Record settings) {
        try {
            return part.getAccessor().invoke(settings);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no settings: " + settings, e);
        }
    }

    /**
     * The same record with another value in one part.
     *
     * @throws IllegalArgumentException if the record refuses it
     */
    static Record with(Record settings, String part, Object value) {
        RecordComponent[] parts = settings.getClass().getRecordComponents();
        Object[] values = new Object[parts.length];
        try {
            for (int i = 0; i < parts.length; i++) {
                values[i] = parts[i].getName().equals(part) ? value : valueOf(parts[i], settings);
            }
            Class<?>[] types = Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
            return (Record) settings.getClass().getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof IllegalArgumentException refused
                    ? refused
                    : new IllegalStateException(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("no settings: " + settings, e);
        }
    }
}
