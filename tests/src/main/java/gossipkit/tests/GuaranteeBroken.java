package gossipkit.tests;

import java.util.Optional;

/** A run shows that the class does not do what it is for. Unlike a {@link RuleBroken}, it costs no points. */
public final class GuaranteeBroken extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final String about;

    /**
     * @param found what happened, in a plain sentence
     * @param about the member whose part of the run a replay draws, or null
     */
    public GuaranteeBroken(String found, String about) {
        super(found);
        this.about = about;
    }

    /** The member whose part of the run shows it, if it is one member's. */
    public Optional<String> about() {
        return Optional.ofNullable(about);
    }
}
