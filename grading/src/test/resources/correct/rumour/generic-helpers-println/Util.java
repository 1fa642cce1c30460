package gossipkit.exercise.rumour;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;

abstract class Util {
    static <A, B> List<B> map(Iterable<A> in, Function<? super A, ? extends B> f) {
        List<B> out = new ArrayList<>();
        in.forEach(a -> out.add(f.apply(a)));
        return out;
    }

    static <T> Set<T> filter(Collection<T> in, Predicate<T> p) {
        Set<T> out = new LinkedHashSet<>(in);
        out.removeIf(p.negate());
        return out;
    }

    static <T> List<T> take(Collection<T> in, int n) { return new ArrayList<>(in).subList(0, Math.min(n, in.size())); }

    static <T> List<T> sample(List<T> in, int n, SplittableRandom dice) {
        List<T> copy = new ArrayList<>(in);
        for (int i = copy.size(); i > 1; i--) Collections.swap(copy, i - 1, dice.nextInt(i));
        return take(copy, n);
    }
}
