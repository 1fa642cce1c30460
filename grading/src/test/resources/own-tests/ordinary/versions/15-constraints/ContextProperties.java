package gossipkit.exercise.versions;

import gossipkit.versions.*;
import java.util.*;
import net.jqwik.api.*;
import net.jqwik.api.constraints.*;
import org.assertj.core.api.Assertions;
@PropertyDefaults(tries = 200)
class ContextProperties {
    @Property boolean mirror(@ForAll @Size(max = 3) Map<@CharRange(from = 'a', to = 'c') @StringLength(1) String, @LongRange(min = 1, max = 3) Long> l,
                             @ForAll @Size(max = 3) Map<@CharRange(from = 'a', to = 'c') @StringLength(1) String, @LongRange(min = 1, max = 3) Long> r) {
        Register x = new VersionedRegister("x");
        Order one = x.compare(new Context(l), new Context(r)), other = x.compare(new Context(r), new Context(l));
        return switch (one) { case BEFORE -> other == Order.AFTER; case AFTER -> other == Order.BEFORE; case EQUAL -> l.equals(r); default -> other == one; };
    }
    @Property(tries = 20) void ids(@ForAll @WithNull(0.3) @AlphaChars @StringLength(min = 1, max = 4) String id) {
        if (id == null) Assertions.assertThatNullPointerException().isThrownBy(() -> new VersionedRegister(id));
        else Assertions.assertThat(new VersionedRegister(id).delete(Context.empty()).upTo(id)).isOne();
    }
}
