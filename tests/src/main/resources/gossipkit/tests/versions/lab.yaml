# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: versions
place: 4
title: A register that many clients write, with dotted version vectors
hours: {pass: 3, all: 5}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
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
  items:

    compare:
      category: Basic
      points: 10
      essential: each-answer-is-given
      hints:
        each-answer-is-given:
          - Does the left set have an event that the right one lacks? And the other way round?
          - Two questions have four pairs of answers, and there are four constants in Order. Read C1 again.
          - "{a=2} has a:2, which {a=1} lacks, and {a=1} has nothing that {a=2} lacks: so it is AFTER."
        contexts-are-compared-as-sets:
          - Which events of a replica are in a context that does not name it?
          - Look at how you treat a replica that only one of the two contexts names. C1 speaks of sets of events.
          - "{a=1} has no event of b, as if it said b=0. So {a=1} is BEFORE {a=1, b=1}, and upTo gives 0 for b."
        large-numbers-are-compared-exactly:
          - What does == compare when both sides are Long objects? And what is left of a large long in an int?
          - Look at the types in your comparison. C1 holds for every number that a context can hold.
          - Compare long values, not Long objects, and convert them to nothing smaller. upTo returns a long.
        null-is-refused:
          - What does your method do with null if it finds the answer before it looks at that argument?
          - Rule R1 wants a NullPointerException for each of the two arguments, whatever the other one is.
          - Objects.requireNonNull at the beginning of the method throws the right exception.
        any-replica-may-make-the-difference:
          - The two contexts differ in one or two entries only. Does your code look at each of them?
          - C1 holds for any names and any number of replicas. Look at how you go through both contexts, and how you
            compare two numbers.
          - Go through the replicas of both sides, and take 0 for one that is missing. Compare the numbers as long
            values, not as objects.
        any-history-of-comparisons:
          - Would a new register give the same answer for these two contexts?
          - C1 uses nothing of the register. Look for a field that compare reads or writes.
          - "Let the answer follow from left and right alone: not from the own id, the own context, or an earlier call."

    overwrite:
      category: Basic
      points: 10
      essential: who-has-read-a-value-replaces-it
      hints:
        who-has-read-a-value-replaces-it:
          - The client has read the first value. What does it expect to be there after it has written another one?
          - "V1 says when a value lives: look for an event that has seen the first write."
          - The second write has seen the first, since seen covers it. So only the second value lives.
        an-equal-value-is-a-new-event:
          - Is it an event if a client writes what is there already?
          - Look for a shortcut in write for equal values, and read E1 again.
          - Every write is a new event with the next number, whatever it writes. So the context is {a=2} after two.
        many-turns-leave-one-value:
          - What is different after 128 or 256 events?
          - Look at how you compare and store numbers. E1 counts them as long, without an end.
          - Compare long values, not Long objects, and keep them as long.
        what-a-client-saw-elsewhere-is-learnt:
          - The client brings news of another replica. Does your register remember it?
          - Look at what read() returns as context after that write. E2 names three things that must be in it.
          - After a write, the context covers what it covered before, all that seen covers, and the new event.
        null-is-refused-and-changes-nothing:
          - What has your register changed already when it finds out that an argument is null?
          - "Look at the order in write and in the constructor: R1 wants the exception before any change."
          - Call Objects.requireNonNull for each argument at the beginning, in the constructor too.

    conflict:
      category: Core
      points: 20
      essential: a-write-replaces-only-what-it-has-seen
      hints:
        a-write-replaces-only-what-it-has-seen:
          - Two clients have written without having read anything. Whose work may be lost?
          - Go through the values one by one, and ask for each whether the new write has seen it. V1 decides.
          - Keep the name of its write with each value. A new write removes the values whose names seen covers, no
            others.
        two-who-have-read-the-same-both-write:
          - Both have seen the first value, and neither has seen what the other one wrote. What should be there?
          - Does your write remove a value that is newer than what the client has seen? See V1.
          - Both new values live. A write removes only what seen covers, and nothing because it is older.
        clients-in-turns-leave-two-values-at-most:
          - Each client has seen all but the last write of the other one. Why do old values stay?
          - How do you decide what a write replaces, if it has seen some of the values and not others? V1 asks for each
            value.
          - One context for all values cannot tell them apart. Each value needs the name of its own write.
        equal-values-of-two-writes-are-two:
          - Two clients wrote the same value, and a third has seen one of these writes. What may it replace?
          - Look at the collection that holds your values. V1 speaks of writes, and not of what they write.
          - Keep a value for each write, even if they are equal. Whoever replaces one leaves the other.
        many-values-live-together:
          - Is there a limit to how many values live in your register, or to your numbers?
          - Two hundred clients have written, and none has seen another one. V1 knows no limit, and E1 counts each.
          - All of them live, and the context is {a=200}.
        reading-changes-nothing:
          - Do two calls of read() in a row tell the same? And what does a new register tell?
          - V2 says what read() returns. Look for anything that it removes, adds or merges.
          - "read() returns all living values and the whole context, and leaves everything as it is: [] {} at first."
        any-history-at-one-replica:
          - "Look at the last call: which events has it seen, and which values were there before?"
          - Write down what each write has seen. Then apply V1 to each value, and E1 to the number.
          - A write gets the next number of its replica, removes the values whose writes seen covers, and adds its own.
            A read changes nothing.

    merge:
      category: Core
      points: 25
      essential: replicas-agree-on-a-conflict-and-on-its-end
      hints:
        replicas-agree-on-a-conflict-and-on-its-end:
          - Two replicas have heard of the same events. Can they hold different values?
          - Take each value that only one of the two holds. Does the other one know its write? See V1 and M1.
          - A replica that knows a write and does not hold its value knows that it is dead. One that does not know it
            has to learn it.
        what-another-replica-has-replaced-is-removed:
          - The other one held your value once, and does not hold it any more. What has happened there?
          - You hold a value that is not in the state. Ask whether the context of the state covers its write (V1).
          - If the other one knows the write of your value but does not hold it, some event has seen it. Remove it.
        states-may-come-in-any-order:
          - Is the result another one if a newer state comes before an older one, or if one comes twice?
          - Look at each value in the state that you do not hold. Were you never told of it, or is it dead here? See V1.
          - Take over a value only if your own context, as it was before the merge, does not cover its write.
        what-is-overwritten-before-it-arrives-never-lives:
          - An old state brings a value that you do not hold. How can you know whether it is new?
          - Your register knows events whose values it has never held. M1 says which, and V1 what follows.
          - If your context covers the write and you do not hold its value, the value is dead, although you never held
            it.
        what-a-client-replaced-from-elsewhere-stays-dead:
          - A client read a value at b and replaced it at a. Then a hears of b for the first time. What does it know?
          - "Look at what write does with events that only the client knew: E2 says that the register learns them."
          - After that write, the context of a covers the event of b. So the value in the state of b is dead.
        null-is-refused-and-nothing-is-no-news:
          - What does a state without events change, and what does null?
          - R1 wants a NullPointerException for null. And an empty state is well-formed.
          - merge(null) throws before anything changes. The merge of an empty state changes nothing either.
        any-history-of-three-replicas:
          - "Look at the last call: which events did the register know before it, and which does it know now?"
          - For each value, list the events that have seen its write. Then apply V1 to what the register knows (M1, E2).
          - A value lives after a merge if both held it, or if one held it and the other did not know its write.

    answer:
      category: Core
      points: 10
      essential: a-client-replaces-its-own-write-and-no-other
      hints:
        a-client-replaces-its-own-write-and-no-other:
          - A client has written without reading. Which values may its next write replace?
          - The client passes on what you returned. A1 says what may be in it, and what must be in it.
          - The answer has the client's own write, and nothing that the client was not shown. So its next write
            replaces only its own.
        an-answer-claims-nothing-that-was-not-shown:
          - Whose events are in your answer? Has the client seen them?
          - You may return more than seen and the new event, such as the context of the register. Read A1 again.
          - Begin with seen, not with what the register knows. Then see whether the new event can be added.
        an-answer-has-no-gap:
          - "{a=2} covers two events. Has the client seen both?"
          - Compare the number of the new event with what seen covers of your replica. A1 speaks of nothing but these.
          - If seen lacks an earlier event of this replica, no context has the new one without it. So return seen.
        a-client-goes-on-at-another-replica:
          - The client has written here and goes on elsewhere. Can the other replica tell what it has seen?
          - Look at your answer to somebody who has seen all earlier events of this replica. A1 wants the greatest.
          - If the new event leaves no gap, it is in the answer. So the next write replaces it, at any replica.
        any-history-of-answers:
          - What did the client pass, and which event is new? Can you write both together as one context?
          - Work out by hand what A1 demands for the last call, from its argument and the new number alone.
          - Return seen with the new event if seen covers all earlier ones of this replica, else seen as it was.

    delete:
      category: Safety
      points: 15
      essential: deleted-stays-deleted-and-a-later-write-arrives
      hints:
        deleted-stays-deleted-and-a-later-write-arrives:
          - The register is empty now. How does it know that an old state brings nothing new?
          - "Look at what delete leaves behind: E1 makes it an event, and V1 needs what the register knows."
          - A delete removes the values that seen covers. The context stays, and grows by one event.
        a-value-that-the-client-has-not-seen-lives:
          - May a client delete what it has never seen?
          - Look at which values your delete removes. V1 treats a delete like a write.
          - Remove only the values whose writes seen covers. A delete that has seen nothing removes nothing.
        an-empty-value-is-a-value:
          - Is an empty value the same as no value?
          - Look for a place where an empty value stands for a deletion. V1 makes no difference between values.
          - Bytes.of() is a value like any other. It lives until an event has seen its write.
        a-delete-is-an-event-also-where-nothing-is:
          - Does a delete have a number, even if there is nothing to delete?
          - "Compare your delete with your write: E1 and A1 hold for both."
          - A delete takes the next number and answers like a write. It only adds no value.
        null-is-refused-and-changes-nothing:
          - What does delete(null) do, and what has it changed by then?
          - R1 wants a NullPointerException, and everything as it was before.
          - Call Objects.requireNonNull at the beginning of delete, before you count the event.
        any-history-with-deletes:
          - "Look at the last call: which events are known, and which of them are deletes?"
          - Treat each delete as a write without a value. Then apply E1, V1 and A1 to the last call.
          - Both take the next number, remove what seen covers, and answer. Only write adds a value.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments.
          - Begin each public method with Objects.requireNonNull for each argument.

    restart:
      category: Edge
      points: 10
      essential: a-write-after-a-restart-replaces-nothing
      hints:
        a-write-after-a-restart-replaces-nothing:
          - Which number does the first event after a restart get? Was it given before?
          - "Look at where your next number comes from: E1 counts what the register knows, also from a merge."
          - Take the next number from the context, not from a counter of this object. merge brings the old events back.
        another-replica-replaces-a-lost-disk:
          - The other replica knows events of yours. Does your register know them after the merge?
          - Look at the entry for your own id when you merge (M1), and at the number of the next event (E1).
          - Your own id is merged like any other. The next event is one above what came in.
        only-a-client-knows-the-old-events:
          - The register has forgotten its own events, but the client has seen them. Which number is free?
          - E1 names two places where the greatest number may be. Look at both before you name the event.
          - The number is one above what the register knows or seen covers, whichever is greater. A1 follows from that.
        any-history-with-restarts:
          - Was this number given before, by a process that is gone?
          - Follow the context through the restart. M1 says what the new process knows, and E1 which number is next.
          - A new process knows what it merges, its own old events included. The next number is one above the greatest.

