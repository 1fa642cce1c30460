package gossipkit.sim;

/** A member's protocol threw an exception, or returned null or a list that contains null. */
public final class ProtocolCrash extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String member;
    private final String call;

    /**
     * @param member the name of the member whose protocol failed
     * @param call the call as text, such as {@code tick()}
     * @param cause what it threw
     */
    public ProtocolCrash(String member, String call, Throwable cause) {
        super(call + " of " + member + " threw " + cause.getClass().getName(), cause);
        this.member = member;
        this.call = call;
    }

    private ProtocolCrash(String member, String call, String what) {
        super(call + " of " + member + " " + what);
        this.member = member;
        this.call = call;
    }

    /** A call returned something that is not allowed; there is no cause. */
    public static ProtocolCrash returned(String member, String call, String what) {
        return new ProtocolCrash(member, call, "returned " + what);
    }

    /** Whether the call has returned something that is not allowed, such as null, and has not thrown. */
    public boolean hasReturned() {
        return getCause() == null;
    }

    /** The name of the member whose protocol failed. */
    public String member() {
        return member;
    }

    /** The call that threw. */
    public String call() {
        return call;
    }
}
