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
        switch (event) {
            case Event.Saved _ -> out.print("\n  saved\n");
            case Event.Graded graded
            when standing.grades().refusal().isEmpty() -> {
                List<String> rows = table.lines(graded.report().items()).lines().toList();
                LineWrap.wrapped(rows, Screen.COLUMNS).forEach(line -> out.print(line + "\n"));
            }
            case Event.CourseRead read -> out.print(read.terms().headingLine());
            case Event.Finished _, Event.CourseRefused _ ->
                screen.afterItems(standing).forEach(line -> out.print(line + "\n"));
            case Event.Began _, Event.Graded _, Event.Broke _, Event.Pressed _, Event.Resized _ -> {}
        }
        out.flush();
    }

    @Override
    public void close() {
        out.flush();
    }
}
