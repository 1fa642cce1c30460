package gossipkit.tests.purity.jdk;

import java.util.Spliterator;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The gate's sequential replacements for the methods that make a stream which may be parallel. {@code concat} is one of
 * them: a class can implement a stream itself, and claim that it is parallel.
 */
public final class SequentialStreams {

    private SequentialStreams() {}

    public static <T> Stream<T> stream(Spliterator<T> source, boolean parallel) {
        return StreamSupport.stream(source, false);
    }

    public static <T> Stream<T> stream(
            Supplier<? extends Spliterator<T>> source, int characteristics, boolean parallel) {
        return StreamSupport.stream(source, characteristics, false);
    }

    public static <T> Stream<T> concat(Stream<? extends T> first, Stream<? extends T> second) {
        return Stream.<T>concat(first, second).sequential();
    }

    public static IntStream intStream(Spliterator.OfInt source, boolean parallel) {
        return StreamSupport.intStream(source, false);
    }

    public static IntStream intStream(
            Supplier<? extends Spliterator.OfInt> source, int characteristics, boolean parallel) {
        return StreamSupport.intStream(source, characteristics, false);
    }

    public static IntStream concat(IntStream first, IntStream second) {
        return IntStream.concat(first, second).sequential();
    }

    public static LongStream longStream(Spliterator.OfLong source, boolean parallel) {
        return StreamSupport.longStream(source, false);
    }

    public static LongStream longStream(
            Supplier<? extends Spliterator.OfLong> source, int characteristics, boolean parallel) {
        return StreamSupport.longStream(source, characteristics, false);
    }

    public static LongStream concat(LongStream first, LongStream second) {
        return LongStream.concat(first, second).sequential();
    }

    public static DoubleStream doubleStream(Spliterator.OfDouble source, boolean parallel) {
        return StreamSupport.doubleStream(source, false);
    }

    public static DoubleStream doubleStream(
            Supplier<? extends Spliterator.OfDouble> source, int characteristics, boolean parallel) {
        return StreamSupport.doubleStream(source, characteristics, false);
    }

    public static DoubleStream concat(DoubleStream first, DoubleStream second) {
        return DoubleStream.concat(first, second).sequential();
    }
}
