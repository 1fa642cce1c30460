package gossipkit.tests.swim.history;

import gossipkit.swim.MemberState;
import gossipkit.tests.swim.history.Claiming.Claim;
import gossipkit.tests.swim.history.Claiming.ClaimMany;
import gossipkit.tests.swim.history.Claiming.Difference;
import gossipkit.tests.swim.history.Claiming.EarlierLife;
import gossipkit.tests.swim.history.Delivery.Ack;
import gossipkit.tests.swim.history.Delivery.AllAcks;
import gossipkit.tests.swim.history.Delivery.Duplicate;
import gossipkit.tests.swim.history.Delivery.Flaw;
import gossipkit.tests.swim.history.Delivery.Gossip;
import gossipkit.tests.swim.history.Delivery.Ping;
import gossipkit.tests.swim.history.Delivery.PingReq;
import gossipkit.tests.swim.history.Delivery.PingReqs;
import gossipkit.tests.swim.history.Delivery.Renewals;
import gossipkit.tests.swim.history.Delivery.Sync;
import gossipkit.tests.swim.history.Delivery.SyncRequest;
import gossipkit.tests.swim.history.HostCall.Bootstrap;
import gossipkit.tests.swim.history.HostCall.Key;
import gossipkit.tests.swim.history.HostCall.Leave;
import gossipkit.tests.swim.history.HostCall.PassNull;
import gossipkit.tests.swim.history.HostCall.Query;
import gossipkit.tests.swim.history.HostCall.Update;
import gossipkit.tests.swim.history.HostCall.Updates;
import gossipkit.tests.swim.history.HostCall.Value;
import gossipkit.tests.swim.history.Move.Kind;
import gossipkit.tests.swim.history.QueryJudge.NullCall;
import gossipkit.tests.swim.history.Timing.Drain;
import gossipkit.tests.swim.history.Timing.Span;
import gossipkit.tests.swim.history.Timing.StaleTimer;
import gossipkit.tests.swim.history.Timing.Stall;
import gossipkit.tests.swim.history.Timing.Ticks;
import gossipkit.tests.swim.history.Timing.TimerName;
import gossipkit.tests.swim.history.Timing.Wait;
import java.util.stream.IntStream;

/** A {@link Move} as old replay tokens and checks hold it. The meaning of the three numbers depends on the kind. */
record Row(Kind kind, int who, int what, int number) {

    Move move() {
        Sender sender = new Sender(who, what == 1);
        return switch (kind) {
            case SETTING -> Setting.Name.values()[what].is(number);
            case CLAIM -> new Claim(who, MemberState.values()[what], incarnation());
            case CLAIMS -> new ClaimMany(who, number, MemberState.values()[what]);
            case EARLIER_LIFE -> new EarlierLife(Difference.values()[who], MemberState.values()[what], incarnation());
            case GOSSIP -> new Gossip(sender);
            case SYNC -> new Sync(sender);
            case SYNC_REQUEST -> new SyncRequest(sender);
            case PING -> new Ping(sender, Seq.choice(number));
            case PING_REQ -> new PingReq(Sender.from(who), what, Seq.choice(number));
            case PING_REQ_FROM_ELSEWHERE -> new PingReq(new Sender(who, true), what, Seq.choice(number));
            case PING_REQS -> new PingReqs(who, what, number);
            case ACK -> new Ack(who, what, Flaw.values()[number]);
            case ACKS -> new AllAcks();
            case DUPLICATE -> new Duplicate();
            case TICKS -> new Ticks(number, what == 1);
            case DRAIN -> new Drain(number);
            case WAIT -> new Wait(Span.values()[number]);
            case STALL -> new Stall(number);
            case STALE_TIMER -> new StaleTimer(what, TimerName.values()[number]);
            case UPDATE -> new Update(Key.values()[what], Value.values()[number]);
            case UPDATES -> new Updates(number);
            case BOOTSTRAP -> new Bootstrap(who, what == 1, number);
            case LEAVE -> new Leave();
            case QUERY -> new Query(who);
            case NULL -> new PassNull(NullCall.values()[number]);
        };
    }

    private Incarnation incarnation() {
        return number == Incarnation.ALL.size() ? Incarnation.BULKY : Incarnation.ALL.get(number);
    }

