package gossipkit.tests.simulation;

/** Tells the receiving process which of its members a message is for. Like a port number, it costs no bytes. */
public interface Envelope {

    /** The message that the member sent. */
    Object content();
}
