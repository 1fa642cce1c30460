package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Legible;
import org.assertj.core.api.AbstractAssert;
import org.assertj.core.presentation.StandardRepresentation;

/** Makes empty values visible in the messages of AssertJ. */
final class LegibleRepresentation extends StandardRepresentation {

    /** Sets it for all assertions. As a service, AssertJ would announce it on standard output. */
    static void install() {
        AbstractAssert.setCustomRepresentation(new LegibleRepresentation());
    }

    @Override
    protected String fallbackToStringOf(Object object) {
        return Legible.value(object);
    }
}
