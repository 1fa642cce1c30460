# The bugs that kit hunt deals out: known mistakes, made once more in a right variant. The reference will not do, since
# whoever has the published solution would only compare two files.
# Each bug has the id of its mutant, a text that occurs once in the variant's class, and what stands there instead.
variant: one-class
bugs:
  a-pass-goes-on-with-the-dead:
    right: "deck.remove(id);"
    wrong: "hushed.remove(id);"
  a-suspicion-drops-the-metadata:
    right: "held.address(), held.metadata()"
    wrong: "held.address(), Map.of()"
  address-is-kept:
    right: "claim.address(), "
    wrong: "old == null ? claim.address() : old.address(),\n                "
  always-the-first-ones:
    right: "inRandomOrder(those(wanted)).stream().limit(count).toList()"
    wrong: "inRandomOrder(those(wanted).stream().limit(count).toList())"
  announcements-take-what-is-next:
    right: "send(receiver.address(), self.id(), true, Gossip::new);"
    wrong: "send(receiver.address(), self.id(), false, Gossip::new);"
  being-called-alive-needs-no-answer:
    right: "aboutMe && mustBeOutbid(claim)"
    wrong: "aboutMe && claim.state() != MemberState.ALIVE && mustBeOutbid(claim)"
  bootstrap-tells-the-whole-view:
    right: "List.of(self.toUpdate())"
    wrong: "viewFor(self.id())"
  changes-are-reported-twice:
    right: "actions.addAll(timers);"
    wrong: "actions.addAll(0, changes);\n        actions.addAll(timers);"
  dead-relays-are-asked:
    right: "member.state() == MemberState.ALIVE && member != target"
    wrong: "member.state() != MemberState.SUSPECT && member != target"
  death-is-final:
    right: "!claim.supersedes(old.toUpdate())"
    wrong: "(old.state() == MemberState.DEAD || !claim.supersedes(old.toUpdate()))"
  each-update-is-sent-once:
    right: "count + 1 < transmissions() ?"
    wrong: "count + 1 > transmissions() ?"
  equal-alive-clears-suspicion:
    right: "!claim.supersedes(old.toUpdate())"
    wrong: "!claim.supersedes(old.toUpdate())\n                && !(old.state() == MemberState.SUSPECT && claim.equals(as(MemberState.ALIVE, old)))"
  every-rumour-is-refuted:
    right: "return claim.incarnation() <= INCARNATION_MAX"
    wrong: "return self.incarnation() <= INCARNATION_MAX"
  incarnation-goes-down:
    right: "above > 0 ||"
    wrong: "above != 0 ||"
  keeps-probing-after-leave:
    right: "if (left()) {"
    wrong: "if (left() && others.isEmpty()) {"
  leave-keeps-the-incarnation:
    right: "MemberState.LEFT, self.incarnation() + 1"
    wrong: "MemberState.LEFT, self.incarnation()"
  newcomers-restart-the-pass:
    right: "deck.add(id);"
    wrong: "deck.clear();"
  newer-news-keeps-the-old-count:
    right: "sent.put(id, 0);"
    wrong: "sent.putIfAbsent(id, 0);"
  no-incarnation-bump:
    right: "self.state(), highest + 1"
    wrong: "self.state(), self.incarnation()"
  no-indirect-probe:
    right: "member != target"
    wrong: "member == self"
  no-size-factor:
    right: "(long) config.suspicionMultiplier() * sizeFactor()"
    wrong: "config.suspicionMultiplier()"
  no-suspect-state:
    right: "adopt(as(MemberState.SUSPECT, held))"
    wrong: "adopt(as(MemberState.DEAD, held))"
  order-is-never-shuffled-again:
    right: "pick(others.size(), this::isPresent)"
    wrong: "those(this::isPresent)"
  own-host-is-own-address:
    right: "to.equals(self.address())"
    wrong: "to.host().equals(self.address().host())"
  piggyback-off-by-one:
    right: "news.size() < config.maxPiggyback()"
    wrong: "news.size() <= config.maxPiggyback()"
  random-probe-target:
    right: "deck.remove(deck.size() - 1)"
    wrong: "deck.get(random.nextInt(deck.size()))"
  refutation-ignores-the-claim:
    right: "self.state(), highest + 1"
    wrong: "self.state(), self.incarnation() + 1"
  refutation-loses-the-metadata:
    right: "highest + 1, self.metadata()"
    wrong: "highest + 1, Map.of()"
  refutes-after-leave:
    right: "renew(self.state(), highest + 1"
    wrong: "renew(MemberState.ALIVE, highest + 1"
  refutes-suspicion-but-not-death:
    right: "aboutMe && mustBeOutbid(claim)"
    wrong: "aboutMe && claim.state() != MemberState.DEAD && mustBeOutbid(claim)"
  relay-keeps-the-ack:
    right: "relay.target().equals(ack.from())"
    wrong: "relay.requesterId().equals(ack.from())"
  relay-reuses-the-seq:
    right: "newSeq();\n        relays.put"
    wrong: "request.seq();\n        relays.put"
  requests-have-their-own-numbers:
    right: "new PingReq(seq,"
    wrong: "new PingReq(newSeq(),"
  stale-death-accepted:
    right: "!claim.supersedes(old.toUpdate())"
    wrong: "!claim.supersedes(old.toUpdate()) && !(isPresent(old) && claim.state() == MemberState.DEAD)"
  strangers-cannot-die:
    right: "hushed.add(id);"
    wrong: "others.remove(id);"
  suspected-as-it-is-now:
    right: "held.incarnation() == probe.incarnation()"
    wrong: "held.incarnation() >= probe.incarnation()"
  suspects-are-not-told:
    right: "ask, end));\n        send(target.address(), target.id()"
    wrong: "ask, end));\n        send(target.address(), self.id()"
  suspects-count-as-alive:
    right: "alive.removeIf(member -> member.state() != MemberState.ALIVE)"
    wrong: "alive.removeIf(member -> !isPresent(member))"
  sync-goes-to-the-known-address:
    right: "post.put(from, new Sync("
    wrong: "post.put(find(request.from()).map(Member::address).orElse(from), new Sync("
  sync-without-oneself:
    right: "List<Member> view = allMembers();"
    wrong: "List<Member> view = new ArrayList<>(others.values());"
  target-is-asked-to-relay:
    right: "member != target"
    wrong: "member != self"
  the-clock-numbers-the-pings:
    right: "lastSeq += 1 + random.nextInt(3)"
    wrong: "lastSeq = clock.millis()"
  the-dead-are-not-told:
    right: "others.get(reader).state() != MemberState.ALIVE"
    wrong: "others.get(reader).state() == MemberState.SUSPECT"
  the-dead-count-in-the-timeout:
    right: "those(this::isPresent).size()"
    wrong: "others.size()"
  the-first-value-stays:
    right: "metadata.put("
    wrong: "metadata.putIfAbsent("
  the-goodbye-is-said-while-it-is-new:
    right: "ping.from(), left()"
    wrong: "ping.from(), false"
  the-pinged-one-is-not-counted:
    right: "contacts--;"
    wrong: "contacts = Math.max(contacts, 1);"
  tombstones-are-forgotten-at-once:
    right: "config.deadRetention()"
    wrong: "Duration.ZERO"
  unbounded-fanout:
    right: "int contacts = config.fanout();"
    wrong: "int contacts = Math.max(config.fanout(), others.size());"
  unbounded-piggyback:
    right: "news.size() < config.maxPiggyback()"
    wrong: "chosen.size() > news.size()"
  updates-are-never-retired:
    right: "? count + 1 : null"
    wrong: "? count + 1 : 0"
  who-refutes-is-listed-twice:
    right: "old == null || !isPresent(old)"
    wrong: "old == null || old.state() != MemberState.ALIVE"
