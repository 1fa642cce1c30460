# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: sets
place: 5
title: A set that replicas change without asking each other
hours: {pass: 5, all: 8}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
exercise:
  class: ReplicatedSet
  implements: gossipkit.sets.SetReplica
  queries: [elements, counter, state]
  determinism:
    rule: R2
    check: one_replica.the-same-calls-give-equal-results
  constructor:
    - java.lang.String
  rules:
    C1: "increment and decrement raise this replica's own count by one, in increments or in decrements; no count ever
      falls"
    C2: counter() is the sum of all increments less the sum of all decrements
    C3: merge keeps the larger count for each replica
    E1: elements() are the elements that have a dot alive
    E2: add makes a new dot, alive with the element; all other dots alive with it here die
    E3: "the new dot has this replica's id, and the number after the highest of its own that it has seen, in clock or
      cloud"
    E4: remove lets all dots die that are alive with the element here, whoever made them; it makes no dot
    M1: "merge gives each dot the later of its two stages: unseen < alive < dead"
    M2: merge infers nothing from other dots
    M3: merge returns whether it changed the stage of a dot, or a count
    D1: add, remove, increment and decrement return what the call changed, and nothing else
    N1: "states and deltas are in normal form: the clock has r=n if r:1 to r:n are seen and the next is not, and the
      cloud has only the others"
    R1: a null argument throws NullPointerException and changes nothing; no other call throws
    R2: what was handed out does not change later, and changing it does not change the replica; the same calls give
      equal results
  clauses:
    C1:
      hints:
        - Do increment and decrement each raise this replica's own entry by one, in the right one of the two maps, and
          change nothing else?
        - Compare increments and decrements in state() before and after the call. The own count may have come from a
          merge.
        - Keep two maps from replica id to long. increment adds 1 to the own entry of the first, and decrement to that
          of the second.
    C2:
      hints:
        - Does counter() add the increments of all replicas, and subtract the decrements of all replicas?
        - Compare the result with the two maps in state(). The total may be negative, and large.
        - Sum both maps anew in each call, as long values, and return the difference.
    C3:
      hints:
        - Does merge keep the larger number for each replica, in both maps, and also for this replica's own id?
        - The same state may come twice, and an old state may come late. Neither may change a count.
        - For each entry of the other state, store the maximum of both numbers. Do not add them, and skip no replica.
    E1:
      hints:
        - Does elements() return the element of each dot that is alive, and nothing else? Does add store its element?
        - Compare elements() with alive in state(). Any text is an element, also an empty one.
        - Build the result anew in each call, from the elements of all dots that are alive.
    E2.element-is-in:
      says: after add, elements() has the element, and all that it had before
      hints:
        - Does add always store its element under a new dot, also if that element is there already or was removed
          before?
        - If state() shows a dot alive for each element, look at elements(). Compare texts with equals.
        - Let each add make a new dot that is alive, whatever happened to the element before. Change no dot of another
          element.
    E2.old-dots-die:
      says: add makes a new dot even if the element is there; the element's older dots die, and no others
      hints:
        - What does add do with the dots that are alive with the same element already? All of them must die, and stay
          seen.
        - Look at an add of an element that is in the set, perhaps by several dots of several replicas.
        - In add, first do what remove does. Then make the new dot, in every case.
    E3:
      hints:
        - "How does add choose the number of its dot? Does it look at all own dots that it has seen: dead ones, merged
          ones, those in the cloud?"
        - The number may be wrong because a seen dot was forgotten, or because it comes from a counter or from the dots
          that are alive.
        - Take the highest own number in clock and cloud, and add 1. Note the new dot as seen.
    E4.element-is-gone:
      says: remove lets all dots die that are alive with the element, whoever made them
      hints:
        - Does remove find every dot that is alive with the element, also a second one, or one of another replica? Does
          it compare texts with equals?
        - If state() shows no such dot alive, the mistake is in elements(). Compare texts with equals.
        - Go through all dots that are alive, and take out each one with that element. Do not stop at the first.
    E4.dot-stays-seen:
      says: a dot that remove lets die stays seen
      hints:
        - After remove, does state() still show the dot in its clock or cloud? Only that tells other replicas of the
          removal.
        - A dead dot is one that is seen and not alive. Look at what remove takes out, and at what add and merge note as
          seen.
        - Take the dot out of alive only. Never take anything out of the seen dots.
    E4.others-stay:
      says: remove changes no dot of another element, and makes no dot
      hints:
        - Which dots does remove change? It may touch only those that are alive with exactly this element.
        - Compare state() before and after the call. Compare texts with equals.
        - Take out of alive only the dots whose element equals the argument, and leave the seen dots as they are.
    M1.new-dot-lives:
      says: a dot that is alive on one side and not dead on the other is alive after merge
      hints:
        - When does merge take a dot that is alive in the other state, and when does it drop one of your own?
        - Decide by dot, not by element. A dot is dead on one side only if that side has seen it, before this merge, and
          does not have it alive.
        - Take each alive dot that you have not seen. Drop one of yours only if other.seen(dot) and it is not alive
          there. Unite the seen dots last.
    M1.dead-dot-dies:
      says: a dot that is dead on either side is dead after merge
      hints:
        - Does merge drop your dots that the other state has seen and does not have alive? Does it skip dots that you
          have seen already?
        - "Seen dots are in the clock or in the cloud: read both. A removal may arrive before its add, so merge must
          remember each seen dot."
        - Drop a dot of yours if other.seen(dot) and it is not alive there. Take an alive dot only if you have not seen
          it. Then note all seen dots.
    M1.seen-dots-are-kept:
      says: after merge, a replica has seen exactly the dots that either side had seen
      hints:
        - Does merge note every dot of the other state's clock and cloud as seen, also a dead one, and keep all that you
          had seen?
        - Compare clock and cloud in state() with those of both sides. clock {a=3} means a:1, a:2 and a:3.
        - Add all dots of the other cloud, and all numbers from 1 up to each entry of the other clock. Keep the larger
          entry of two clocks.
    M1.elements-follow:
      says: after merge, elements() returns the elements that have a dot alive
      hints:
        - Does elements() use the same fields as state(), or a second collection that merge does not update?
        - One element may have several dots. It stays in the set until the last of them dies.
        - Build the result anew in each call, from the elements of all dots that are alive.
    M2:
      hints:
        - Does your class conclude something about one dot from another one? A seen a:2 says nothing of a:1, and a newer
          dot does not kill an older one.
        - Look at how you note a dot that has a gap before it, and whether you can keep two dots of one replica for one
          element.
        - Keep dots beyond a gap in the cloud, and raise the clock only over numbers that you have seen. Keep every
          alive dot, by dot.
    M3.news-is-true:
      says: the result of merge is true if it changed the stage of a dot, or a count
      hints:
        - "Does merge return true for every kind of change: a new dot, a dot that dies, a dot that is dead when it
          arrives, an increment, a decrement?"
        - Compare state() before and after the last merge. A change need not show in elements() or counter().
        - Let each part of merge tell whether it changed something, run all parts, and only then combine their results.
    M3.no-news-is-false:
      says: the result of merge is false if it changed nothing
      hints:
        - Why does merge take this state for news? The replica had been told all of it before.
        - "Look at what sets your result to true: an equal count, a dot that the clock covers already, or Long objects
          compared with ==."
        - Return true only where a dot was unseen, an alive dot died, or a count was lower than the other one.
    D1:
      hints:
        - What does the call return? Another replica merges only that, so it needs each dot that changed, or the whole
          new own count.
        - A dot that dies is told as seen and not alive. An add also tells the older dots that it replaced.
        - Return the new dot as alive and seen, each dot that died as seen, and for a count the new own total.
    D1.all-that-changed:
      says: a call returns each dot and each count that it changed, as they are now
      hints:
        - Does the result have the new dot as alive and seen, every dot that died as seen, and for a count the new own
          total?
        - "Compare state() before and after the call: each difference belongs into the result. An add also lets older
          dots of its element die."
        - Collect the dots that die before you take them out, and put them into the result's cloud, with the new dot.
    D1.nothing-else:
      says: a call returns nothing that it did not change
      hints:
        - Does the result have dots or counts that this call did not change, such as the replica's whole clock or state?
        - clock {a=3} in a result also speaks of a:1 and a:2. A call that changes nothing returns SetState.empty().
        - Build the result from nothing, with only the dots or the one count that this call changed.
    N1:
      hints:
        - Where does your class move dots from the cloud into the clock? Does it also drop those that the clock covers
          already, in states and in results?
        - After each change, the cloud may hold only dots with a gap before them. One new dot can close a gap before
          several others.
        - "For each replica: while the cloud has the dot after the clock, move it. Then remove all dots that the clock
          covers. Do so for each result too."
    R1:
      hints:
        - Does each method check its argument for null before it changes a field or returns?
        - Look at the constructor, add, remove and merge. An exception that comes late leaves half a change behind.
        - Begin each of them with Objects.requireNonNull.
    R2:
      hints:
        - Does elements() return a copy, and not a field or a view of one? Do your results depend on a static field, or
          on the order of a hash set?
        - The caller may keep a returned set, or empty it. Neither may be connected to your fields.
        - Return a new TreeSet from elements(), and keep all state in fields of the object.
  items:

    counter:
      category: Basic
      points: 10
      essential: two-replicas-agree-on-the-total
      hints:
        an-old-state-takes-nothing-back: In this check, an old state arrives after a newer one.
        a-replica-that-forgot-its-count-goes-on-from-there: In this check, a new object learns its own earlier counts by
          a merge.

    one_replica:
      category: Basic
      points: 10
      essential: what-was-removed-can-be-added-again
      hints:
        an-empty-text-is-an-element: This check uses the empty text as an element.

    merge:
      category: Core
      points: 20
      essential: what-was-removed-does-not-come-back
      hints:
        a-clock-says-what-is-dead-too: In this check, the other state has a clock and no cloud.
        after-a-restart-no-number-is-used-again: In this check, a new object learns its own earlier dots by a merge.

    add_wins:
      category: Core
      points: 10
      essential: an-add-survives-a-remove-that-has-not-seen-it

    deltas:
      category: Core
      points: 15
      essential: another-replica-follows-by-deltas

    any_order:
      category: Safety
      points: 15
      essential: the-second-delta-comes-first
      hints:
        a-removal-comes-before-its-add: In this check, a removal arrives before its add.

    normal_form:
      category: Edge
      points: 20
      essential: two-hundred-adds-leave-one-number

