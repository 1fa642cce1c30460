package gossipkit.grading.endtoend.subjects;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Thins out a pass that is too long for the weekly run. */
public final class WeeklySample {

    private WeeklySample() {}

    /** One case in so many, beginning with the first, or all cases if one of those system properties is set. */
    public static <T> Stream<T> oneIn(int step, Stream<T> cases, String... properties) {
        if (Stream.of(properties).anyMatch(name -> System.getProperty(name) != null)) {
            return cases;
        }
        List<T> all = cases.toList();
        return IntStream.range(0, all.size()).filter(index -> index % step == 0).mapToObj(all::get);
    }
}
