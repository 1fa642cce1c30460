package gossipkit.grading.cluster.simulation;

/** One of many runs has no figures, since a member crashed or hung. */
public final class EndedEarly extends RuntimeException {

    private static final long serialVersionUID = 1;

    EndedEarly(String message) {
        super(message);
    }
}
