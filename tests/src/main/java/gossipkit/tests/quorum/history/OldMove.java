package gossipkit.tests.quorum.history;

/** The methods of {@link Move} in release 1.1.0, where a move was a {@link Row} of numbers. Not for new checks. */
public sealed interface OldMove permits Move {

    default Move.Type type() {
        return Move.Type.valueOf(Row.of((Move) this).type());
    }

    default int who() {
        return Row.of((Move) this).who();
    }

    default int to() {
        return Row.of((Move) this).to();
    }

    default int origin() {
        return Row.of((Move) this).origin();
    }

    default long number() {
        return Row.of((Move) this).number();
    }

    default Credential credential() {
        return Row.of((Move) this).credential();
    }

    /** Stands for {@code payload()}, which some records have with another type. */
    default int payloadNumber() {
        return Row.of((Move) this).payload();
    }

    default Move as(Move.Type other) {
        return with(other, who(), to(), origin(), number(), payloadNumber(), credential());
    }

    default Move from(int sender) {
        return with(type(), sender, to(), origin(), number(), payloadNumber(), credential());
    }

    default Move at(int member) {
        return with(type(), who(), member, origin(), number(), payloadNumber(), credential());
    }

    default Move of(int other) {
        return with(type(), who(), to(), other, number(), payloadNumber(), credential());
    }

    default Move numbered(long other) {
        return with(type(), who(), to(), origin(), other, payloadNumber(), credential());
    }

    default Move saying(int other) {
        return with(type(), who(), to(), origin(), number(), other, credential());
    }

    default Move showing(Credential other) {
        return with(type(), who(), to(), origin(), number(), payloadNumber(), other);
    }

    private Move with(Move.Type type, int who, int to, int origin, long number, int payload, Credential credential) {
        Move changed = new Row(type.name(), who, to, origin, number, payload, credential).move();
        return this instanceof Series series ? new Series(changed, series.each(), series.times()) : changed;
    }
}
