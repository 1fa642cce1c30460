package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.GraderFault;
import gossipkit.grading.core.base.Harmless;
import gossipkit.grading.core.submission.Budget;
import gossipkit.grading.remote.host.fields.FieldWatch;
import java.lang.reflect.InvocationHandler;
import java.util.List;

/** Asks the {@link FieldWatch} of a member what has changed. The answer may come from a sandbox, so it is bounded here. */
final class FieldProbe {

    private static final int CHARS_MAX = 200;

    private final Budget budget = new Budget();
    private boolean hasFailed;

    /** The changes since the last time that this member was asked, a line each; none once a reading has failed. */
    List<String> changes(InvocationHandler member) {
        if (hasFailed) {
            return List.of();
        }
        try {
            List<?> lines = (List<?>) GuardedObject.guarded(
                    () -> member.invoke(null, FieldWatch.REQUEST, null), () -> "reading the fields", budget);
            return lines.stream()
                    .limit(FieldWatch.LINES_MAX)
                    // A text that the subject has built may have an identity hash in it.
                    .map(line -> TestFailure.withoutProcessDetails(Harmless.part((String) line, CHARS_MAX)))
                    .toList();
        } catch (GraderFault fault) {
            throw fault;
        } catch (Throwable unreadable) {
            // The type of a field may be one that the sandbox lacks. The failure is then shown without fields.
            hasFailed = true;
            return List.of();
        }
    }
}
