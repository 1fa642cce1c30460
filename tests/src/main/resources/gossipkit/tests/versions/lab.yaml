# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: versions
place: 4
title: A register that many clients write, with dotted version vectors
hours: {pass: 3, all: 5}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
exercise:
  class: VersionedRegister
  implements: gossipkit.versions.Register
  queries: [read, state]
  constructor:
    - java.lang.String
  rules:
    C1: compare tells which of two sets of events has events that the other one lacks
    E1: "every write and every delete is a new event of its replica: one more than the greatest number that the register
      knows or that seen covers"
    E2: afterwards the register knows what it knew before, what seen covers, and the new event
    V1: a value lives in a register if and only if the register knows its write, and knows no event that has seen that
      write
    V2: read() and state() tell all living values, one for each write, and all events that the register knows; they
      change nothing
    A1: write and delete return the greatest context that covers nothing but what seen covers and the new event
    M1: after a merge, the register knows what it knew before and what the context of the other one covers
    R1: no call throws for well-formed arguments; a null argument throws NullPointerException and changes nothing
  clauses:
    C1:
      hints:
        - Does compare look at every replica of both contexts, also one that only one side names, and compare the
          numbers as long values?
        - "Ask two questions: has left an event that right lacks, and has right one that left lacks? The four pairs of
          answers are the four constants."
        - Go through the replicas of both sides, and take upTo for each, which is 0 for a missing one. Use no field of
          the register, no sum and no == on Long.
    E1:
      hints:
        - How do write and delete choose the number of their new event? Do they look at the register's context and at
          seen?
        - "The number of an own event can come from three places: an earlier call, a merge, or seen. Check that none is
          left out, and that each call counts."
        - Unite seen with your context first. The new number is upTo(own id) + 1, as a long. Keep no separate counter.
    E1.name-is-new:
      says: a new event gets a number that this replica has never used, also after a restart
      hints:
        - Where does the number of a new event come from after a restart? If two writes get the same name, one of their
          values is lost.
        - A new object learns of its old events by merge, or from seen. Look at the entry for your own id in both.
        - Take the next number from the context, not from a counter of this object. Merge your own id like any other.
    E2:
      hints:
        - Does a write or a delete add all that seen covers to the register's context, and keep what was in it?
        - The client may have seen events of other replicas that this register has never heard of. Compare the two
          contexts entry by entry.
        - For each replica, keep the larger of the two numbers. Then add the new event.
    V1.write-keeps:
      says: after write(seen, value), read() returns that value, and each older one whose dot is not in seen
      hints:
        - Does write store each value under its own new event, and remove only the values that seen covers?
        - Find the dot of the missing value, such as a:1. Does the later write's argument seen cover it? What the
          register knows does not matter here.
        - Keep a map from Dot to value, also for equal or empty values. Remove an entry only if its number is at most
          seen.upTo of its replica.
    V1.write-replaces:
      says: a write removes each value whose write seen covers
      hints:
        - Which values does write remove? Does it test each value against seen, also one from another replica?
        - Take the value that should be gone, and the name of its write. A context with a=2 covers a:1 and a:2.
        - Remove every entry whose number is at most seen.upTo of its replica. One context for all values cannot tell
          them apart.
    V1.delete-keeps:
      says: a value lives until an event has seen its write, and a delete has seen only what seen covers
      hints:
        - Does delete remove only the values that seen covers, and does the register keep its context?
        - "Compare delete with write: both are events, and both remove the same values. An empty value is a value like
          any other."
        - Let delete do all that write does, except to store a value.
    V1.delete-removes:
      says: a value is gone for good once a delete has seen its write
      hints:
        - Does delete remove each value that seen covers, store no value, and keep the context, so that an old state
          cannot bring it back?
        - "Compare delete with write: both are events, and both remove the same values. Only the context tells a later
          merge that a value is dead."
        - Let delete do all that write does, except to store a value. Never make the context smaller.
    V1.merge-keeps:
      says: after a merge, a value lives if both held it, or if one held it and the other did not know its write
      hints:
        - When does merge drop one of your values, and when does it take one of the other state?
        - For the missing value, ask who held it, and whether the other side's context covered its write before the
          merge.
        - Decide for all values first, and unite the contexts last. Otherwise every new value looks known and dead.
    V1.merge-removes:
      says: after a merge, a value is dead if one side knew its write and did not hold it
      hints:
        - Does merge remove your values that the other state knows and does not hold? Does it skip values that you know
          and do not hold?
        - For the value that is too many, ask who held it, and whether the other side's context covered its write before
          the merge.
        - Remove your value if the other context covers its write and the other values lack it. Take a value only if
          your old context does not cover it.
    V2.read:
      says: read() returns all living values, one for each write, and the whole context; it changes nothing
      hints:
        - Does read() return all values, also equal ones, with the register's whole context? Does it change a field?
        - Compare what read() returns with your fields. If they agree, look at the call that set the fields.
        - Return a list of all stored values, not a set, and the context as it is.
    V2.state:
      says: state() returns the whole context, and each living value under the name of its write
      hints:
        - Which names and which context does state() return? Is each value stored under the event that wrote it?
        - read() does not show names. Look at the Dot under which write and merge store a value.
        - Store a value under the Dot of its own write, and keep that Dot in merge. Return all entries and the whole
          context.
    A1:
      hints:
        - What do write and delete return? The client of this run passed that answer to its next call.
        - The answer must cover the client's own write where that leaves no gap, and nothing that the client was not
          shown.
        - Return seen with the new event if seen covers all earlier events of this replica, else seen as it was.
    A1.nothing-unseen:
      says: the answer covers nothing but what seen covers and the new event
      hints:
        - Does the answer of write or delete come from seen, or from what the register knows? Does it add the new event
          across a gap?
        - "A context has no gaps: {a=2} also covers a:1. If the client has not seen a:1, the answer cannot have a:2."
        - Return seen with the new event if seen covers all earlier events of this replica, else seen as it was.
    A1.all-seen:
      says: the answer covers all that seen covers, and the new event if that leaves no gap
      hints:
        - Does the answer of write or delete keep all entries of seen? When does it add the new event?
        - Compare the number of the new event with seen.upTo of your own id. There is no gap if they differ by one.
        - Return seen with the new event if seen covers all earlier events of this replica, else seen as it was.
    M1:
      hints:
        - Does merge keep the larger number for every replica of both contexts, also for your own id, and also when no
          value changes?
        - Compare the two contexts entry by entry. A replica that only one side names counts too.
        - For each entry of the other context, keep the larger of the two numbers. Do not leave merge before that.
    R1:
      hints:
        - Does each method check all its arguments for null before it changes a field or returns?
        - Look at the constructor, compare, write, delete and merge. An exception that comes late leaves half a change
          behind.
        - Begin each of them with Objects.requireNonNull for each argument.
  items:

    compare:
      category: Basic
      points: 10
      essential: each-answer-is-given
      hints:
        large-numbers-are-compared-exactly: This check uses numbers that neither an int nor a double holds exactly.
        any-replica-may-make-the-difference: This check uses many replicas, unusual names and large numbers.

    overwrite:
      category: Basic
      points: 10
      essential: who-has-read-a-value-replaces-it
      hints:
        an-equal-value-is-a-new-event: This check writes the same value twice.
        many-turns-leave-one-value: This check plays up to 300 turns.

    conflict:
      category: Core
      points: 20
      essential: a-write-replaces-only-what-it-has-seen
      hints:
        equal-values-of-two-writes-are-two: In this check, two writes have the same value.
        many-values-live-together: In this check, 200 values live together.

    merge:
      category: Core
      points: 25
      essential: replicas-agree-on-a-conflict-and-on-its-end

    answer:
      category: Core
      points: 10
      essential: a-client-replaces-its-own-write-and-no-other

    delete:
      category: Safety
      points: 15
      essential: deleted-stays-deleted-and-a-later-write-arrives
      hints:
        an-empty-value-is-a-value: This check writes an empty value.

    restart:
      category: Edge
      points: 10
      essential: a-write-after-a-restart-replaces-nothing

