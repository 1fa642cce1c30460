package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundContainerHook;
import net.jqwik.api.lifecycle.ContainerLifecycleContext;

/** A hook before and after the class. */
@Checks("overwrite")
@AddLifecycleHook(ContainerHookSpecimens.Prefix.class)
public class ContainerHookSpecimens {

    private static String prefix;

    @Property(tries = 10)
    @Check(rules = "V1")
    void aroundContainerHook(@ForAll int n) {
        Claim.check(prefix.length(), n);
    }

    static class Prefix implements AroundContainerHook {
        @Override
        public void beforeContainer(ContainerLifecycleContext context) {
            prefix = "key";
        }

        @Override
        public void afterContainer(ContainerLifecycleContext context) {
            prefix = null;
        }
    }
}
