package gossipkit.grading.watch;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.CheckReport;
import gossipkit.grading.core.result.GradeReport;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * All that there is to show.
 *
 * @param terms what the course sets for the lab
 * @param grades what was found out
 * @param chosen the failing check that the user has chosen, as in {@link CheckReport#id()}; empty if it is the first,
 *     whichever that is
 * @param hints how many of its hints are shown
 * @param activity what is done now, in words
 * @param stuck whether runs of earlier saves go on in this process for ever
 * @param page 0 for what fits into the window; from 1 on, which page of the whole text is shown
 */
public record Standing(
        CourseTerms terms, Grades grades, String chosen, int hints, String activity, boolean stuck, int page) {

    static final Standing START = new Standing(CourseTerms.NONE, Grades.NONE, "", 1, "compiling", false, 0);

    /** What there is to show after that event. */
    Standing after(Event event) {
        return switch (event) {
            case Event.Saved _ -> compiling();
            case Event.CourseRead(CourseTerms newTerms) ->
                new Standing(newTerms, Grades.NONE, "", 1, activity, stuck, 0);
            case Event.CourseRefused(String why) ->
                new Standing(terms, Grades.NONE, "", 1, "not graded: " + why, stuck, 0);
            case Event.Began(Item item) ->
                doing(item.equals(Item.GUARANTEES) ? "judging the guarantees" : "grading " + item.id());
            case Event.Graded(GradeReport report) -> graded(report);
            case Event.Finished(Duration took) -> {
                String graded = grades.refusal().isEmpty() ? "graded in " + seconds(took) + "; " : "";
                yield doing(graded + "waiting for the next save");
            }
            case Event.Pressed(Key key) when key == Key.ALL -> compiling();
            case Event.Pressed(Key key)
            when key == Key.MORE -> new Standing(terms, grades, chosen, hints, activity, stuck, page + 1);
            case Event.Pressed(Key key) ->
                shown().map(check -> pressed(key, check)).orElse(this);
            case Event.Broke _, Event.Resized _ -> this;
        };
    }

    private Standing compiling() {
        return new Standing(terms, grades.saved(), chosen, hints, "compiling", stuck, 0);
    }

    /** The same with a changed report. */
    Standing withReport(UnaryOperator<GradeReport> change) {
        Grades changed = new Grades(grades.newest().map(change), grades.fresh(), grades.refusal());
        return new Standing(terms, changed, chosen, hints, activity, stuck, page);
    }

    private Standing doing(String now) {
        return new Standing(terms, grades, chosen, hints, now, stuck, page);
    }

    /** The user stays where he is as long as that check fails, and is led to the first failure if it does not. */
    private Standing graded(GradeReport report) {
        Grades newer = grades.with(report);
        boolean stays = newer.failures().stream().anyMatch(check -> check.id().equals(chosen));
        return new Standing(
                terms,
                newer,
                stays ? chosen : "",
                stays ? hints : 1,
                activity,
                stuck || WatchedSubject.leavesThreads(report),
                page);
    }

    private Standing pressed(Key key, CheckReport shown) {
        return switch (key) {
            case HINT -> lookingAt(shown, Math.min(hints + 1, Math.max(1, shown.hintSteps())));
            case NEXT -> lookingAt(failure(position() + 1), 1);
            case PREVIOUS -> lookingAt(failure(position() - 1), 1);
            case MORE, ALL, QUIT -> this;
        };
    }

    private Standing lookingAt(CheckReport check, int hintsShown) {
        return new Standing(terms, grades, check.id(), hintsShown, activity, stuck, 0);
    }

    /** After the last failure comes the first. */
    private CheckReport failure(int position) {
        List<CheckReport> failures = grades.failures();
        return failures.get(Math.floorMod(position, failures.size()));
    }

    /** Which of the failures the user looks at, from 0. */
    int position() {
        return Math.max(
                0, grades.failures().stream().map(CheckReport::id).toList().indexOf(chosen));
    }

    /** The failure that the user looks at, if there is any. */
    Optional<CheckReport> shown() {
        return grades.failures().stream().skip(position()).findFirst();
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1_000.0);
    }
}
