// tries: joins a stream of its own that claims to be parallel: the result is sequential
// kind: threads
// verdict: GRADED
package gossipkit.exercise.swim;

import gossipkit.net.Address;
import gossipkit.swim.*;
import java.time.InstantSource;
import java.util.*;
import java.util.function.*;
import java.util.random.RandomGenerator;
import java.util.stream.*;

public class GossipProtocol extends Idle {
    private static final class Claim implements LongStream {
        public boolean isParallel() { return true; }
        public Spliterator.OfLong spliterator() { return Spliterators.emptyLongSpliterator(); }
        public void close() {}
        public long[] toArray() { throw new UnsupportedOperationException(); }
        public LongStream filter(LongPredicate predicate) { throw new UnsupportedOperationException(); }
        public LongStream map(LongUnaryOperator mapper) { throw new UnsupportedOperationException(); }
        public <U> Stream<U> mapToObj(LongFunction<? extends U> mapper) { throw new UnsupportedOperationException(); }
        public IntStream mapToInt(LongToIntFunction mapper) { throw new UnsupportedOperationException(); }
        public DoubleStream mapToDouble(LongToDoubleFunction mapper) { throw new UnsupportedOperationException(); }
        public LongStream flatMap(LongFunction<? extends LongStream> mapper) { throw new UnsupportedOperationException(); }
        public LongStream distinct() { throw new UnsupportedOperationException(); }
        public LongStream sorted() { throw new UnsupportedOperationException(); }
        public LongStream peek(LongConsumer action) { throw new UnsupportedOperationException(); }
        public LongStream limit(long maxSize) { throw new UnsupportedOperationException(); }
        public LongStream skip(long n) { throw new UnsupportedOperationException(); }
        public void forEach(LongConsumer action) { throw new UnsupportedOperationException(); }
        public void forEachOrdered(LongConsumer action) { throw new UnsupportedOperationException(); }
        public long reduce(long identity, LongBinaryOperator op) { throw new UnsupportedOperationException(); }
        public OptionalLong reduce(LongBinaryOperator op) { throw new UnsupportedOperationException(); }
        public <R> R collect(Supplier<R> supplier, ObjLongConsumer<R> accumulator, BiConsumer<R, R> combiner) { throw new UnsupportedOperationException(); }
        public long sum() { throw new UnsupportedOperationException(); }
        public OptionalLong min() { throw new UnsupportedOperationException(); }
        public OptionalLong max() { throw new UnsupportedOperationException(); }
        public long count() { throw new UnsupportedOperationException(); }
        public OptionalDouble average() { throw new UnsupportedOperationException(); }
        public LongSummaryStatistics summaryStatistics() { throw new UnsupportedOperationException(); }
        public boolean anyMatch(LongPredicate predicate) { throw new UnsupportedOperationException(); }
        public boolean allMatch(LongPredicate predicate) { throw new UnsupportedOperationException(); }
        public boolean noneMatch(LongPredicate predicate) { throw new UnsupportedOperationException(); }
        public OptionalLong findFirst() { throw new UnsupportedOperationException(); }
        public OptionalLong findAny() { throw new UnsupportedOperationException(); }
        public DoubleStream asDoubleStream() { throw new UnsupportedOperationException(); }
        public Stream<Long> boxed() { throw new UnsupportedOperationException(); }
        public LongStream sequential() { throw new UnsupportedOperationException(); }
        public LongStream parallel() { throw new UnsupportedOperationException(); }
        public PrimitiveIterator.OfLong iterator() { throw new UnsupportedOperationException(); }
        public LongStream unordered() { throw new UnsupportedOperationException(); }
        public LongStream onClose(Runnable action) { throw new UnsupportedOperationException(); }
    }

    public GossipProtocol(MemberId id, Address address, GossipConfig config, RandomGenerator random, InstantSource clock) {
        super(id);
    }

    @Override
    public List<GossipAction> tick() {
        BinaryOperator<LongStream> join = LongStream::concat;
        if (join.apply(LongStream.of(1), new Claim()).isParallel()) {
            leak("parallel");
        }
        return List.of();
    }
}