    /** The inverse of {@link #move}. A move that no row stands for gets the nearest one. */
    static Row of(Move move) {
        if (move instanceof Setting one) {
            return new Row(Kind.SETTING, 0, one.name().ordinal(), one.value());
        } else if (move instanceof Claim one) {
            return new Row(Kind.CLAIM, one.about(), one.state().ordinal(), indexOf(one.incarnation()));
        } else if (move instanceof ClaimMany one) {
            return new Row(Kind.CLAIMS, one.first(), one.state().ordinal(), one.count());
        } else if (move instanceof EarlierLife one) {
            return new Row(
                    Kind.EARLIER_LIFE, one.difference().ordinal(), one.state().ordinal(), indexOf(one.incarnation()));
        }
        return move instanceof Delivery ? ofDelivery(move) : ofHost(move);
    }

    private static Row ofDelivery(Move move) {
        if (move instanceof Gossip one) {
            return from(Kind.GOSSIP, one.sender(), 0);
        } else if (move instanceof Sync one) {
            return from(Kind.SYNC, one.sender(), 0);
        } else if (move instanceof SyncRequest one) {
            return from(Kind.SYNC_REQUEST, one.sender(), 0);
        } else if (move instanceof Ping one) {
            return from(Kind.PING, one.sender(), indexOf(one.seq()));
        } else if (move instanceof PingReq one) {
            return new Row(
                    one.sender().elsewhere() ? Kind.PING_REQ_FROM_ELSEWHERE : Kind.PING_REQ,
                    one.sender().peer(),
                    one.target(),
                    indexOf(one.seq()));
        } else if (move instanceof PingReqs one) {
            return new Row(Kind.PING_REQS, one.requester(), one.target(), one.count());
        } else if (move instanceof Renewals one) {
            return new Row(Kind.GOSSIP, one.about(), 0, 0);
        } else if (move instanceof Ack one) {
            return new Row(Kind.ACK, one.via(), one.back(), one.flaw().ordinal());
        }
        return new Row(move instanceof AllAcks ? Kind.ACKS : Kind.DUPLICATE, 0, 0, 0);
    }

    private static Row ofHost(Move move) {
        if (move instanceof Ticks one) {
            return new Row(Kind.TICKS, 0, one.answered() ? 1 : 0, one.count());
        } else if (move instanceof Drain one) {
            return new Row(Kind.DRAIN, 0, 0, one.ticksMax());
        } else if (move instanceof Wait one) {
            return new Row(Kind.WAIT, 0, 0, one.span().ordinal());
        } else if (move instanceof Stall one) {
            return new Row(Kind.STALL, 0, 0, one.halfPeriods());
        } else if (move instanceof StaleTimer one) {
            return new Row(Kind.STALE_TIMER, 0, one.back(), one.name().ordinal());
        } else if (move instanceof Update one) {
            return new Row(Kind.UPDATE, 0, one.key().ordinal(), one.value().ordinal());
        } else if (move instanceof Updates one) {
            return new Row(Kind.UPDATES, 0, 0, one.keys());
        } else if (move instanceof Bootstrap one) {
            return new Row(Kind.BOOTSTRAP, one.firstSeed(), one.twice() ? 1 : 0, one.seeds());
        } else if (move instanceof Query one) {
            return new Row(Kind.QUERY, one.about(), 0, 0);
        } else if (move instanceof PassNull one) {
            return new Row(Kind.NULL, 0, 0, one.call().ordinal());
        }
        return new Row(Kind.LEAVE, 0, 0, 0);
    }

    private static Row from(Kind kind, Sender sender, int number) {
        return new Row(kind, sender.peer(), sender.elsewhere() ? 1 : 0, number);
    }

    private static int indexOf(Incarnation incarnation) {
        return incarnation.equals(Incarnation.BULKY)
                ? Incarnation.ALL.size()
                : Math.max(0, Incarnation.ALL.indexOf(incarnation));
    }

    private static int indexOf(Seq seq) {
        return IntStream.range(0, Seq.CHOICES)
                .filter(index -> Seq.choice(index).equals(seq))
                .findFirst()
                .orElse(0);
    }
}
