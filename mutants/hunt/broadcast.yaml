# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: a-timer-for-each-link
bugs:
  a-known-peer-comes-up-eager:
    right: "links.putIfAbsent("
    wrong: "links.put("
  a-late-message-revives:
    right: "if (links.containsKey(peer)) {"
    wrong: "if (!self.equals(peer)) {\n            links.putIfAbsent(peer, new Link());"
  a-payload-goes-back:
    right: "peer.equals(from)"
    wrong: "peer.equals(from) && link.lazy"
  a-prune-removes-the-peer:
    right: "setLazy(from, true);"
    wrong: "links.remove(from);"
  a-pruned-link-stays-eager:
    right: "setLazy(from, known);"
    wrong: "setLazy(from, false);"
  all-waits-are-long:
    right: "settings.retryTimeout()"
    wrong: "settings.graftTimeout()"
  an-eager-peer-needs-no-ids:
    right: "&& !link.untold.isEmpty()"
    wrong: "&& link.lazy && !link.untold.isEmpty()"
  announces-at-once:
    right: "link.untold.add(gossip.id());"
    wrong: "actions.add(new Send(peer, new IHave(Set.of(gossip.id()))));"
  answers-a-prune:
    right: "setLazy(from, true);"
    wrong: "setLazy(from, true);\n            actions.add(new Send(from, message));"
  asks-only-the-first:
    right: "holders.get(id).addFirst(holder);"
    wrong: "if (holders.get(id).isEmpty()) {\n            holders.get(id).addFirst(holder);\n        }"
  asks-the-dead:
    right: "removeIf(peer::equals)"
    wrong: "removeIf(self::equals)"
  counts-from-zero:
    right: "random.nextLong()"
    wrong: "0"
  is-its-own-peer:
    right: "!self.equals(Objects.requireNonNull(peer))"
    wrong: "!links.containsKey(Objects.requireNonNull(peer))"
  lazy-peers-never-go:
    right: "links.remove(Objects.requireNonNull(peer));"
    wrong: "links.computeIfPresent(Objects.requireNonNull(peer), (address, link) -> link.lazy ? link : null);"
  one-id-of-each-announcement:
    right: "announced.ids().stream()"
    wrong: "announced.ids().stream()\n                    .limit(1)"
  one-message-too-many:
    right: "> settings.maxRemembered()"
    wrong: "> settings.maxRemembered() + 1L"
  only-the-speaker-announces:
    right: "peer.equals(from)"
    wrong: "peer.equals(from) || link.lazy && !self.equals(from)"
  prunes-in-silence:
    right: "List.of(new Send(from, new Prune()))"
    wrong: "actions"
  remembers-everything:
    right: "remembered.remove(byAge.removeFirst());"
    wrong: "holders.remove(byAge.removeFirst());"
  strangers-are-ignored:
    right: "if (message instanceof Prune) {"
    wrong: "if (!links.containsKey(from)) {\n            return actions;\n        } else if (message instanceof Prune) {"
  the-speaker-is-deaf:
    right: "actions.add(new Deliver(gossip.id(), gossip.payload()));"
    wrong: "if (!self.equals(from)) {\n            actions.add(new Deliver(gossip.id(), gossip.payload()));\n        }"
  whoever-brings-news-stays-lazy:
    right: "setLazy(from, known);"
    wrong: "setLazy(from, known || lazyPeers().contains(from));"
  whoever-grafts-stays-lazy:
    right: "setLazy(from, false);"
    wrong: "setLazy(self, false);"
  whoever-is-asked-stays-lazy:
    right: "setLazy(holder, false)"
    wrong: "setLazy(holder, true)"
