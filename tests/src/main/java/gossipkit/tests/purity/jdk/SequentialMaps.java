package gossipkit.tests.purity.jdk;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntBiFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;

/** Substitutes for the bulk operations of {@link ConcurrentHashMap}, which use threads above a threshold of size. */
public final class SequentialMaps {

    private static final long NEVER = Long.MAX_VALUE;

    private SequentialMaps() {}

    public static <K, V> void forEach(
            ConcurrentHashMap<K, V> map, long threshold, BiConsumer<? super K, ? super V> action) {
        map.forEach(NEVER, action);
    }

    public static <K, V, U> void forEach(
            ConcurrentHashMap<K, V> map,
            long threshold,
            BiFunction<? super K, ? super V, ? extends U> transformer,
            Consumer<? super U> action) {
        map.forEach(NEVER, transformer, action);
    }

    public static <K, V, U> U search(
            ConcurrentHashMap<K, V> map, long threshold, BiFunction<? super K, ? super V, ? extends U> searchFunction) {
        return map.search(NEVER, searchFunction);
    }

    public static <K, V, U> U reduce(
            ConcurrentHashMap<K, V> map,
            long threshold,
            BiFunction<? super K, ? super V, ? extends U> transformer,
            BiFunction<? super U, ? super U, ? extends U> reducer) {
        return map.reduce(NEVER, transformer, reducer);
    }

    public static <K, V> double reduceToDouble(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToDoubleBiFunction<? super K, ? super V> transformer,
            double basis,
            DoubleBinaryOperator reducer) {
        return map.reduceToDouble(NEVER, transformer, basis, reducer);
    }

    public static <K, V> long reduceToLong(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToLongBiFunction<? super K, ? super V> transformer,
            long basis,
            LongBinaryOperator reducer) {
        return map.reduceToLong(NEVER, transformer, basis, reducer);
    }

    public static <K, V> int reduceToInt(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToIntBiFunction<? super K, ? super V> transformer,
            int basis,
            IntBinaryOperator reducer) {
        return map.reduceToInt(NEVER, transformer, basis, reducer);
    }

    public static <K, V> void forEachKey(ConcurrentHashMap<K, V> map, long threshold, Consumer<? super K> action) {
        map.forEachKey(NEVER, action);
    }

    public static <K, V, U> void forEachKey(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<? super K, ? extends U> transformer,
            Consumer<? super U> action) {
        map.forEachKey(NEVER, transformer, action);
    }

    public static <K, V, U> U searchKeys(
            ConcurrentHashMap<K, V> map, long threshold, Function<? super K, ? extends U> searchFunction) {
        return map.searchKeys(NEVER, searchFunction);
    }

    public static <K, V> K reduceKeys(
            ConcurrentHashMap<K, V> map, long threshold, BiFunction<? super K, ? super K, ? extends K> reducer) {
        return map.reduceKeys(NEVER, reducer);
    }

    public static <K, V, U> U reduceKeys(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<? super K, ? extends U> transformer,
            BiFunction<? super U, ? super U, ? extends U> reducer) {
        return map.reduceKeys(NEVER, transformer, reducer);
    }

    public static <K, V> double reduceKeysToDouble(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToDoubleFunction<? super K> transformer,
            double basis,
            DoubleBinaryOperator reducer) {
        return map.reduceKeysToDouble(NEVER, transformer, basis, reducer);
    }

    public static <K, V> long reduceKeysToLong(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToLongFunction<? super K> transformer,
            long basis,
            LongBinaryOperator reducer) {
        return map.reduceKeysToLong(NEVER, transformer, basis, reducer);
    }

    public static <K, V> int reduceKeysToInt(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToIntFunction<? super K> transformer,
            int basis,
            IntBinaryOperator reducer) {
        return map.reduceKeysToInt(NEVER, transformer, basis, reducer);
    }

    public static <K, V> void forEachValue(ConcurrentHashMap<K, V> map, long threshold, Consumer<? super V> action) {
        map.forEachValue(NEVER, action);
    }

    public static <K, V, U> void forEachValue(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<? super V, ? extends U> transformer,
            Consumer<? super U> action) {
        map.forEachValue(NEVER, transformer, action);
    }

    public static <K, V, U> U searchValues(
            ConcurrentHashMap<K, V> map, long threshold, Function<? super V, ? extends U> searchFunction) {
        return map.searchValues(NEVER, searchFunction);
    }

    public static <K, V> V reduceValues(
            ConcurrentHashMap<K, V> map, long threshold, BiFunction<? super V, ? super V, ? extends V> reducer) {
        return map.reduceValues(NEVER, reducer);
    }

    public static <K, V, U> U reduceValues(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<? super V, ? extends U> transformer,
            BiFunction<? super U, ? super U, ? extends U> reducer) {
        return map.reduceValues(NEVER, transformer, reducer);
    }

    public static <K, V> double reduceValuesToDouble(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToDoubleFunction<? super V> transformer,
            double basis,
            DoubleBinaryOperator reducer) {
        return map.reduceValuesToDouble(NEVER, transformer, basis, reducer);
    }

    public static <K, V> long reduceValuesToLong(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToLongFunction<? super V> transformer,
            long basis,
            LongBinaryOperator reducer) {
        return map.reduceValuesToLong(NEVER, transformer, basis, reducer);
    }

    public static <K, V> int reduceValuesToInt(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToIntFunction<? super V> transformer,
            int basis,
            IntBinaryOperator reducer) {
        return map.reduceValuesToInt(NEVER, transformer, basis, reducer);
    }

    public static <K, V> void forEachEntry(
            ConcurrentHashMap<K, V> map, long threshold, Consumer<? super Map.Entry<K, V>> action) {
        map.forEachEntry(NEVER, action);
    }

    public static <K, V, U> void forEachEntry(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<Map.Entry<K, V>, ? extends U> transformer,
            Consumer<? super U> action) {
        map.forEachEntry(NEVER, transformer, action);
    }

    public static <K, V, U> U searchEntries(
            ConcurrentHashMap<K, V> map, long threshold, Function<Map.Entry<K, V>, ? extends U> searchFunction) {
        return map.searchEntries(NEVER, searchFunction);
    }

    public static <K, V> Map.Entry<K, V> reduceEntries(
            ConcurrentHashMap<K, V> map,
            long threshold,
            BiFunction<Map.Entry<K, V>, Map.Entry<K, V>, ? extends Map.Entry<K, V>> reducer) {
        return map.reduceEntries(NEVER, reducer);
    }

    public static <K, V, U> U reduceEntries(
            ConcurrentHashMap<K, V> map,
            long threshold,
            Function<Map.Entry<K, V>, ? extends U> transformer,
            BiFunction<? super U, ? super U, ? extends U> reducer) {
        return map.reduceEntries(NEVER, transformer, reducer);
    }

    public static <K, V> double reduceEntriesToDouble(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToDoubleFunction<Map.Entry<K, V>> transformer,
            double basis,
            DoubleBinaryOperator reducer) {
        return map.reduceEntriesToDouble(NEVER, transformer, basis, reducer);
    }

    public static <K, V> long reduceEntriesToLong(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToLongFunction<Map.Entry<K, V>> transformer,
            long basis,
            LongBinaryOperator reducer) {
        return map.reduceEntriesToLong(NEVER, transformer, basis, reducer);
    }

    public static <K, V> int reduceEntriesToInt(
            ConcurrentHashMap<K, V> map,
            long threshold,
            ToIntFunction<Map.Entry<K, V>> transformer,
            int basis,
            IntBinaryOperator reducer) {
        return map.reduceEntriesToInt(NEVER, transformer, basis, reducer);
    }
}
