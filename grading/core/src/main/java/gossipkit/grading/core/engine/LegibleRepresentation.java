package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Legible;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.presentation.StandardRepresentation;

/** Makes empty values visible in the messages of AssertJ. */
final class LegibleRepresentation extends StandardRepresentation {

    /** Applies to all assertions. If this class were registered as a service, AssertJ would print a notice. */
    static void install() {
        AbstractAssert.setCustomRepresentation(new LegibleRepresentation());
    }

    @Override
    protected String fallbackToStringOf(Object object) {
        return Legible.value(object);
    }
}
