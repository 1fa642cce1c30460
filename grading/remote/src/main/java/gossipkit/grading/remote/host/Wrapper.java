package gossipkit.grading.remote.host;

import gossipkit.grading.remote.wire.Contract;

/** Stands between the pipe and the objects of the loaded class. By default it changes nothing. */
public interface Wrapper {

    /** Callers see the objects as they are. */
    Wrapper NONE = new Wrapper() {};

    /** The constructor of the loaded class. */
    @FunctionalInterface
    interface Constructor {
        /** Makes an object, or throws what the constructor throws. */
        Object call(Object[] arguments) throws Throwable;
    }

    /** Makes the object that gets the calls. It implements the contract's interface. */
    default Object create(Contract contract, Constructor constructor, Object[] arguments) throws Throwable {
        return constructor.call(arguments);
    }

    /** What the caller is told instead of what a call threw. */
    default Throwable shown(Throwable thrown) {
        return thrown;
    }
}
