package gossipkit.grading.remote.testrunner;

import gossipkit.grading.remote.client.RemoteObject;
import gossipkit.grading.remote.wire.Contract;
import java.lang.reflect.Proxy;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * What tests get in place of the class under test. For each lab, the grader generates a subclass with the name,
 * constructor and interface of that class, which passes each call on to {@link #member}.
 */
public abstract class StandIn {

    private static final ClassValue<Contract> CONTRACTS = new ClassValue<>() {
        @Override
        protected Contract computeValue(Class<?> type) {
            return new Contract(type.getInterfaces()[0], List.of(type.getConstructors()[0].getParameterTypes()), null);
        }
    };

    /** Where members live, set before each run: a test's call of the constructor has no place for it. */
    static MemberPlaces places;

    /** Implements the lab's interface, and makes each call in the grader. */
    protected final Object member;

    /** @param arguments of the constructor that the lab demands */
    @SuppressWarnings("this-escape") // The places keep only its identity.
    protected StandIn(Object[] arguments) {
        Contract contract = CONTRACTS.get(getClass());
        for (int i = 0; i < arguments.length; i++) {
            Class<?> parameter = contract.constructor().get(i);
            // These two stay in this process, so no implementation can refuse them.
            if (parameter == RandomGenerator.class || parameter == InstantSource.class) {
                Objects.requireNonNull(arguments[i]);
            }
        }
        RemoteObject elsewhere = new RemoteObject(
                places.takeFor(this), contract, "new " + getClass().getSimpleName() + "(...)", arguments);
        member = Proxy.newProxyInstance(StandIn.class.getClassLoader(), new Class<?>[] {contract.type()}, elsewhere);
    }
}
