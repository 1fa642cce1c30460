# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: sets
place: 5
title: A set that replicas change without asking each other
hours: {pass: 5, all: 8}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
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
  items:

    counter:
      category: Basic
      points: 10
      essential: two-replicas-agree-on-the-total
      hints:
        two-replicas-agree-on-the-total:
          - Three people count the same visitors together. Why does one number for all not do?
          - Keep one count for each replica, and see what a state that comes twice does to it. Read C3 again.
          - Two maps from replica to count, one for each direction. A merge takes the larger of two counts, never the
            sum.
        a-total-may-be-negative:
          - What is the total before anybody has counted, and after a single decrement?
          - C2 subtracts all decrements from all increments. Nothing stops at 0.
          - Without an entry a count is 0. So a single decrement gives 0 - 1 = -1.
        both-counts-only-grow:
          - What does a decrement do to the number of increments?
          - "C1 has two counts for each replica: look at which of them your decrement changes."
          - Two increments and one decrement are increments a=2 and decrements a=1, not increments a=1.
        an-old-state-takes-nothing-back:
          - An older count arrives after a newer one. Which of the two is right?
          - Counts only grow, so C3 can tell old from new. It holds for the replica's own count too.
          - "For each replica: the larger of the two counts, whoever sent it and whenever it comes."
        a-replica-that-forgot-its-count-goes-on-from-there:
          - A new object has an old id. What does it know of its own count after the merge?
          - C3 holds for each replica, and this one is no exception.
          - Merge the entry of your own id like all others. Then the next increment goes on from there.
        any-history-of-counts:
          - "Look at the last call: whose count did it change, and which of the two counts?"
          - Write down the counts before and after the last call. Then apply C1 to a call, or C3 to a merge.
          - A call adds one to this replica's own count. A merge takes the larger count for each replica, in both maps.

    one_replica:
      category: Basic
      points: 10
      essential: what-was-removed-can-be-added-again
      hints:
        what-was-removed-can-be-added-again:
          - Is there anything left of the removal that keeps the element out?
          - "E2 knows no exception: an add makes the element present, whatever happened before."
          - For now, a plain java.util.Set inside your class does all that this task asks for.
        one-remove-is-enough:
          - Milk was added twice. How often must it be removed?
          - Look at what is left after a remove. E4 lets all dots of the element die, not one of them.
          - Remove every entry of that element, and nothing else. Removing salt, which is not there, changes nothing.
        an-empty-text-is-an-element:
          - Is "" an element like any other?
          - Look for isEmpty() or isBlank() in your code. E1 speaks of any element with a dot alive.
          - There is no special text. add("") puts one element into the set, and remove("") takes it out.
        null-is-refused-and-changes-nothing:
          - What has your replica changed already when it finds out that an argument is null?
          - R1 wants a NullPointerException before any change, also from a constructor and from an empty set.
          - Call Objects.requireNonNull at the beginning of add, remove, merge and the constructor.
        what-was-handed-out-stays-as-it-is:
          - Does elements() hand out your own collection, or a view of it?
          - R2 lets callers keep a result, and change it. Look at what your replica still shares with them.
          - Return a copy, such as new TreeSet<>(...). An unmodifiable view still changes when the replica does.
        the-same-calls-give-equal-results:
          - Where does your class use something that differs from object to object?
          - R2 wants equal results for equal calls. Look for identity hash codes, and for the order of Set.of.
          - Everything must follow from the id and the calls. Where order matters, use a TreeSet or a TreeMap.
        any-edits-of-one-replica:
          - "Look at the last call: which elements should be there after it, and which are?"
          - Compare with a plain set that gets the same adds and removes. E2 and E4 ask for the same at one replica.
          - After add(e), e is there once. After remove(e), it is not. All other elements stay.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null, and keeps or empties the
            collections that it gets. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments. For R2, look for a
            collection that you return and also keep.
          - Begin each public method with Objects.requireNonNull for each argument. Return a new collection, or an
            unmodifiable copy, from each call.

    merge:
      category: Core
      points: 20
      essential: what-was-removed-does-not-come-back
      hints:
        a-clock-says-what-is-dead-too:
          - Somebody tells you clock {b=2}. Which dots of b have you seen now?
          - Look at how merge reads the clock of a state. M1 speaks of all dots that the other one has seen.
          - clock {b=2} stands for b:1 and b:2. What is seen there and not alive is dead, so b:1 is.
        what-was-removed-does-not-come-back:
          - An old state still has the milk. How can a replica know that this is old news?
          - Give each add a name, a dot, and remember which dots you have seen. M1 says what follows for each dot.
          - A dot that you have seen and do not hold is dead. It stays dead, whoever still holds it.
        a-removal-travels:
          - You hold milk, and the other state does not. Has it never heard of it, or was it removed there?
          - Look at each of your dots that is not alive in the other state. M1 asks whether that state has seen it.
          - If other.seen(dot) holds, and the dot is not in other.alive(), it is dead. Remove it here too.
        anybody-may-remove-what-another-added:
          - Who may remove the milk that a has added?
          - Look at which dots your remove takes away. E4 says whose they may be.
          - Remove every dot that is alive with that element, not only those with your own id.
        the-number-of-a-removed-add-is-not-used-again:
          - The set is empty. Which number does the next add get?
          - You may count only what is alive. E3 counts every dot that was seen.
          - Others have seen a:1 die. If bread is a:1 too, they will not take it. It has to be a:2.
        after-a-restart-no-number-is-used-again:
          - A new object has an old id. Where does it learn which numbers are used up?
          - "Look at where your next number comes from: E3 names what was seen, also by a merge."
          - Do not count in a field of the object. Take the number after the highest one of your id that you have seen.
        a-merge-tells-whether-it-brought-news:
          - Can a merge bring news although the elements stay the same?
          - "M3 asks for any change: a dot that is seen now, one that died, or a larger count."
          - Note in each part of the merge whether it changed anything. Compare counts as long values, not as Long
            objects.
        any-history-of-states:
          - "Look at the last call: what did the replica know before it, and what should it know now?"
          - Write down the stage of each dot before and after the call. Then apply E3, E4 or M1. M3 asks whether they
            differ.
          - "In a merge: dead on one side is dead, otherwise alive on one side is alive. What is not mentioned stays as
            it is."

    add_wins:
      category: Core
      points: 10
      essential: an-add-survives-a-remove-that-has-not-seen-it
      hints:
        an-add-survives-a-remove-that-has-not-seen-it:
          - b has milk already, and adds it again. Is there anything new to tell the others?
          - E2 makes a new dot for each add. a has removed the old dot, and has never seen the new one.
          - add must always make a new dot, also if the element is there. Then a remove elsewhere cannot take it away.
        a-new-add-takes-the-place-of-the-old-one:
          - Milk is there, and is added again. What becomes of the dot that it had?
          - "Look at what add does with the dots that are alive with this element. E2 says what becomes of them."
          - Before add makes its new dot, it lets all dots die that are alive with the element in this replica.
        what-one-removed-another-may-add:
          - a has removed milk once. May milk ever come back?
          - Look for a list of removed elements. M1 speaks of dots, and a new add has a new dot.
          - Only dots die, never elements. a has not seen b:1, so it has milk again after the merge.
        two-adds-need-two-removes:
          - Two replicas added milk, and a third removed one of these adds. What is left?
          - How many dots can one element have in your class? M1 treats each dot on its own.
          - Keep a map from dot to element, not from element to dot. Then no merge loses a dot.
        a-remove-that-has-seen-all-adds-wins:
          - Two replicas added milk, and a has heard of both. What is left after a removes it?
          - Look at how many dots your remove takes away. E4 says all that are alive with the element.
          - remove lets a:1 and b:1 die, and b learns it from the state of a.
        any-history-of-edits:
          - Look at the last call. Which dots were alive with its element before it, and which are now?
          - List the dots of this element, whoever made them. Then apply E2 to an add, or E4 to a remove.
          - Both calls kill every dot that is alive with exactly this element, and no other. An add then makes one new
            dot.

    deltas:
      category: Core
      points: 15
      essential: another-replica-follows-by-deltas
      hints:
        another-replica-follows-by-deltas:
          - What must another replica hear to do the same as you did?
          - D1 asks for the dots whose stage the call changed. Think of how a state says that a dot is dead.
          - After an add, the new dot is alive and seen. After a remove, the dead dots are seen and not alive.
        counts-travel-too:
          - The other replica keeps the larger count. What does it do with a 1 that comes twice?
          - D1 wants the count at its new height, not the difference.
          - The first increment returns increments a=1, and the second one returns increments a=2.
        a-delta-tells-nothing-old:
          - Did add(bread) change anything about a:1?
          - Look at the clock in your delta. {a=2} says that a:1 is seen as well, and D1 forbids to mention it.
          - A dot whose earlier neighbours did not change belongs into the cloud of the delta.
        who-changes-nothing-tells-nothing:
          - Milk is gone already. What does a second remove change?
          - D1 says what a call returns that changed nothing.
          - Without a dot that died, the result equals SetState.empty().
        an-add-tells-which-dots-it-replaced:
          - b adds milk, which a had added before. Which dots did that call change?
          - E2 lets the old dots die, and D1 wants every dot whose stage changed.
          - The delta has the new dot alive, and the old ones seen but not alive.
        any-history-tells-what-changed:
          - "Look at the last call: which dots or counts were different before it?"
          - Compare the states before and after the last call, dot by dot. D1 wants the difference.
          - Seen are the dots that changed, and alive is the new one. The count is there only if this call raised it.

    any_order:
      category: Safety
      points: 15
      essential: the-second-delta-comes-first
      hints:
        the-second-delta-comes-first:
          - b has heard of a:2. What does it know of a:1?
          - Look at how you remember a:2. A clock {a=2} would say that a:1 was seen too, and M2 forbids that.
          - Keep a:2 in the cloud. When a:1 arrives, it is unseen, so its element is new.
        a-gap-stays-open:
          - Is the highest number that you have seen all that you need to remember?
          - Look at what merge does with a dot in the cloud. M2 infers nothing of the dots before it.
          - The clock grows only when the next number is there. All dots beyond a gap stay in the cloud, one by one.
        a-removal-comes-before-its-add:
          - The removal arrives first, and the add after it. Is the milk there in the end?
          - A dot can be dead here without ever having been alive. M1 orders the stages, not the messages.
          - Remember each dead dot as seen, also if you never held it. A late add finds it dead.
        a-newer-add-does-not-replace-an-older-one:
          - Two dots have the same element. Does one of them say anything about the other?
          - In a merge only the dots that the delta has seen may change. M2 does not look at the elements.
          - Both dots of milk stay alive until somebody says that they are dead, as the whole state does.
        the-next-number-follows-the-highest-in-the-cloud:
          - The replica has seen a:2 and nothing else. Which number is free?
          - "E3 names two places where the highest number may be: the clock and the cloud."
          - The next add is a:3, not a:1, although the clock is still empty.
        any-history-of-deltas:
          - "Look at the last call: what did the replica know before it, and what was it told?"
          - Take each dot on its own. M1 decides for those that arrived, and M2 for all others.
          - Dots that arrive take the later stage. All others keep theirs, whatever their numbers and elements are.

    normal_form:
      category: Edge
      points: 20
      essential: two-hundred-adds-leave-one-number
      hints:
        two-hundred-adds-leave-one-number:
          - How much does your state say about the things that were removed?
          - a:1 to a:200 are seen without a gap. N1 says how to write that down.
          - Move dots from the cloud into the clock as long as the next number is there.
        each-delta-has-its-own-clock:
          - Which dots does the delta speak of, if you look at nothing else?
          - N1 holds for each delta taken by itself. Look for the first number that it has.
          - A delta with a:1 and a:3 has the clock {a=1} and the cloud [a:3]. A delta with a:2 has only a cloud.
        a-closed-gap-leaves-the-cloud:
          - b hears of a:2 first, and of a:1 later. Which of the two may its clock cover, and when?
          - Look at what happens to a:2 when a:1 arrives. N1 allows only dots beyond a gap in the cloud.
          - After each new dot, look whether the next ones are in the cloud. Move them into the clock, one by one.
        any-history-in-normal-form:
          - "Look at the last result: does it say just what changed, and in the shortest way?"
          - List the dots that it has seen for each replica, from 1 on. N1 puts all before the first gap into the clock.
          - The clock ends where the first number is missing. The cloud has the seen dots after that, and no others.

