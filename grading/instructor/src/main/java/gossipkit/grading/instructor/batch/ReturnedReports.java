package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.ledger.Ledger;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.collect.Deliveries;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Prepares what {@code return} pushes. A batch of submissions that {@code collect} did not fetch prepares nothing. */
public final class ReturnedReports {

    /** Stands in a returned report where the other reports have the final mark. */
    public static final String NO_MARK = "your final mark is in the gradebook";

    private final BatchOrder order;
    private final Ledger ledger;
    private final CollectedFolder collected;
    private final Map<String, Deliveries.Delivery> ready = new ConcurrentSkipListMap<>();
    private final Map<String, String> skipped = new ConcurrentSkipListMap<>();

    public ReturnedReports(BatchOrder order, Ledger ledger) {
        this.order = order;
        this.ledger = ledger;
        this.collected = new CollectedFolder(order.folder());
    }

    /** The two forms of a report. */
    public record Texts(String markdown, String html) {}

    /**
     * Call it for each submission, from any thread.
     *
     * @param texts must have nothing that only the instructor, or only one member of a team, may read
     */
    public void add(Submission submission, Verdict verdict, Supplier<Texts> texts) {
        String name = submission.name();
        Optional<CollectedRepository> repository = collected.read(name);
        if (repository.isEmpty()) {
            skipped.put(name, "was not fetched by collect");
        } else if (ledger.ownersOf(name).isEmpty()) {
            skipped.put(name, "counts for nobody on the roster");
        } else if (!verdict.hasScore()) {
            skipped.put(name, "has no score: see grades.csv");
        } else {
            Texts report = texts.get();
            order.results()
                    .folder(Deliveries.FOLDER)
                    .folder(submission.folder())
                    .write(Map.of(Deliveries.README, report.markdown, Deliveries.PAGE, report.html));
            ready.put(
                    name,
                    new Deliveries.Delivery(
                            name, submission.folder(), repository.get().url()));
        }
    }

    public void finish() {
        if (!collected.names().isEmpty()) {
            List<String> reasons = skipped.entrySet().stream()
                    .map(why -> Harmless.name(why.getKey()) + " " + why.getValue())
                    .toList();
            String folder = PathOrder.withSlashes(PathOrder.between(order.out(), order.folder()));
            new Deliveries(order.lab().id(), folder, List.copyOf(ready.values()), reasons).write(order.results());
        }
    }
}
