package gossipkit.grading.cluster.node;

import gossipkit.grading.cluster.memberlist.Packet.Alive;
import gossipkit.grading.cluster.memberlist.Packet.Claim;
import gossipkit.grading.cluster.memberlist.Packet.Dead;
import gossipkit.grading.cluster.memberlist.Packet.Entry;
import gossipkit.grading.cluster.memberlist.Packet.Exchange;
import gossipkit.grading.cluster.memberlist.Packet.Suspect;
import gossipkit.grading.cluster.memberlist.Tags;
import gossipkit.net.Address;
import gossipkit.net.Bytes;
import gossipkit.swim.MemberId;
import gossipkit.swim.MemberState;
import gossipkit.swim.MemberUpdate;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Translates claims about members, and remembers what was heard of each: claims about others are passed on only as they
 * came. So a faulty protocol cannot make a healthy member of the cluster look dead, or a dead one alive.
 *
 * <p>Incarnations begin at 0 here, and at 1 there.
 */
final class Hearsay {

    /** Whoever claims more does harm: it could hardly be refuted. */
    private static final long INCARNATION_MAX = 1L << 31;

    private final String self;
    private final Address address;
    private final Supplier<Bytes> versions;
    private final Map<String, Heard> others = new HashMap<>();
    private final Map<Address, String> names = new HashMap<>();

    /**
     * What was heard of one member.
     *
     * @param content of the newest claim that says where it is, byte for byte
     * @param aliveAt at which incarnation it was said to be alive; 0 if never
     * @param accusation the newest claim that it is not; the first, if several say the same
     */
    private record Heard(Alive content, long aliveAt, Optional<Claim> accusation) {

        boolean isAccusedAt(long incarnation) {
            return accusation
                    .filter(claim -> claim.incarnation() == incarnation)
                    .isPresent();
        }

        Heard accused(Claim claim) {
            boolean newer = accusation
                    .filter(known -> known.incarnation() > claim.incarnation()
                            || known.incarnation() == claim.incarnation()
                                    && state(known).compareTo(state(claim)) >= 0)
                    .isEmpty();
            return newer ? new Heard(content, aliveAt, Optional.of(claim)) : this;
        }
    }

    /**
     * @param self the name of this node
     * @param address where it receives messages
     * @param versions what it says of its versions
     */
    Hearsay(String self, Address address, Supplier<Bytes> versions) {
        this.self = self;
        this.address = address;
        this.versions = versions;
    }

    /** Who receives messages there; empty if nobody was heard of. */
    Optional<String> nameAt(Address there) {
        return Optional.ofNullable(names.get(there));
    }

    /** Where another member is that has the name of this one. */
    Optional<Address> namesakeIn(Exchange heard) {
        return heard.members().stream()
                .map(Entry::member)
                .filter(member ->
                        member.node().equals(self) && !member.address().equals(address))
                .map(Alive::address)
                .findFirst();
    }

    /** Where that member receives messages. */
    Optional<Address> addressOf(String name) {
        return Optional.ofNullable(others.get(name))
                .map(heard -> heard.content().address());
    }

    /** Forgets all but those. */
    void keepOnly(Set<String> members) {
        others.keySet().retainAll(members);
        names.values().retainAll(members);
    }

    /** What a claim means to the protocol; empty for one that it could not use, such as about a stranger. */
    Optional<MemberUpdate> heard(Claim claim) {
        return heard(claim, state(claim));
    }

    private Optional<MemberUpdate> heard(Claim claim, MemberState state) {
        if (claim.incarnation() < 1
                || claim.incarnation() > INCARNATION_MAX
                || claim.node().isBlank()) {
            return Optional.empty();
        }
        if (claim instanceof Alive alive) {
            remember(alive, true);
            return Optional.of(update(alive, MemberState.ALIVE));
        }
        if (claim.node().equals(self)) {
            return Optional.of(new MemberUpdate(new MemberId(self), state, claim.incarnation() - 1, address, Map.of()));
        }
        return Optional.ofNullable(others.computeIfPresent(claim.node(), (name, known) -> known.accused(claim)))
                .map(known -> update(at(known.content(), claim.incarnation()), state));
    }

