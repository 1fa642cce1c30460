package gossipkit.grading.watch;

import gossipkit.grading.report.text.ItemTable;
import gossipkit.grading.report.text.Paint;
import java.io.PrintWriter;
import java.util.List;

/** What happens, as lines one after another: where no terminal can be drawn anew. */
public final class Transcript implements Display {

    private final PrintWriter out;
    private final Screen screen;
    private final ItemTable table;

    /**
     * @param out where the lines go
     * @param subject the subject as the user would type it again
     * @param paint colours or none
     */
    public Transcript(PrintWriter out, String subject, Paint paint) {
        this.out = out;
        this.screen = new Screen(subject, paint);
        this.table = new ItemTable(paint);
    }

    @Override
    public void show(Event event, Standing standing) {
        if (event instanceof Event.Saved) {
            out.print("\n  saved\n");
        } else if (event instanceof Event.Graded graded
                && standing.grades().refusal().isEmpty()) {
            List<String> rows = table.lines(graded.report().items()).lines().toList();
            LineWrap.wrapped(rows, Screen.COLUMNS).forEach(line -> out.print(line + "\n"));
        } else if (event instanceof Event.CourseRead read) {
            out.print(read.terms().headingLine());
        } else if (event instanceof Event.Finished || event instanceof Event.CourseRefused) {
            screen.afterItems(standing).forEach(line -> out.print(line + "\n"));
        }
        out.flush();
    }

    @Override
    public void close() {
        out.flush();
    }
}
