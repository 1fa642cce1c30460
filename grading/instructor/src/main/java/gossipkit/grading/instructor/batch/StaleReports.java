package gossipkit.grading.instructor.batch;

import gossipkit.grading.core.base.OutputFolder;
import gossipkit.grading.core.base.PathOrder;
import gossipkit.grading.core.base.TextFile;
import gossipkit.grading.core.course.CourseFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Moves earlier batches' reports aside in a results folder, so that nobody takes them for current results. */
final class StaleReports {

    private static final String ASIDE = "earlier-reports";

    private static final List<String> REPORTS = List.of("report.json", "tests.json");

    private StaleReports() {}

    /** Moves each folder of reports out of {@code top/reports}, unless {@code written} has its name. */
    static void setAside(Path top, List<String> written, Consumer<String> notices) {
        Path reports = top.resolve("reports");
        if (!Files.isDirectory(reports)) {
            return;
        }
        try {
            int moved = 0;
            for (Path folder : PathOrder.list(reports, Files::isDirectory)) {
                if (REPORTS.stream().map(folder::resolve).anyMatch(Files::exists) && !isAmong(folder, written)) {
                    Files.move(folder, unusedPath(Files.createDirectories(top.resolve(ASIDE)), folder));
                    moved++;
                }
            }
            if (moved > 0) {
                notices.accept(
                        "reports that are not from this batch were moved to " + top.resolve(ASIDE) + ": " + moved);
            }
        } catch (IOException e) {
            throw OutputFolder.unwritable(reports, e);
        }
    }

    /**
     * Moves the reports that were set aside, and that show a hidden check, to where only the instructor can read them.
     *
     * @param hiddenChecks the ids of the lab's hidden checks
     */
    static void hide(BatchOrder order, Supplier<Set<String>> hiddenChecks) {
        Path aside = order.out().resolve(ASIDE);
        try {
            for (Path folder : CourseFolder.entries(aside)) {
                Path report = folder.resolve("report.json");
                if (Files.exists(report) && namesAny(report, hiddenChecks.get())) {
                    Files.move(
                            folder,
                            unusedPath(
                                    Files.createDirectories(
                                            order.privateResults().path().resolve(ASIDE)),
                                    folder));
                }
            }
        } catch (IOException e) {
            throw OutputFolder.unwritable(aside, e);
        }
    }

    private static boolean namesAny(Path report, Set<String> checks) throws IOException {
        String json = TextFile.decode(Files.readAllBytes(report));
        return checks.stream().anyMatch(id -> json.contains('"' + id + '"'));
    }

    /** Whether the folder has one of the names. Some file systems ignore case. */
    private static boolean isAmong(Path folder, List<String> names) throws IOException {
        for (String name : names) {
            if (name.equalsIgnoreCase(folder.getFileName().toString())
                    && Files.isSameFile(folder, folder.resolveSibling(name))) {
                return true;
            }
        }
        return false;
    }

    private static Path unusedPath(Path aside, Path folder) {
        Path place = aside.resolve(folder.getFileName());
        for (int number = 2; Files.exists(place); number++) {
            place = aside.resolve(folder.getFileName() + "-" + number);
        }
        return place;
    }
}
