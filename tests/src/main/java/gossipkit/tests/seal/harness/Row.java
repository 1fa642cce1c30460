package gossipkit.tests.seal.harness;

import gossipkit.tests.Awkward;
import java.util.List;

/** A {@link Move} as numbers, the form used by random histories, and by tokens and checks of earlier releases. */
public record Row(String kind, int who, int choice) {

    Move move() {
        return switch (kind) {
            case "WINDOW" -> new Move.Window(choice);
            case "MAX_AGE" -> new Move.MaxAge(choice);
            case "PEER_RATE" -> new Move.PeerRate(choice);
            case "TOTAL_RATE" -> new Move.TotalRate(choice);
            case "CLUSTER" -> new Move.Cluster(Awkward.NAMES.get(choice));
            case "WAIT" -> new Move.Wait(Histories.WAITS.get(choice));
            case "NEIGHBOUR" -> new Move.Neighbour(ParticipantNames.neighbour(who));
            case "AGE" -> new Move.Aged(Age.values()[choice]);
            case "FORGE" -> new Move.Forge(Forgery.values()[choice]);
            case "MESSAGE" -> new Move.Message(ParticipantNames.origin(who), Leap.values()[choice]);
            case "AGAIN" -> new Move.Again(choice);
            case "COPY" -> new Move.Copy();
            case "PAYLOAD" -> new Move.Saying(Payload.values()[choice]);
            case "BURST" -> new Move.Burst(ParticipantNames.origin(who), choice);
            case "CROWD" -> new Move.Crowd(who, choice);
            case "SEAL" -> new Move.Sealing(choice);
            default -> throw new IllegalArgumentException("no move is of the kind " + kind);
        };
    }

    /** The inverse of {@link #move}. A move that no row stands for gets the nearest one. */
    static Row of(Move move) {
        if (move instanceof Move.Window one) {
            return new Row("WINDOW", 0, one.size());
        } else if (move instanceof Move.MaxAge one) {
            return new Row("MAX_AGE", 0, one.millis());
        } else if (move instanceof Move.PeerRate one) {
            return new Row("PEER_RATE", 0, one.tokens());
        } else if (move instanceof Move.TotalRate one) {
            return new Row("TOTAL_RATE", 0, one.tokens());
        } else if (move instanceof Move.Cluster one) {
            return new Row("CLUSTER", 0, Math.max(0, Awkward.NAMES.indexOf(one.name())));
        } else if (move instanceof Move.ClockStart) {
            return new Row("WAIT", 0, 0);
        } else if (move instanceof Move.Wait one) {
            return new Row("WAIT", 0, Math.max(0, Histories.WAITS.indexOf(one.millis())));
        }
        return ofTraffic(move);
    }

    private static Row ofTraffic(Move move) {
        if (move instanceof Move.Neighbour one) {
            return new Row("NEIGHBOUR", numberOf(one.name(), ParticipantNames.NEIGHBOURS), 0);
        } else if (move instanceof Move.Aged one) {
            return new Row("AGE", 0, one.age().ordinal());
        } else if (move instanceof Move.Forge one) {
            return new Row("FORGE", 0, one.way().ordinal());
        } else if (move instanceof Move.Message one) {
            return new Row(
                    "MESSAGE",
                    numberOf(one.origin(), ParticipantNames.ORIGINS),
                    one.leap().ordinal());
        } else if (move instanceof Move.Again one) {
            return new Row("AGAIN", 0, one.back());
        } else if (move instanceof Move.Saying one) {
            return new Row("PAYLOAD", 0, one.payload().ordinal());
        } else if (move instanceof Move.Burst one) {
            return new Row("BURST", numberOf(one.origin(), ParticipantNames.ORIGINS), one.messages());
        } else if (move instanceof Move.Crowd one) {
            return new Row("CROWD", one.origins(), one.messages());
        } else if (move instanceof Move.Sealing one) {
            return new Row("SEAL", 0, one.messages());
        }
        return new Row("COPY", 0, 0);
    }

    /** Returns the index of an origin or neighbour. An unlisted one has it as the digits of its name; else 0. */
    private static int numberOf(String party, List<String> listed) {
        return listed.contains(party) ? listed.indexOf(party) : Integer.parseInt("0" + party.replaceAll("\\D", ""));
    }
}
