package gossipkit.sim;

/** Something that the author of the run wants done at that instant, such as a crash or the end of a pause. */
final class PlannedVerb extends Event {

    private final Runnable verb;

    PlannedVerb(Runnable verb) {
        this.verb = verb;
    }

    @Override
    void happen(Host host) {
        verb.run();
    }
}
