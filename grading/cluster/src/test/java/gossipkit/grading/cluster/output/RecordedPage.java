package gossipkit.grading.cluster.output;

import gossipkit.grading.cluster.simulation.Recording;
import java.util.List;
import java.util.Optional;

/** The page of a recording that a test has made, without a run of {@code simulate}. */
public final class RecordedPage {

    private RecordedPage() {}

    public static String of(
            String title, Recording<?> recording, long periodMillis, long endMillis, List<String> notes) {
        return AnimationPage.html(
                title, Animation.of(recording, periodMillis, endMillis, List.of()), notes, Optional.empty());
    }
}
