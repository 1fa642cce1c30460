package gossipkit.tests.seal.harness;

/** The methods of {@link Move} in release 1.1.0, where a move was a {@link Row} of numbers. Not for new checks. */
public sealed interface OldMove permits Move {

    default Move.Kind kind() {
        return Move.Kind.valueOf(Row.of((Move) this).kind());
    }

    default int who() {
        return Row.of((Move) this).who();
    }

    default int choice() {
        return Row.of((Move) this).choice();
    }
}
