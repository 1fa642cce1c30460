package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Contract;

/** Lets a host process change the objects and exceptions of the loaded class before its callers see them. */
public interface HostWrapper {

    HostWrapper NONE = new HostWrapper() {};

    /** The constructor of the loaded class. */
    @FunctionalInterface
    interface Constructor {
        Object call(Object[] arguments) throws Throwable;
    }

    /** Makes the object that gets the calls. It implements the contract's interface. */
    default Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {
        return constructor.call(arguments);
    }

    /** The exception that the caller sees in place of {@code thrown}. */
    default Throwable shown(Throwable thrown) {
        return thrown;
    }
}