# All must hold for a pass.
guarantees:
  no-write-is-lost:
    says: no write is lost
    with: [compare, delete, restart]
    dependsOn: [E1, V1.write-keeps, V1.delete-keeps, V1.merge-keeps, V2, A1.nothing-unseen]
    hints:
      - Follow the missing value through the run. After which call is it gone, or where does it not arrive?
      - Only an event that has seen a write may remove its value (V1). Look at write, merge, event numbers (E1),
        answers (A1), and any delete or compare (C1) in the run.
      - Give each write a new number. Remove a value only if seen covers it, or if another replica knows its write and
        does not hold it. Answer with nothing that the client was not shown.
  replaced-values-stay-gone:
    says: a value that was replaced stays gone
    with: [delete]
    dependsOn: [E1.name-is-new, E2, V1.write-replaces, V1.delete-removes, V1.merge-removes, A1.all-seen, M1]
    hints:
      - A client had seen this value, and then wrote or deleted. Was the value never removed, or did it come back?
      - Look at what write removes (V1), learns (E2) and answers (A1), at what state() tells (V2), and at both sides of
        a merge.
      - A write removes all that seen covers, and the register learns seen. In a merge, a value is dead if either side
        knows its write and does not hold it.
  replicas-agree:
    says: replicas that have exchanged their states hold the same values
    dependsOn: [E1.name-is-new, V1.merge-keeps, V1.merge-removes, V2.state, M1]
    hints:
      - Each replica has heard of every write. Which value does one of them hold, and another not?
      - By V1 and M1, the order and the age of states do not matter. Does your merge treat both sides alike?
      - A value lives after a merge if both held it, or if one held it and the other did not know its write. Decide that
        before you unite the contexts.

needs:
  guarantees: [overwrite, conflict, merge, answer]
  A: [conflict]
  B: [conflict]
  D: [answer]

# Any one of them means "not passed".
classicMistakes:
  A:
    name: the last writer wins
    rule: V1
    symptomIn: [conflict.a-write-replaces-only-what-it-has-seen, conflict.two-who-have-read-the-same-both-write,
      merge.a-later-write-elsewhere-replaces-nothing]
  B:
    name: one clock for all values
    rule: V1
    symptomIn: [conflict.clients-in-turns-leave-two-values-at-most, merge.merged-values-are-replaced-one-by-one]
  C:
    name: a merge keeps everything
    rule: V1
    symptomIn: [merge.what-another-replica-has-replaced-is-removed]
  D:
    name: an answer with all that the register knows
    rule: A1
    symptomIn: [answer.an-answer-claims-nothing-that-was-not-shown, delete.a-delete-is-an-event-also-where-nothing-is]
