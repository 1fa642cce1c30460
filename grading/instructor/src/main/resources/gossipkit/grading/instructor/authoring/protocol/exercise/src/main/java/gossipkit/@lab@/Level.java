package gossipkit.@lab@;

/**
 * The message: the water was this high.
 *
 * @param centimetres more than 0
 */
public record Level(long centimetres) {

    @Override
    public String toString() {
        return "Level(" + centimetres + ")";
    }
}
