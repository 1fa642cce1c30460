# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: quorum
place: 9
title: A broadcast on which all honest members agree, although some members lie
hours: {pass: 4, all: 6}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.quorum.simulation.QuorumSimulation

# In percent of the points. Nobody passes with one of the classic mistakes.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
exercise:
  class: QuorumMember
  implements: gossipkit.quorum.Quorum
  determinism:
    rule: R2
    check: echo.members-made-alike-act-alike
  constructor:
    - gossipkit.quorum.Group
    - gossipkit.quorum.Certificate
    - gossipkit.quorum.Authority
    - java.time.InstantSource
  rules:
    S1: to send to all is one Send to each member, oneself included, with one's own certificate; one's own messages
      count only when they arrive
    B1: broadcast sends a Propose to all, in the slot of one's own address and the next number, beginning with 0
    B2: broadcast returns one Refuse instead, and uses no number, if the payload is too large or all numbers are used
    E1: the first Propose in a slot from its origin is answered by an Echo of its payload to all, even after one's own
      Ready
    E2: a later Propose, or one that is not from the slot's origin, is ignored
    V1: of each member, only the first Echo and the first Ready in a slot are votes
    V2: votes are counted separately for each slot, kind and payload, whatever was proposed
    Q1: with more than (n + f) / 2 Echoes for a payload, a member sends a Ready for it to all
    Q2: with f + 1 Readies for a payload, a member sends a Ready for it to all, whatever it has echoed
    Q3: a member sends its Ready only once in a slot, for the first payload that Q1 or Q2 gives
    D1: with 2f + 1 Readies for a payload, a member delivers it
    D2: a member delivers only once in a slot, and slots do not wait for each other
    A1: only members have a voice, and each has one, however many certificates it shows
    A2: the certificate of a message is signed by the authority, names this group, and has the sender as its holder
    A3: when a message arrives, the clock is before the expiry of its certificate, and its serial is not revoked
    A4: a message that does not pass is nobody's first; a counted vote stays counted
    A5: "expiry and revocation change nothing else: n and f stay, all are sent to, a lapsed member goes on, and votes in
      the slot of a lapsed origin count"
    L1: a message passes only if its origin is a member, its number is from 0 to maxBroadcasts - 1, and its payload has
      at most maxPayload bytes
    L2: "there is no other limit: no open slot loses a vote, and no delivered slot begins anew"
    R1: no call throws for well-formed arguments; null throws NullPointerException and changes nothing
    R2: what a call returns does not change later; members made alike and called alike act alike, on any JVM
    G1: no sound member delivers twice in a slot, or delivers for a sound origin what that did not broadcast
    G2: no two sound members deliver different payloads in a slot
    G3: what a sound member proposes, all sound members deliver
    G4: what one sound member delivers, all sound members deliver
  items:

    propose:
      category: Basic
      points: 10
      essential: the-first-broadcast-is-a-propose-with-number-zero
      hints:
        the-first-broadcast-is-a-propose-with-number-zero:
          - What are the kind, the slot and the payload of the message that you send?
          - B1 says which slot the first broadcast has. Compare its origin and its number with yours.
          - Send a QuorumMessage with Kind.PROPOSE, new Slot(own.holder(), 0), the payload and your own certificate.
        all-members-get-it:
          - Who gets your Propose? Is your own address among them?
          - "Read S1 again: it counts n Sends, and names the certificate that goes with each."
          - Return one Send for each address in group.members(). Do not leave out your own.
        each-broadcast-has-the-next-number:
          - Which number does your second broadcast get? And one with the same payload as before?
          - B1 gives each call of broadcast a slot of its own, whatever became of the earlier ones.
          - Keep the next number in a field that starts at 0. Use it, and then add one.
        what-is-beyond-the-limits-is-refused:
          - Is a payload of exactly maxPayload bytes too large? And which number comes after a Refuse?
          - B2 has two limits, and says that a refused call uses no number.
          - Refuse if payload.size() > maxPayload, or if the next number equals maxBroadcasts. Count only after that.
        null-is-refused-and-uses-no-number:
          - What does broadcast(null) do, and what has it changed by then?
          - R1 wants a NullPointerException, and everything as it was before.
          - Begin broadcast with Objects.requireNonNull, before you look at the limits or take a number.
        any-history:
          - Look at the last broadcast of the run. What is unusual about its payload, or about the group?
          - B1 and B2 hold for any payload and any limits. Only broadcast may change the next number.
          - "Measure a payload with size(), and allow an empty one. Allocate nothing by a limit: it may be
            Integer.MAX_VALUE."

    echo:
      category: Core
      points: 10
      essential: the-first-story-is-echoed-and-the-second-is-not
      hints:
        the-first-story-is-echoed-and-the-second-is-not:
          - The origin tells you x, and then y. How many of its stories may you confirm, and to whom?
          - E1 answers the first Propose in a slot with an Echo to all. E2 says what becomes of the next one.
          - Remember for each slot whether you have echoed. If not, send an Echo with the same slot and payload to all.
        nobody-proposes-in-anothers-name:
          - Who has sent the first Propose of this run, and whose slot is it in?
          - E2 ignores a Propose from anybody but the origin. It does not count as the first one either.
          - Compare from with slot.origin() by equals, before you mark the slot as echoed.
        each-slot-has-its-own-echo:
          - What tells two broadcasts apart? Do you echo your own Propose when it arrives?
          - E1 holds for each slot, in any order, and also for the slots of your own member.
          - "Use the whole Slot as the key of your map: it is a record, so equal slots find the same entry."
        members-made-alike-act-alike:
          - What could differ between two members that get the same calls?
          - R2 allows no order that the JVM chooses, such as that of Set.copyOf, and no identity hash codes.
          - Send in the order of group.members(), and keep all state in the fields of the object.
        any-careless-caller:
          - Your class passes this run with a careful caller. This one passes null, and keeps or empties your lists.
            What changes?
          - For R1, look at what handleMessage does before it has checked both arguments. For R2, look at the lists that
            you return.
          - Begin with Objects.requireNonNull for each argument, and return a new list from each call.
        no-history-breaks-a-member:
          - Look at the last call of the run. What is unusual about its certificate, its slot, or the limits of the
            group?
          - R1 wants an answer for any well-formed call. If the report names a line, start there.
          - Compare instants with isBefore, because Instant.MAX has no milliseconds. Keep slots in a map, not in an
            array of maxBroadcasts.
        any-history:
          - Look at the last Propose of the run. Is it the first one from the origin in exactly this slot?
          - E1 and E2 hold for any address and any payload, also for an empty one.
          - Compare whole addresses with equals. Keep a flag for each Slot, and set it only when you echo.

    ready:
      category: Core
      points: 20
      essential: three-of-four-echoes-bring-a-ready
      hints:
        three-of-four-echoes-bring-a-ready:
          - How many members have echoed x, and how many are needed among four?
          - Q1 gives the number, and V2 says which Echoes are counted together.
          - Count the Echoes of a slot for each payload. If a count is above (n + f) / 2, send a Ready for that payload
            to all.
        five-of-thirteen-echoes-are-too-few:
          - Could five other members have echoed y in the same slot? What would happen then?
          - The threshold of Q1 depends on n too. It is 2f + 1 only if n is 3f + 1.
          - Get ready when count > (n + f) / 2, where n is group.members().size().
        the-threshold-depends-on-members-and-faults:
          - Work out (n + f) / 2 for this group. What is the smallest whole number above it?
          - Q1 says more than. Look at the case in which n + f is even.
          - Use count > (n + f) / 2 with ints, and take f from group.faults().
        three-echoes-of-one-member-are-one-vote:
          - How many different members have sent an Echo in this run?
          - V1 counts members, not messages. A liar can repeat itself, and so can the network.
          - Keep the set of addresses that have echoed in each slot. Count an Echo only if its sender is new.
        a-member-cannot-change-its-echo:
          - A member echoes y, and then x. For which payload has it voted?
          - V1 takes the first Echo of each member, and ignores later ones whatever their payload.
          - Keep one set of voters for all payloads of a slot. Look at it before you count.
        what-was-proposed-does-not-matter:
          - Three members say that they were told x. Does it matter what the origin has told you, if anything?
          - By V2, a Propose is no vote, and does not decide which votes count.
          - Send the Ready for the payload of the Echo that has just arrived, whatever you have echoed yourself.
        a-fourth-echo-brings-no-second-ready:
          - The count is still above the threshold. Why should you stay silent now?
          - Q3 allows one Ready in a slot, however many votes follow.
          - Keep a flag in each slot that says that you have sent your Ready, and look at it first.
        a-late-propose-is-still-echoed:
          - You are ready already. Could another member still need your Echo?
          - Read the end of E1 again. Echo and Ready are independent steps.
          - Use one flag for the Echo and another for the Ready, and not one phase that only moves forward.
        its-own-echo-travels-like-any-other:
          - Who gets your Echo and your Ready, and with whose certificate? When does your own vote count?
          - S1 sends to all, yourself included. Your vote counts when it arrives, and not before.
          - Build each message with your own certificate, and count nothing while you send.
        any-history:
          - Count the Echoes for the last payload in the last slot. Who has sent them, and which of them are first ones?
          - V1 and V2 hold for any address and any bytes, and Q1 for any size of the group.
          - Use Slot, Address and Bytes themselves as keys, and not their texts or hash codes. Keep the voters in a Set.

    deliver:
      category: Core
      points: 20
      essential: three-readies-for-one-payload-deliver-it
      hints:
        three-readies-for-one-payload-deliver-it:
          - How many members are ready for x, and how many are needed if f is 1?
          - D1 gives the number, and V2 says which Readies are counted together.
          - Count Readies as you count Echoes, but separately. At 2f + 1 for one payload, return a Deliver.
        two-readies-of-four-are-joined:
          - Two members are ready, and at most one lies. What do you know, although you have seen no Echo?
          - Q2 is a second way to your own Ready. Without it, a liar can leave you behind.
          - With f + 1 Readies for a payload, send your Ready for it, unless you have sent one in this slot.
        one-liar-cannot-bring-a-ready:
          - How many Readies can the liars send without any honest member?
          - Q2 needs one more than that, for the same payload, and needs no Propose.
          - Join when the count of Readies for this payload is greater than group.faults().
        two-readies-of-one-member-are-one-vote:
          - How many different members have sent a Ready in this run?
          - V1 holds for Readies as it does for Echoes.
          - Keep a second set of voters in each slot, for Readies. Count a Ready only if its sender is new there.
        echoes-alone-deliver-nothing:
          - You have seen enough Echoes. Do you know that any other member has?
          - D1 counts only Readies that have arrived. That includes your own.
          - After Echoes, only send your Ready. Deliver when 2f + 1 Readies for the payload have arrived.
        the-threshold-depends-on-faults-only:
          - How many Readies does this group need? If f is 0, what does the first Ready bring about?
          - D1 does not depend on n. One Ready can fulfil Q2 and D1 at once.
          - Test f + 1 and 2f + 1 with two ifs, not with else if, and collect the actions of both in one list.
        a-slot-is-delivered-once:
          - What do further Readies do in a slot that you have delivered?
          - D2 allows one delivery in a slot, even if all votes come again.
          - Keep a flag in each slot that says that it is delivered, and never remove it.
        slots-do-not-wait-for-each-other:
          - Slot 1 has its Readies, and slot 0 has not. What if the liars never complete slot 0?
          - Read the second sentence of D2. No rule puts the slots in order.
          - Deliver a slot as soon as it has 2f + 1 Readies, whatever its number is.
        both-ways-lead-to-one-ready:
          - You have sent a Ready in this slot. Does it matter which rule made you send it, or for which payload?
          - "Q3 covers Q1 and Q2 together: one Ready in a slot."
          - Let both rules call one method, which looks at one flag of the slot.
        any-history:
          - Count the Readies for the last payload in the last slot. Who has voted there before, and what have you done?
          - V2 keeps Echoes, Readies and payloads apart. Q2 and D1 look at the Readies and at nothing else.
          - Give each slot two independent counts and three flags. Use the payload of the Ready that has just arrived.

    admit:
      category: Safety
      points: 10
      essential: a-forged-certificate-is-ignored-and-a-good-one-is-not
      hints:
        a-forged-certificate-is-ignored-and-a-good-one-is-not:
          - Anybody can write a certificate. Who can tell you whether this one is genuine?
          - A2 wants the signature of the authority on the certificate in the message.
          - Return an empty list unless authority.verify(message.certificate()) is true.
        a-forged-certificate-casts-no-vote:
          - For which kinds of messages do you ask the authority?
          - "A2 holds for each message: Proposes, Echoes and Readies."
          - Call authority.verify at the top of handleMessage, before you look at the kind.
        a-stranger-casts-no-vote:
          - Mallory has a genuine certificate. Is she one of the n members that the thresholds are made for?
          - A1 asks for more than A2 does. Look at group.members().
          - Ignore each message whose from is not in group.members(), whatever its kind.
        a-second-certificate-is-no-second-voice:
          - One member shows two good certificates. How many votes has it cast?
          - By A1, a voice belongs to an address.
          - Remember voters by from, and not by their certificates or serials.
        a-genuine-certificate-may-belong-elsewhere:
          - The signature is right. Whose certificate is it, and for which group?
          - A2 has three conditions, and authority.verify checks only one of them.
          - Also compare certificate.holder() with from, and certificate.group() with group.name().
        a-refused-message-is-nobodys-first:
          - What has your member kept of the message that it refused?
          - By A4, the next good message of that sender is its first.
          - Check sender and certificate first, and change your fields only after that.
        any-history:
          - Find the message with an unusual sender or certificate. What would your member do without it?
          - A1 and A2 hold for each message, also for one from your own address, and after a good one of the same
            sender.
          - Compare whole addresses and names with equals. If you cache what verify says, use the whole Certificate as
            the key.

    lapse:
      category: Safety
      points: 10
      essential: expired-and-revoked-certificates-are-ignored
      hints:
        expired-and-revoked-certificates-are-ignored:
          - The authority has signed these certificates. Are they still good?
          - "A3 has two conditions: one for the clock, and one for the serial."
          - Keep the revoked serials in a set. Pass a message only if clock.instant().isBefore(expires), and its serial
            is not in the set.
        a-certificate-that-was-good-may-lapse:
          - You have accepted this certificate before. What has happened since?
          - A3 is about the moment at which a message arrives. At exactly expires, it is too late.
          - Look at the clock and at the revoked serials for each message. Only the signature may be cached.
        another-certificate-of-the-holder-is-still-good:
          - "What was revoked: the member, or one of its certificates?"
          - Read the last sentence of A3 again.
          - Remember revoked serials, and not the addresses of their holders.
        a-counted-vote-stays-counted:
          - This vote was good when it arrived. Could another member have acted on it already?
          - A4 never takes a vote back, whatever becomes of its certificate.
          - Let revoke only add the serial to a set. Do not check old votes again when you count.
        the-group-keeps-its-size:
          - Other members learn of the revocation later. What if they count with another n than you do?
          - By A5, n and f stay, and all members are still sent to.
          - Always use group.members() as it is, for the thresholds and for sending.
        votes-for-a-lapsed-origin-count:
          - Another member may have delivered this slot before the revocation. What must you do then?
          - A3 looks at the certificate of the sender. A5 says what that means for the origin.
          - Do not remember whose certificate was revoked. Check only the certificate in the message.
        a-lapsed-member-goes-on:
          - Your own certificate is revoked. Do the others know that yet, and do their messages still pass?
          - By A5, a member whose own certificate has lapsed acts as before.
          - Do not look at the expiry or the serial of own. Check only the certificates that arrive.
        any-history:
          - When does each certificate of the run expire, and which serials are revoked? Compare that with the last
            message.
          - A3 holds to the nanosecond, and for any long as a serial. By A4 and A5, nothing else changes.
          - Compare instants with isBefore, without rounding. Keep all revoked serials in a Set of Long, for ever.

    flood:
      category: Edge
      points: 10
      essential: the-last-number-is-echoed-and-the-next-is-not
      hints:
        the-last-number-is-echoed-and-the-next-is-not:
          - If each member may make two broadcasts, which numbers do they have?
          - L1 allows the numbers from 0 to maxBroadcasts - 1.
          - Ignore a message unless 0 <= slot.number() and slot.number() < group.maxBroadcasts().
        votes-have-the-same-limits:
          - Can a liar fill your memory with votes alone? What can it write into them?
          - L1 has three conditions, and holds for each kind of message.
          - At the top of handleMessage, check that the origin is a member, the number is in range, and payload.size()
            <= maxPayload.
        a-slow-member-gets-what-is-far-ahead:
          - Nobody sends these votes again. What happens if you drop them?
          - L2 allows no limit besides those of L1, and so no window of numbers.
          - Accept each number below maxBroadcasts, however far it is from those that you have seen.
        what-is-beyond-the-limits-takes-no-memory:
          - Your member answers none of these messages. What does it store of them?
          - L1 is there to bound your memory. Look at where you create the entry for a slot.
          - Check the limits before you call computeIfAbsent or put.
        any-history:
          - Look at the slots and payloads of the run. Is the last message within the limits, and what came before it?
          - L1 is exact for any long and any payload. By L2, nothing is forgotten, however many slots there are, or how
            old.
          - Do not cast a number to int before you check it. Use the Slot itself as a key, and never remove a slot from
            your map.

    liars:
      category: Expert
      points: 10
      essential: one-of-four-is-silent
      hints:
        one-of-four-is-silent:
          - Three members are left, and each threshold needs all three. Whose vote is missing?
          - G3 follows from the other rules. Look at S1 first, and then at the thresholds of Q1 and D1.
          - Send each message to yourself too, and count it when it arrives. Fix the earlier tasks first.
        a-liar-cannot-speak-for-another:
          - The origin has broadcast x. Which messages made a member believe y?
          - "G1 rests on E2, V1 and A1: only the origin proposes, and each member has one vote."
          - Ignore a Propose from anybody but the origin, repeated votes, and strangers. Deliver once, after 2f + 1
            Readies.
        two-stories-do-not-split-the-group:
          - Each half has heard its own members and the liars. How many Echoes is that, and how many are needed?
          - "G2 rests on Q1: two sets of Echoes must share an honest member."
          - Get ready only when count > (n + f) / 2 for one payload, and echo only once in a slot.
        what-one-delivers-all-deliver:
          - One member has delivered. Which Readies have reached the others, and why did they not follow?
          - G4 rests on Q2 and D1. Of 2f + 1 Readies, f + 1 reach everybody.
          - Send your own Ready after f + 1 Readies, even without any Propose or Echo. Deliver only after 2f + 1.
        any-storm:
          - Find the first member that gets ready or delivers when it should not, or fails to. Which votes did it have?
          - G1 to G4 need no code of their own. They follow if each member keeps the other rules.
          - Fix the failures of the earlier tasks first. Their runs are shorter, and name the rule.

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  honest-broadcasts-are-delivered:
    says: what an honest member broadcasts, all honest members deliver
    hints:
      - Follow the broadcast in the replay. At which step do the honest members stop, and which vote is missing there?
      - The faulty members need not help, so each honest vote counts. Look at S1, E1 and V2, and at the thresholds of
        Q1 and D1.
      - Send to all, yourself included. Echo only the origin, also after your Ready. Count the votes of each Slot, with
        or without a Propose. Among four, three votes are enough.
  honest-members-agree:
    says: honest members never deliver different payloads in a slot
    hints:
      - Two payloads were delivered. How many different members had echoed each of them?
      - Q1 lets only one payload win, if each honest member echoes once (E2), and each member has one vote (V1, V2).
      - Get ready only when count > (n + f) / 2 for one payload, and not with >=. Join at f + 1 Readies, and deliver
        at 2f + 1.
  all-deliver-or-none:
    says: if one honest member delivers, all honest members do
    hints:
      - One member has delivered. Which Readies did it have, and which of them have reached the others?
      - Of the 2f + 1 Readies of D1, only f + 1 are sure to reach everybody. Q2 does the rest, if Q1 has let only one
        payload win.
      - Deliver at 2f + 1 Readies for one payload, and no sooner. Send your own Ready to all at f + 1 Readies, or when
        the Echoes are more than (n + f) / 2.
  nothing-is-invented-or-repeated:
    says: nothing is delivered twice, or in the name of an honest member that did not broadcast it
    hints:
      - Find the delivery that is too many. Which messages led to it, and who sent them?
      - Only the origin proposes (E2). Only members vote (A1), once each (V1). f Readies may all be lies (Q2). A slot is
        delivered once (D2).
      - Keep the voters' addresses in a set, and ignore strangers. Join at f + 1 Readies for one payload. Remember for
        ever that a slot is delivered.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: 2f + 1 Echoes are enough, whatever n is
    rule: Q1
    symptomIn: [ready.five-of-thirteen-echoes-are-too-few]
  B:
    name: messages are counted, not members
    rule: V1
    symptomIn: [ready.three-echoes-of-one-member-are-one-vote, deliver.two-readies-of-one-member-are-one-vote]
  C:
    name: f + 1 Readies are not joined
    rule: Q2
    symptomIn: [deliver.two-readies-of-four-are-joined]
  D:
    name: strangers vote
    rule: A1
    symptomIn: [admit.a-stranger-casts-no-vote]
  E:
    name: signatures are not verified
    rule: A2
    symptomIn: [admit.a-forged-certificate-casts-no-vote]
