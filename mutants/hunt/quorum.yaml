# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: keeps-only-names
bugs:
  a-delivered-slot-is-removed:
    right: "finished.add(slot);"
    wrong: "finished.remove(slot);"
  a-full-payload-is-refused:
    right: "payload.size() <= group"
    wrong: "payload.size() < group"
  a-majority-of-echoes:
    right: "2 * echoes > size + faults"
    wrong: "2 * echoes > size"
  a-null-sender-is-a-stranger:
    right: "Objects.requireNonNull(from);"
    wrong: "Objects.requireNonNull(message);"
  a-revoked-member-falls-silent:
    right: "&& !withdrawn.contains(shown.serial())"
    wrong: "&& !withdrawn.contains(shown.serial())\n                && !withdrawn.contains(own.serial())"
  any-groups-certificate:
    right: "shown.group().equals(group.name())"
    wrong: "own.group().equals(group.name())"
  any-negative-number:
    right: "slot.number() < 0"
    wrong: "slot.number() < -1"
  any-number:
    right: "slot.number() >= group.maxBroadcasts()"
    wrong: "slot.number() > group.maxBroadcasts()"
  any-origin:
    right: "!places.containsKey(slot.origin())"
    wrong: "!places.containsKey(own.holder())"
  any-size:
    right: "|| payload.size() > group.maxPayload()"
    wrong: "|| payload.size() / 2 > group.maxPayload()"
  anybody-proposes:
    right: "slot.origin().equals(from)"
    wrong: "places.containsKey(from)"
  anybodys-certificate:
    right: "shown.holder().equals(from)"
    wrong: "places.containsKey(shown.holder())"
  counts-messages:
    right: "voted.set(place);"
    wrong: "voted.get(place);"
  delivers-when-it-joins:
    right: "readies == 2 * faults + 1"
    wrong: "readies == faults + 1"
  delivers-with-the-echo-quorum:
    right: "readies == 2 * faults + 1"
    wrong: "readies == (size + faults) / 2 + 1"
  echoes-every-story:
    right: "state.echoSent = true;"
    wrong: "state.echoSent = state.readySent;"
  echoes-need-the-propose:
    right: "convinced = 2 * echoes"
    wrong: "convinced = state.echoSent && 2 * echoes"
  far-ahead-is-dropped:
    right: "|| finished.contains(slot)"
    wrong: "|| finished.contains(slot) || slot.number() > finished.size() + 64"
  good-at-its-expiry:
    right: "shown.expires().isAfter(clock.instant())"
    wrong: "!shown.expires().isBefore(clock.instant())"
  group-shrinks:
    right: "2 * echoes > size + faults"
    wrong: "2 * echoes > Math.max(0, size - withdrawn.size()) + faults"
  half-rounded-up:
    right: "2 * echoes > size + faults"
    wrong: "2 * echoes >= size + faults"
  joins-the-liars:
    right: "readies == faults + 1"
    wrong: "readies == Math.max(1, faults)"
  never-expires:
    right: "shown.expires().isAfter(clock.instant())"
    wrong: "shown.expires().isAfter(java.time.Instant.EPOCH)"
  never-joins:
    right: "convinced = readies == faults + 1;"
    wrong: "convinced = readies == size + 1;"
  no-echo-after-ready:
    right: "if (!state.echoSent &&"
    wrong: "if (!state.echoSent && !state.readySent &&"
  not-to-itself:
    right: "int step = 0"
    wrong: "int step = 1"
  one-broadcast-too-many:
    right: "used < group"
    wrong: "used <= group"
  one-count-for-both-kinds:
    right: "state.readies.cast"
    wrong: "state.echoes.cast"
  one-vote-for-each-payload:
    right: "if (voted.get(place)) {"
    wrong: "if (voted.get(place) && totals.containsKey(payload)) {"
  only-the-last-revocation:
    right: "withdrawn.add(serial);"
    wrong: "withdrawn.retainAll(Set.of(serial));\n        withdrawn.add(serial);"
  own-propose-is-not-echoed:
    right: "!state.echoSent && slot"
    wrong: "!state.echoSent && !from.equals(own.holder()) && slot"
  payloads-are-added-up:
    right: "return totals.get(payload);"
    wrong: "return voted.cardinality();"
  proposes-any-size:
    right: "payload.size() <= group.maxPayload() &&"
    wrong: "payload.size() >= 0 &&"
  ready-or-deliver:
    right: "if (readies == 2 * faults + 1)"
    wrong: "if (!convinced && readies == 2 * faults + 1)"
  ready-with-each-echo:
    right: "state.readySent = true;"
    wrong: "state.readySent = state.echoSent;"
  signatures-are-not-verified:
    right: "return authority.verify(shown)"
    wrong: "return authority.verify(own)"
  strangers-vote:
    right: "&& places.containsKey(from)"
    wrong: "&& places.containsKey(own.holder())"
  the-first-slot-is-one:
    right: "new Slot(own.holder(), used)"
    wrong: "new Slot(own.holder(), used + 1)"
  two-f-plus-one:
    right: "2 * echoes > size + faults"
    wrong: "echoes > 2 * faults"
  waits-for-all-but-f:
    right: "2 * echoes > size + faults"
    wrong: "echoes >= size - faults"
