package gossipkit.grading.remote.objects;

/** All objects that one test makes of a class, behind one method. They share their static fields, as in any program. */
public interface Port {

    /**
     * Delivers a message, and returns the next one: a result, or a call on an object of the test.
     *
     * @param call the call that is under way, for messages: {@code deposit(...)}
     */
    byte[] exchange(String call, byte[] message);
}
