package gossipkit.tests.swim.history;

/** The methods of {@link Move} in release 1.1.0, where a move was a {@link Row} of numbers. Not for new checks. */
public sealed interface OldMove permits Move {

    default Move.Kind kind() {
        return Row.of((Move) this).kind();
    }

    default int who() {
        return Row.of((Move) this).who();
    }

    default int what() {
        return Row.of((Move) this).what();
    }

    default int number() {
        return Row.of((Move) this).number();
    }
}
