package gossipkit.tests.swim.history;

/** Keeps checks written for release 1.1.0 compiling, where a {@link Move} was a {@link Row}. Not for new checks. */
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