# All must hold for a pass.
guarantees:
  no-write-is-lost:
    says: no write is lost
    hints:
      - Follow the missing value through the run. After which call is it gone, or where does it not arrive?
      - Only an event that has seen a write may remove its value (V1). Look at write and merge, at the numbers of your
        events (E1), and at your answers (A1).
      - Give each write a new number. Remove a value only if seen covers it, or if another replica knows its write and
        does not hold it. Answer with nothing that the client was not shown.
  replaced-values-stay-gone:
    says: a value that was replaced stays gone
    hints:
      - A client read this value and then wrote. Was the value never removed, or did it come back?
      - Look at what write removes (V1) and learns (E2), at what state() tells (V2), and at both sides of a merge.
      - A write removes all that seen covers, and the register learns seen. In a merge, a value is dead if either side
        knows its write and does not hold it.
  replicas-agree:
    says: replicas that have exchanged their states hold the same values
    hints:
      - Each replica has heard of every write. Which value does one of them hold, and another not?
      - By V1 and M1, the order and the age of states do not matter. Does your merge treat both sides alike?
      - A value lives after a merge if both held it, or if one held it and the other did not know its write. Decide that
        before you unite the contexts.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: the last writer wins
    rule: V1
    symptomIn: [conflict.a-write-replaces-only-what-it-has-seen, conflict.two-who-have-read-the-same-both-write]
  B:
    name: one clock for all values
    rule: V1
    symptomIn: [conflict.clients-in-turns-leave-two-values-at-most]
  C:
    name: a merge keeps everything
    rule: V1
    symptomIn: [merge.what-another-replica-has-replaced-is-removed]
  D:
    name: an answer with all that the register knows
    rule: A1
    symptomIn: [answer.an-answer-claims-nothing-that-was-not-shown]
