package gossipkit.grading.remote.disguise;

/**
 * A call on an implementation. What it throws tells only what the rules speak of: that null was refused, or that a list
 * cannot be changed. Message and stack would name the implementation.
 */
@FunctionalInterface
interface Call<T> {

    T make() throws Throwable;

    static <T> T result(Call<T> call) {
        try {
            return call.make();
        } catch (NullPointerException refused) {
            throw withoutStack(new NullPointerException());
        } catch (UnsupportedOperationException unchangeable) {
            throw withoutStack(new UnsupportedOperationException());
        } catch (Throwable any) {
            throw withoutStack(new IllegalStateException("the call threw an exception"));
        }
    }

    private static RuntimeException withoutStack(RuntimeException thrown) {
        thrown.setStackTrace(new StackTraceElement[0]);
        return thrown;
    }
}