# All must hold for a pass.
guarantees:
  no-add-is-lost:
    says: no add is lost
    dependsOn: [E1, E2.element-is-in, E3, E4.others-stay, M1.new-dot-lives, M1.elements-follow, M2]
    hints:
      - Follow the last add of the missing element through the run. Did it get a new dot, and what became of that dot?
      - Each add makes a dot that nobody has used (E2, E3), and tells of it (D1). Only a call that has seen this dot may
        end it (M1, M2). A merge that learns of it returns true (M3).
      - Take over each alive dot that you have not seen. Count as seen only the dots that a state names, and name no
        others in a delta.
  removed-elements-stay-gone:
    says: an element that was removed stays gone
    dependsOn: [E1, E4.element-is-gone, E4.dot-stays-seen, M1.dead-dot-dies, M1.seen-dots-are-kept, M1.elements-follow,
      M2]
    hints:
      - Follow each add of this element through the run. Does its dot never die, or does it come back?
      - A remove ends all dots of the element (E4). States and deltas must tell of dead dots (D1), and a merge must keep
        them dead (M1). If a dot dies, the result of merge is true (M3).
      - A dot that a state has seen and does not list as alive is dead. Remove it, remember it as seen, and never take
        it over again.
  replicas-agree:
    says: replicas that have heard the same hold the same elements
    dependsOn: [E3, M1, M2, D1.all-that-changed]
    hints:
      - Each replica has heard of every call. Which element does one of them hold, and another not?
      - By M1, the order of messages does not matter. By D1, a delta tells others all that the call did here.
      - Merge dot by dot, and give each the later of its two stages. Put each dot that a call changes into its delta.
  each-call-is-counted-once:
    says: the counter counts each call once
    dependsOn: [C1, C2, C3]
    hints:
      - Compare the counter with the calls in the run. Is a call missing, or is one counted twice?
      - Each replica raises only its own counts (C1), a delta has the new count (D1), and messages may come twice (C3).
        If a count rises, the result of merge is true (M3).
      - Keep increments and decrements for each replica. A merge keeps the larger count, and counter() is the difference
        of the sums.

# A course that drops this task drops its classic mistake.
needs:
  D: [merge]

# Any one of them means "not passed".
classicMistakes:
  A:
    name: merge is a union
    rule: M1
    symptomIn: [merge.a-removal-travels]
  B:
    name: what was removed stays out
    rule: M1
    symptomIn: [add_wins.what-one-removed-another-may-add]
  C:
    name: a gap in the deltas is closed
    rule: M2
    symptomIn: [any_order.a-gap-stays-open]
  D:
    name: numbers are given out again
    rule: E3
    symptomIn:
      - merge.the-number-of-a-removed-add-is-not-used-again
      - merge.after-a-restart-no-number-is-used-again
      - any_order.the-next-number-follows-the-highest-in-the-cloud
