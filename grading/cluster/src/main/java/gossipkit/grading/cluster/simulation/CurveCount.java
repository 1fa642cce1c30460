package gossipkit.grading.cluster.simulation;

import gossipkit.tests.simulation.Board;
import gossipkit.tests.simulation.Picture;
import gossipkit.tests.simulation.Picture.Counted;
import gossipkit.tests.simulation.Picture.Curve;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Counts the curves of a lab's picture after each round, as the page of a run draws them. */
final class CurveCount implements Board {

    private record Link(int from, int to) {}

    private final Picture picture;
    private final int[] looks;
    private final Map<Link, Integer> links = new HashMap<>();
    private final Map<String, List<Integer>> byTitle = new LinkedHashMap<>();

    CurveCount(Picture picture, int members) {
        this.picture = picture;
        this.looks = new int[members];
    }

    @Override
    public void member(long atMillis, int member, int look) {
        looks[member] = look;
    }

    @Override
    public void link(long atMillis, int from, int to, int look) {
        links.put(new Link(from, to), look);
    }

    void endRound() {
        picture.curves().stream()
                .filter(curve -> curve.counted() != Counted.WRONG_LINKS)
                .forEach(curve -> byTitle.computeIfAbsent(curve.title(), _ -> new ArrayList<>())
                        .add(count(curve)));
    }

    private int count(Curve curve) {
        if (curve.counted() == Counted.MEMBERS) {
            return (int)
                    IntStream.of(looks).filter(look -> look == curve.look()).count();
        }
        return (int) links.entrySet().stream()
                .filter(link -> link.getValue() == curve.look())
                .filter(link ->
                        picture.members().get(looks[link.getKey().from()]).up())
                .count();
    }

    Map<String, List<Integer>> byTitle() {
        return byTitle;
    }
}
