package gossipkit.grading.core.engine;

import gossipkit.grading.core.base.Legible;
import org.assertj.core.presentation.StandardRepresentation;

/** Makes empty values visible in AssertJ's messages. Loaded as a service, since some packages lack AssertJ. */
public final class LegibleRepresentation extends StandardRepresentation {

    @Override
    protected String fallbackToStringOf(Object object) {
        return Legible.value(object);
    }
}
