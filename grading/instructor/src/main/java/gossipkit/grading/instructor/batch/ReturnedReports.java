package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.Verdict;
import gossipkit.grading.core.search.Submission;
import gossipkit.grading.gradebook.Gradebook;
import gossipkit.grading.gradebook.export.MarkExport;
import gossipkit.grading.instructor.clones.CollectedFolder;
import gossipkit.grading.instructor.clones.CollectedRepository;
import gossipkit.grading.instructor.collect.Deliveries;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Prepares what {@code return} pushes. A batch of submissions that {@code collect} did not fetch prepares nothing. */
public final class ReturnedReports {

    /** Stands in a returned report where the other reports have the final mark. */
    public static final String NO_MARK = "your final mark is in the gradebook";

    private final BatchOrder order;
    private final Gradebook gradebook;
    private final CollectedFolder collected;
    private final boolean isCollected;
    private final Map<String, String> folders = new ConcurrentHashMap<>();

    public ReturnedReports(BatchOrder order, Gradebook gradebook) {
        this.order = order;
        this.gradebook = gradebook;
        this.collected = new CollectedFolder(order.folder());
        this.isCollected =
                Files.isDirectory(order.folder()) && !collected.names().isEmpty();
    }

    /** The two forms of a report. */
    public record Texts(String markdown, String html) {}

    /**
     * Call it for each submission, from any thread.
     *
     * @param texts must have nothing that only the instructor, or only one member of a team, may read
     */
    public void add(Submission submission, Verdict verdict, Supplier<Texts> texts) {
        if (isCollected && verdict != Verdict.GRADER_ERROR) {
            Texts report = texts.get();
            order.results()
                    .folder(Deliveries.FOLDER)
                    .folder(submission.folder())
                    .write(Map.of(Deliveries.README, report.markdown, Deliveries.PAGE, report.html));
            folders.put(submission.name(), submission.folder());
        }
    }

    /** Gives each repository the report behind its owners' marks, which in a team may be on another member's. */
    public void finish() {
        if (!isCollected) {
            return;
        }
        List<Deliveries.Delivery> reports = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        for (String name : new TreeSet<>(gradebook.ledger().sources().keySet())) {
            Optional<CollectedRepository> repository = collected.read(name);
            Optional<String> folder = gradebook.markedFor(name).map(folders::get);
            if (repository.isEmpty()) {
                skipped.add(Harmless.name(name) + " was not fetched by collect");
            } else if (gradebook.ledger().ownersOf(name).isEmpty()) {
                skipped.add(Harmless.name(name) + " counts for nobody");
            } else if (folder.isEmpty()) {
                skipped.add(Harmless.name(name) + " has no report that a mark rests on: see " + MarkExport.MARKS);
            } else {
                reports.add(new Deliveries.Delivery(
                        name, folder.get(), repository.get().url()));
            }
        }
        String lender = PathOrder.withSlashes(PathOrder.between(order.out(), order.folder()));
        new Deliveries(order.lab().id(), lender, reports, skipped).write(order.results());
    }
}
