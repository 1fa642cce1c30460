package gossipkit.tests.broadcast.harness;

import gossipkit.net.Address;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** What should be done about one message that was announced and has not come (G1 to G3). */
final class ExpectedSearch {

    private static final long NEVER = Long.MAX_VALUE;

    private final long graftMillis;
    private final long retryMillis;
    private final Set<Address> holders = new HashSet<>();
    /** They have announced it once more, each time: whether they are asked as often is free. */
    private final List<Address> holdersAgain = new ArrayList<>();

    private final Set<Address> asked = new HashSet<>();
    private final Set<Long> mayAskAt = new HashSet<>();
    private long mustAskAt = NEVER;
    private Address askedLast;
    private boolean repeated;
    private boolean announcedAlone;
    private boolean came;

    /** It came and was forgotten during a wait, whose timer may still run: when holders are asked is free. */
    private boolean anyTime;

    ExpectedSearch(long graftMillis, long retryMillis) {
        this.graftMillis = graftMillis;
        this.retryMillis = retryMillis;
    }

    /** Somebody announces it, alone or among other ids. */
    void announce(Address holder, boolean alone, long now) {
        anyTime |= came && !isOver(now);
        came = false;
        if (isOver(now)) {
            repeated |= !asked.isEmpty();
            asked.clear();
            holdersAgain.clear();
            askedLast = null;
        }
        boolean certain = !asked.contains(holder) && !holders.contains(holder);
        if (holders.isEmpty()) {
            // An earlier wait may still be running: whether it ends when nobody is left to be asked is free.
            mayAskAt.add(now + graftMillis);
            mustAskAt = certain ? now + graftMillis : NEVER;
            announcedAlone = alone;
        }
        if (certain) {
            holders.add(holder);
        } else {
            holdersAgain.add(holder);
        }
    }

    private boolean isOver(long now) {
        return holders.isEmpty() && mayAskAt.stream().allMatch(instant -> instant <= now);
    }

    /** The message has come. */
    void found() {
        came = true;
        holders.clear();
        holdersAgain.clear();
        mustAskAt = NEVER;
    }

    void drop(Address holder, long now) {
        holders.remove(holder);
        holdersAgain.removeIf(holder::equals);
        if (holders.isEmpty()) {
            mustAskAt = NEVER;
        }
        if (holder.equals(askedLast)) {
            // Whether the next one is asked at once is free.
            mayAskAt.add(now);
        }
    }

    boolean hasHolder(Address peer) {
        return holders.contains(peer) || holdersAgain.contains(peer);
    }

    boolean mayAskAt(long now) {
        return anyTime || mayAskAt.contains(now);
    }

    /** Whether nobody has been asked since it was announced. */
    boolean isFirstWait() {
        return asked.isEmpty();
    }

    /**
     * Whether it was asked for, given up, and then announced alone (G3). Among other ids, a class may have overlooked it.
     */
    boolean isRepeatedAlone() {
        return repeated && announcedAlone;
    }

    /** When the next holder must be asked, if one must. */
    OptionalLong deadline() {
        return mustAskAt == NEVER ? OptionalLong.empty() : OptionalLong.of(mustAskAt);
    }

    boolean isOverdue(long now) {
        return mustAskAt <= now;
    }

    /** A holder is asked. */
    void ask(Address holder, long now) {
        if (!holders.remove(holder)) {
            holdersAgain.remove(holder);
        }
        asked.add(holder);
        askedLast = holder;
        mayAskAt.clear();
        mayAskAt.add(now + retryMillis);
        mustAskAt = holders.isEmpty() ? NEVER : now + retryMillis;
    }
}
