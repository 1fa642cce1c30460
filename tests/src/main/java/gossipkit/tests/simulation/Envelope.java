package gossipkit.tests.simulation;

/** Wraps a simulated message for a process that runs several members. Like a port number, it adds no bytes. */
public interface Envelope {

    Object content();
}
