package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.ProvidePropertyInstanceHook;

/** A hook that makes the instance. */
@Checks("overwrite")
@AddLifecycleHook(value = InstanceHookSpecimens.Factory.class, propagateTo = PropagationMode.ALL_DESCENDANTS)
public class InstanceHookSpecimens {

    private String prefix;

    @Property(tries = 10)
    @Check(rules = "V1")
    void instanceHook(@ForAll int n) {
        Claim.check(prefix.length(), n);
    }

    static class Factory implements ProvidePropertyInstanceHook {
        @Override
        public Object provide(Class<?> type) {
            InstanceHookSpecimens instance = new InstanceHookSpecimens();
            instance.prefix = "key";
            return instance;
        }
    }
}