    /** The same for a member in an exchange, which does not tell who accused it: whoever passes it on has to say so. */
    Optional<MemberUpdate> heard(Entry entry) {
        Alive member = entry.member();
        if (entry.state() == MemberState.ALIVE) {
            return heard(member);
        }
        if (!member.node().equals(self) && !member.node().isBlank()) {
            remember(member, false);
        }
        Claim accusation = entry.state() == MemberState.LEFT
                ? new Dead(member.node(), member.incarnation(), member.node())
                : new Suspect(member.node(), member.incarnation(), self);
        return heard(accusation, entry.state());
    }

    private void remember(Alive member, boolean alive) {
        if (member.node().equals(self)) {
            return;
        }
        others.merge(
                member.node(),
                new Heard(member, alive ? member.incarnation() : 0, Optional.empty()),
                (old, fresh) -> fresh.content().incarnation() < old.content().incarnation()
                        ? old
                        : new Heard(fresh.content(), Math.max(old.aliveAt(), fresh.aliveAt()), old.accusation()));
        names.put(member.address(), member.node());
    }

    private static MemberUpdate update(Alive member, MemberState state) {
        return new MemberUpdate(
                new MemberId(member.node()), state, member.incarnation() - 1, member.address(), Tags.of(member.meta()));
    }

    private static Alive at(Alive member, long incarnation) {
        return new Alive(member.node(), incarnation, member.address(), member.meta(), member.versions());
    }

    /**
     * What a claim of the protocol may say to the cluster; empty if that could do harm. About itself a member says what
     * it wants. Of others it says that they are alive or have left only if it was told so, and at incarnations that it
     * was told; and where it declares one dead, the cluster hears a suspicion, and decides.
     */
    Optional<Claim> told(MemberUpdate update) {
        String name = update.id().value();
        long incarnation = update.incarnation() + 1;
        if (name.equals(self)) {
            return incarnation > INCARNATION_MAX ? Optional.empty() : own(update, incarnation);
        }
        Heard heard = others.get(name);
        if (heard == null || heard.aliveAt() != incarnation && !heard.isAccusedAt(incarnation)) {
            return Optional.empty();
        }
        Optional<Claim> accusation = heard.accusation().filter(claim -> heard.isAccusedAt(incarnation));
        Optional<Claim> confirmed = accusation.filter(claim -> state(claim) == update.state());
        return switch (update.state()) {
            case ALIVE ->
                heard.aliveAt() == incarnation ? Optional.of(at(heard.content(), incarnation)) : Optional.empty();
            case LEFT -> confirmed;
            case DEAD -> confirmed.or(() -> Optional.of(suspicion(name, incarnation, accusation)));
            case SUSPECT -> Optional.of(suspicion(name, incarnation, accusation));
        };
    }

    /** Whoever said so first is named: each new name counts as one more witness. */
    private Suspect suspicion(String name, long incarnation, Optional<Claim> accusation) {
        String first = accusation
                .filter(Suspect.class::isInstance)
                .map(claim -> ((Suspect) claim).from())
                .orElse(self);
        return new Suspect(name, incarnation, first);
    }

    private Optional<Claim> own(MemberUpdate update, long incarnation) {
        return switch (update.state()) {
            case ALIVE -> Optional.of(ownContent(update));
            case LEFT -> Optional.of(new Dead(self, incarnation, self));
            // Nobody accuses itself.
            case SUSPECT, DEAD -> Optional.empty();
        };
    }

    private Alive ownContent(MemberUpdate update) {
        return new Alive(self, update.incarnation() + 1, address, Tags.bytes(update.metadata()), versions.get());
    }

    /** The same for an exchange, which says of each member where it is. */
    Optional<Entry> entry(MemberUpdate update) {
        return told(update).map(claim -> {
            Alive content = claim.node().equals(self)
                    ? ownContent(update)
                    : at(others.get(claim.node()).content(), claim.incarnation());
            return new Entry(content, state(claim));
        });
    }

    private static MemberState state(Claim claim) {
        if (claim instanceof Dead dead) {
            return dead.hasLeft() ? MemberState.LEFT : MemberState.DEAD;
        }
        return claim instanceof Alive ? MemberState.ALIVE : MemberState.SUSPECT;
    }
}
