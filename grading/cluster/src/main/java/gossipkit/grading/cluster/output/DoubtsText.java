package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.metrics.Happening;
import gossipkit.grading.cluster.metrics.Round.Doubt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How many members suspect another one, or believe it dead: {@code 2 suspect node3}, {@code 3 believe node7 dead}. */
final class DoubtsText {

    private static final int SHOWN = 3;

    private DoubtsText() {}

    /** In the order given; members that equally many suspect and believe dead share one text. */
    static List<String> of(List<Doubt> doubts) {
        Map<Believers, List<String>> groups = new LinkedHashMap<>();
        for (Doubt doubt : doubts) {
            groups.computeIfAbsent(new Believers(doubt.suspecting(), doubt.burying()), same -> new ArrayList<>())
                    .add(doubt.member());
        }
        List<String> texts = new ArrayList<>();
        groups.forEach((believers, members) -> texts.add(believers.about(members)));
        if (texts.size() <= SHOWN) {
            return texts;
        }
        List<String> shown = new ArrayList<>(texts.subList(0, SHOWN));
        long hidden = groups.values().stream().skip(SHOWN).mapToLong(List::size).sum();
        shown.add("and " + hidden + " more");
        return shown;
    }

    private record Believers(int suspecting, int believingDead) {

        String about(List<String> members) {
            String names = Happening.names(members);
            if (believingDead == 0) {
                return suspect(names);
            }
            if (suspecting == 0) {
                return believeDead(names);
            }
            return suspect(names) + ", " + believeDead(members.size() == 1 ? "it" : "them");
        }

        private String suspect(String names) {
            return suspecting + (suspecting == 1 ? " suspects " : " suspect ") + names;
        }

        private String believeDead(String names) {
            return believingDead + (believingDead == 1 ? " believes " : " believe ") + names + " dead";
        }
    }
}
