package gossipkit.grading.watch;

import gossipkit.grading.core.lab.CourseTerms;
import gossipkit.grading.core.lab.Item;
import gossipkit.grading.core.result.GradeReport;
import java.time.Duration;

/** What can happen while a subject is watched. */
public sealed interface Event {

    /** The sources or the course's settings have changed. */
    record Saved() implements Event {}

    /** The course's settings were read: grades under earlier settings no longer hold. */
    record CourseRead(CourseTerms terms) implements Event {}

    /** The course's settings are wrong, so nothing is graded until the next save. */
    record CourseRefused(String why) implements Event {}

    /** An item is graded from now on. */
    record Began(Item item) implements Event {}

    /** A report of one item; or one without a grade, of all of them. */
    record Graded(GradeReport report) implements Event {}

    /** A plan was carried out, in that time. */
    record Finished(Duration took) implements Event {}

    /** The grader itself failed. */
    record Broke(RuntimeException why) implements Event {}

    /** The user pressed a key. */
    record Pressed(Key key) implements Event {}

    /** The window has another size. */
    record Resized() implements Event {}
}
