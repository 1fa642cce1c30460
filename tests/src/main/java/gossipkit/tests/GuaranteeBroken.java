package gossipkit.tests;

import java.util.Optional;

/** Thrown when a run breaks a guarantee. Unlike {@link RuleBroken}, it costs no points, but can prevent a pass. */
public final class GuaranteeBroken extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final String about;

    /** {@code found} says in a plain sentence what happened. See {@link #about()} for {@code about}, or pass null. */
    public GuaranteeBroken(String found, String about) {
        super(found);
        this.about = about;
    }

    /** The member that a replay's diagram focuses on, if there is one. */
    public Optional<String> about() {
        return Optional.ofNullable(about);
    }
}
