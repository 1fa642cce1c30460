package gossipkit.tests;

import java.util.Arrays;
import java.util.List;
import org.apiguardian.api.API;

/** A check adds this to its failure as a suppressed exception, to name something without which the run passes. */
@API(status = API.Status.INTERNAL)
public final class Needs extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** A report says "It needs WHAT". */
    public Needs(String what) {
        super(what, null, false, false);
    }

    /** All that the failure needs. */
    public static List<String> of(Throwable failure) {
        return Arrays.stream(failure.getSuppressed())
                .filter(Needs.class::isInstance)
                .map(Throwable::getMessage)
                .toList();
    }
}