# All must hold for a pass.
guarantees:
  no-add-is-lost:
    says: no add is lost
    hints:
      - Follow the last add of the missing element through the run. Did it get a new dot, and what became of that dot?
      - Each add makes a dot that nobody has used (E2, E3), and tells of it (D1). Only a call that has seen this dot may
        end it (M1, M2).
      - Take over each alive dot that you have not seen. Count as seen only the dots that a state names, and name no
        others in a delta.
  removed-elements-stay-gone:
    says: an element that was removed stays gone
    hints:
      - Follow each add of this element through the run. Does its dot never die, or does it come back?
      - A remove ends all dots of the element (E4). States and deltas must tell of dead dots (D1), and a merge must keep
        them dead (M1).
      - A dot that a state has seen and does not list as alive is dead. Remove it, remember it as seen, and never take
        it over again.
  replicas-agree:
    says: replicas that have heard the same hold the same elements
    hints:
      - Each replica has heard of every call. Which element does one of them hold, and another not?
      - By M1, the order of messages does not matter. By D1, a delta tells others all that the call did here.
      - Merge dot by dot, and give each the later of its two stages. Put each dot that a call changes into its delta.
  each-call-is-counted-once:
    says: the counter counts each call once
    hints:
      - Compare the counter with the calls in the run. Is a call missing, or is one counted twice?
      - Each replica raises only its own counts (C1), a delta has the new count (D1), and messages may come twice (C3).
      - Keep increments and decrements for each replica. A merge keeps the larger count, and counter() is the difference
        of the sums.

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
