package gossipkit.grading.remote.objects;

/** The side of the class under test: it makes the objects that one test asks for, and calls them. */
public final class ObjectServer extends Peer implements Port {

    private final Runnable enter;
    private Coroutine running;

    /**
     * @param vocabulary any type of the lab's vocabulary
     * @param own the class under test
     * @param enter prepares a thread for running code of that class
     */
    public ObjectServer(Class<?> vocabulary, Class<?> own, Runnable enter) {
        super(vocabulary, own, -1);
        this.enter = enter;
    }

    /** From now on, exceptions do not say where they were thrown. */
    public ObjectServer withoutLines() {
        exceptions.hideLines();
        return this;
    }

    @Override
    public byte[] exchange(String call, byte[] message) {
        if (isPaused()) {
            return running.resume(message);
        } else if (!Messages.allowsCallbacks(message)) {
            return answer(message);
        }
        running = new Coroutine();
        return running.start(() -> {
            enter.run();
            return answer(message);
        });
    }

    private boolean isPaused() {
        return running != null && !running.isOver();
    }

    private byte[] answer(byte[] bytes) {
        Message message = read(bytes);
        switch (message.kind()) {
            case MARK -> table.mark();
            case RELEASE -> table.release();
            default -> {
                byte[] answer = serve(message);
                table.endCall();
                return answer;
            }
        }
        return messages.write(Message.Kind.RETURNED);
    }

    @Override
    byte[] send(byte[] message) {
        if (!isPaused()) {
            throw new IllegalStateException("no call of the test is under way");
        }
        return running.pause(message);
    }

    /** Ends a call that still waits for the test. Code of the class under test may run for that. */
    public void close() {
        if (isPaused()) {
            running.cancel();
        }
    }
}
