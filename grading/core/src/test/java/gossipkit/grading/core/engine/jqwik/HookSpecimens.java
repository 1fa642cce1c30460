package gossipkit.grading.core.engine.jqwik;

import gossipkit.tests.Check;
import gossipkit.tests.Checks;
import gossipkit.versions.Register;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.InvokePropertyMethodHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.Lifespan;
import net.jqwik.api.lifecycle.ParameterResolutionContext;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.RegistrarHook;
import net.jqwik.api.lifecycle.ResolveParameterHook;
import net.jqwik.api.lifecycle.SkipExecutionHook;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Hooks on single properties, and stores. */
@Checks("overwrite")
public class HookSpecimens {

    @Property(tries = 10)
    @PerProperty(CheckAtEnd.class)
    @Check(rules = "V1")
    void perProperty(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @PerProperty(Forgive.class)
    @Check(rules = "V1")
    void failureTurnedIntoSuccess(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(Skip.class)
    @Check(rules = "V1")
    void skipHook(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(FewTries.class)
    @Check(rules = "V1")
    void aroundPropertyHook(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(Twice.class)
    @Check(rules = "V1")
    void aroundTryHook(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(Invoke.class)
    @Check(rules = "V1")
    void invokeMethodHook(@ForAll int n) {
        Claim.check(n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(Registers.class)
    @Check(rules = "V1")
    void resolvedParameter(Register register, @ForAll int n) {
        Claim.checkOn(register, n);
    }

    @Property(tries = 10)
    @AddLifecycleHook(Bundle.class)
    @Check(rules = "V1")
    void registrarHook(@ForAll int n, Register register) {
        Claim.checkOn(register, n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void storePerTry(@ForAll int n) {
        Claim.checkOn(
                Store.getOrCreate("register", Lifespan.TRY, Claim::register).get(), n);
    }

    @Property(tries = 10)
    @Check(rules = "V1")
    void storePerProperty(@ForAll int n) {
        Store<Integer> tries = Store.getOrCreate("tries", Lifespan.PROPERTY, () -> 0);
        tries.update(count -> count + 1);
        Claim.check(n, tries.get());
    }

    static class CheckAtEnd implements PerProperty.Lifecycle {
        @Override
        public void onSuccess() {
            Claim.check("last");
        }
    }

    static class Forgive implements PerProperty.Lifecycle {
        @Override
        public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
            return result.mapToSuccessful();
        }
    }

    static class Skip implements SkipExecutionHook {
        @Override
        public SkipResult shouldBeSkipped(LifecycleContext context) {
            return SkipResult.skip("a specimen of a skipped property");
        }
    }

    static class FewTries implements AroundPropertyHook {
        @Override
        public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
            context.attributes().setTries(4);
            return property.execute();
        }
    }

    static class Twice implements AroundTryHook {
        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> arguments) {
            attempt.execute(arguments);
            return attempt.execute(arguments);
        }
    }

    static class Invoke implements InvokePropertyMethodHook {
        @Override
        public Object invoke(Method method, Object target, Object... arguments) throws Throwable {
            return InvokePropertyMethodHook.DEFAULT.invoke(method, target, arguments);
        }
    }

    static class Registers implements ResolveParameterHook {
        @Override
        public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
            return parameter.typeUsage().isOfType(Register.class)
                    ? Optional.of(attempt -> Claim.register())
                    : Optional.empty();
        }
    }

    static class Bundle implements RegistrarHook {
        @Override
        public void registerHooks(Registrar registrar) {
            registrar.register(Registers.class);
        }
    }
}
