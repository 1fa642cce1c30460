package gossipkit.tests.quorum.history;

import gossipkit.quorum.Kind;

/** A {@link Move} as the flat row of older tokens and checks. {@link #move} shows what a field means in each type. */
public record Row(String type, int who, int to, int origin, long number, int payload, Credential credential) {

    /** Marks the next move as the first of a {@link Series}. Only converted rows contain this move. */
    record Repeat(Series.Each each, int times) implements Move {}

    /** Converts this row. Payload number -1 means {@link Payload#FULL}, -2 the constant after it, and so on. */
    Move move() {
        int value = (int) number;
        Payload said = Payload.values()[payload >= 0 ? payload : Payload.SMALL.size() - 1 - payload];
        return switch (type) {
            case "GROUP" -> new Setting.Size(who, value);
            case "ADDRESSES" -> new Setting.AwkwardAddresses(value);
            case "ROTATION" -> new Setting.Rotation(value);
            case "MAX_BROADCASTS" -> new Setting.MaxBroadcasts(value);
            case "MAX_PAYLOAD" -> new Setting.MaxPayload(value);
            case "OWN_CERTIFICATE" -> new Setting.OwnCertificate(credential);
            case "LAPSING" -> new Setting.Lapsing(value);
            case "BROADCAST" -> new Move.Broadcasting(to, said);
            case "REVOKE" -> new Move.Revocation(to, who, credential, number);
            case "WAIT" -> new Move.Waiting(to, Moment.values()[value]);
            case "EACH_NUMBER" -> new Repeat(Series.Each.NUMBER, value);
            case "EACH_SENDER" -> new Repeat(Series.Each.SENDER, value);
            case "DELIVER", "DUPLICATE" -> new Move.Arriving(value, type.equals("DUPLICATE"));
            default -> new Message(Kind.valueOf(type), who, to, origin, number, said, credential);
        };
    }

    /** The inverse of {@link #move}. A series gets the row of its first move. */
    static Row of(Move move) {
        if (move instanceof Series series) {
            return of(series.first());
        } else if (move instanceof Message one) {
            return new Row(
                    one.kind().name(),
                    one.sender(),
                    one.to(),
                    one.origin(),
                    one.number(),
                    numberOf(one.payload()),
                    one.credential());
        } else if (move instanceof Move.Broadcasting one) {
            return new Row("BROADCAST", 1, one.at(), 1, 0, numberOf(one.payload()), Credential.USUAL);
        } else if (move instanceof Move.Revocation one) {
            return new Row("REVOKE", one.holder(), one.at(), 1, one.offset(), 0, one.credential());
        } else if (move instanceof Move.Waiting one) {
            return new Row("WAIT", 1, one.at(), 1, one.until().ordinal(), 0, Credential.USUAL);
        } else if (move instanceof Move.Arriving one) {
            return ofNumber(one.copy() ? "DUPLICATE" : "DELIVER", one.place());
        } else if (move instanceof Repeat one) {
            return ofNumber("EACH_" + one.each(), one.times());
        }
        return ofSetting(move);
    }

    private static Row ofSetting(Move move) {
        if (move instanceof Setting.Size one) {
            return new Row("GROUP", one.members(), 1, 1, one.faults(), 0, Credential.USUAL);
        } else if (move instanceof Setting.OwnCertificate one) {
            return new Row("OWN_CERTIFICATE", 1, 1, 1, 0, 0, one.credential());
        } else if (move instanceof Setting.AwkwardAddresses one) {
            return ofNumber("ADDRESSES", one.first());
        } else if (move instanceof Setting.Rotation one) {
            return ofNumber("ROTATION", one.places());
        } else if (move instanceof Setting.MaxBroadcasts one) {
            return ofNumber("MAX_BROADCASTS", one.limit());
        } else if (move instanceof Setting.MaxPayload one) {
            return ofNumber("MAX_PAYLOAD", one.bytes());
        }
        return ofNumber("LAPSING", ((Setting.Lapsing) move).members());
    }

    private static Row ofNumber(String type, long number) {
        return new Row(type, 1, 1, 1, number, 0, Credential.USUAL);
    }

    private static int numberOf(Payload payload) {
        return Payload.SMALL.contains(payload) ? payload.ordinal() : Payload.SMALL.size() - 1 - payload.ordinal();
    }
}
