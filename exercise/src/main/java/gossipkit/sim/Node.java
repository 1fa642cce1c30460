package gossipkit.sim;

import gossipkit.net.Address;
import java.util.SplittableRandom;

/** A place in the cluster: what stays the same when its process crashes and a new one starts. */
final class Node {

    private static final int PORT = 7946;

    private final int number;
    private final String name;
    private final Address address;
    private final SplittableRandom wire;
    private Life life;

    Node(int number, SplittableRandom wire) {
        this.number = number;
        this.name = nameOf(number);
        this.address = addressOf(number);
        this.wire = wire;
    }

    /** The name of the member with that number, in every cluster. */
    static String nameOf(int number) {
        return "node" + number;
    }

    /** Where the member with that number receives messages, in every cluster. */
    static Address addressOf(int number) {
        String host = "10." + (number >> 16 & 0xFF) + "." + (number >> 8 & 0xFF) + "." + (number & 0xFF);
        return new Address(host, PORT);
    }

    int number() {
        return number;
    }

    String name() {
        return name;
    }

    Address address() {
        return address;
    }

    /** What decides the fate of the messages that it sends. */
    SplittableRandom wire() {
        return wire;
    }

    /** Its present process, or the last one if that has ended. */
    Life life() {
        return life;
    }

    void begin(Life newLife) {
        life = newLife;
    }
}
