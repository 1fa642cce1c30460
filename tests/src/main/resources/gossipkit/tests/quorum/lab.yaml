# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: quorum
place: 9
title: A broadcast on which all honest members agree, although some members lie
hours: {pass: 4, all: 6}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.quorum.simulation.QuorumSimulation

# In percent of the points. Nobody passes with one of the classic mistakes.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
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
    Q1: with more than (n + f) / 2 Echoes for a payload (a quorum), a member sends a Ready for it to all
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
    G1: no sound member delivers twice in a slot, or delivers for a sound origin what that did not broadcast (integrity)
    G2: no two sound members deliver different payloads in a slot (consistency)
    G3: what a sound member proposes, all sound members deliver (validity)
    G4: what one sound member delivers, all sound members deliver (totality)
  clauses:
    S1.one-send-to-each:
      says: a message to all is exactly one Send to each member, this member included
      hints:
        - Look at the loop that sends to all. Does it make one Send for each address in group.members(), also for your
          own?
        - S1 counts n Sends. Compare the receivers under "found" with the members of the group.
        - Return one Send for each address in group.members(). Leave nobody out, and add nobody.
    S1.own-certificate:
      says: each message that a member sends has that member's own certificate
      hints:
        - Look at where you build the message that you send. Which certificate do you put into it?
        - By S1, a message shows the certificate of its sender. The certificate of an arriving message is not yours.
        - Build each message as new QuorumMessage(kind, slot, payload, own).
    S1.own-vote-on-arrival:
      says: a member's own Echo counts only when it arrives, and a Propose is no vote
      hints:
        - Without the Propose, this failure goes away. Do you add a vote to the Echoes when you handle a Propose?
        - By S1, your own Echo travels like any other message. Count it only when it arrives.
        - When a Propose arrives, only send the Echo. Count nothing there.
    B1.a-propose:
      says: broadcast returns a Propose for all members
      hints:
        - Look at what broadcast returns for this payload. Why is there no message of the kind PROPOSE?
        - By B1, each payload within the limits is sent, also an empty one, and one that was sent before.
        - Send new QuorumMessage(Kind.PROPOSE, new Slot(own.holder(), number), payload, own) to each member.
    B1.next-slot:
      says: the Propose has the payload, this member's address and the next number, beginning with 0
      hints:
        - Compare the slot and the payload under "expected" and "found". Where does your number start, and when does it
          change?
        - By B1, the first broadcast has the number 0, and each broadcast that is sent adds one. Nothing else changes
          the number.
        - Keep the next number in a field that starts at 0. Use new Slot(own.holder(), number), and then add one.
    B1.only-broadcast-proposes:
      says: only broadcast returns a Propose or a Refuse
      hints:
        - Look at what handleMessage returns. Which kind does the message have, or why is there a Refuse?
        - B1 and B2 are about broadcast only. E1, Q1 and Q2 say what handleMessage sends.
        - Answer a Propose with Kind.ECHO. For a message that you ignore, return an empty list.
    B2.too-large:
      says: broadcast returns one Refuse, and nothing else, if the payload has more than maxPayload bytes
      hints:
        - Look at how broadcast measures the payload. Do you compare its bytes with group.maxPayload()?
        - B2 refuses each payload with more than maxPayload bytes. A character may take several bytes.
        - If payload.size() > group.maxPayload(), return List.of(new Refuse()).
    B2.no-number-left:
      says: broadcast returns one Refuse, and nothing else, when maxBroadcasts numbers are used
      hints:
        - Look at how broadcast compares the next number with group.maxBroadcasts(). Which is the last number that it
          may use?
        - By B2, the numbers go from 0 to maxBroadcasts - 1.
        - If the next number is group.maxBroadcasts() or more, return List.of(new Refuse()).
    B2.no-other-refusal:
      says: broadcast sends each payload of at most maxPayload bytes, until maxBroadcasts numbers are used
      hints:
        - Your broadcast refuses too much. Look at the conditions before your Refuse. Which of them is true in the last
          call?
        - B2 allows an empty payload, and one of exactly maxPayload bytes. The last number is maxBroadcasts - 1.
        - Refuse only if payload.size() > maxPayload, or if the next number equals maxBroadcasts.
    B2.a-refusal-uses-no-number:
      says: a broadcast that is refused uses no number
      hints:
        - Without the payload that is too large, this failure goes away. Does broadcast change the number before it
          checks the size?
        - By B2, the broadcast after a Refuse gets the number that the refused one would have had.
        - Check both limits first. Add one to the number only when you send.
    E1.first-propose-is-echoed:
      says: the first Propose in a slot from its origin is answered by an Echo
      hints:
        - Your member sends no Echo for a good Propose. Which condition in handleMessage stops it?
        - E1 holds for each origin, also for your own address, and for each payload. A1 to A3 and L1 let this message
          pass.
        - If from.equals(slot.origin()) and you have not echoed in this slot, send an Echo to all.
    E1.same-payload-to-all:
      says: the Echo has the slot and the payload of the Propose, and goes to all members
      hints:
        - Compare the Echo under "found" with "expected". Who gets it, and which slot and payload does it have?
        - By E1, each member needs your Echo, and not only the origin.
        - Send new QuorumMessage(Kind.ECHO, message.slot(), message.payload(), own) to each address in group.members().
    E1.each-slot:
      says: each slot gets an Echo of its own
      hints:
        - Without the messages in other slots, this failure goes away. What is the key under which you remember an Echo?
        - E1 holds for each slot, in any order. Two slots are the same only if both origin and number are equal.
        - Use the whole Slot as the key of your map, and not its origin, its number, a text or a hash code.
    E1.whatever-votes-came:
      says: the first Propose is echoed whatever votes came before, also after this member's Ready
      hints:
        - Without the earlier votes, this failure goes away. Does your Echo depend on a flag or an entry that a vote
          sets?
        - By E1, Echo and Ready are independent steps. Other members may still need your Echo.
        - Use one flag for the Echo and another for the Ready. Set the flag of the Echo only when you echo.
    E1.only-a-propose-is-echoed:
      says: a member sends an Echo only in answer to a Propose
      hints:
        - The last call is no Propose. Why does your member send a message of the kind ECHO?
        - Only E1 sends an Echo. Q1 and Q2 send a Ready.
        - Look at message.kind() first. After enough votes, send Kind.READY.
    E2.one-echo-in-a-slot:
      says: a member echoes only once in a slot, and ignores each later Propose there
      hints:
        - Your member echoes twice in one slot. Where do you remember that you have echoed, and do you look there first?
        - E2 ignores a later Propose, whatever its payload. Else an origin that equivocates gets your Echo for both
          payloads.
        - Keep one flag for each Slot, not for each payload. Set it when you echo, and never clear it.
    E2.only-the-origin-proposes:
      says: a Propose is ignored if its sender is not the origin of its slot
      hints:
        - Look at how you handle a Propose. Do you compare from with the origin of the slot?
        - By E2, no member can propose in the name of another. An address is a host and a port.
        - Ignore a Propose unless from.equals(message.slot().origin()).
    E2.ignored-is-not-first:
      says: after a Propose that is not from the slot's origin, the origin's Propose is still echoed
      hints:
        - Without the Propose that must be ignored, this failure goes away. Do you mark the slot before you check the
          sender?
        - By E2, that Propose changes nothing. The next one from the origin is the first.
        - Compare from with slot.origin() first. Mark the slot as echoed only after that.
    V1.a-copy-is-no-vote:
      says: a vote that arrives again is not counted again
      hints:
        - One member sends the same vote more than once, and that changes your result. Do you count messages, or
          different senders?
        - V1 counts each member once for each slot and kind. A liar can repeat itself, and so can the network.
        - Keep a set of voters for each slot and kind. Count a vote only if its sender is new in that set.
    V1.the-first-vote-stays:
      says: a member's later vote for another payload is ignored, and changes nothing
      hints:
        - One member votes for two payloads in one slot. What does your class do with the second vote, and with the
          first?
        - By V1, the first vote stays and the second is ignored. The sender keeps its voice in all other votes.
        - Keep one set of voters for all payloads of a slot and kind. If the sender is in it, return without any change.
    V2.slots-apart:
      says: each slot has its own votes
      hints:
        - Without the messages in other slots, this failure goes away. Which of your counts, sets or flags do two slots
          share?
        - V2 counts in each slot separately. Two slots are the same only if both origin and number are equal.
        - Keep all state of a slot in one object, in a map whose key is the whole Slot.
    V2.kinds-apart:
      says: Echoes and Readies are counted separately
      hints:
        - Without the votes of the other kind, this failure goes away. Do Echoes and Readies share a count, a set or a
          condition?
        - By V2, a member has one Echo and one Ready in a slot. Q1 looks only at Echoes. Q2 and D1 look only at Readies.
        - Give each slot two sets of voters and two tables of counts, one for each kind.
    V2.payloads-apart:
      says: each payload has its own count, and payloads are the same only if their bytes are
      hints:
        - Without the votes for other payloads, this failure goes away. How do you keep the votes of different payloads
          apart?
        - V2 counts each payload separately, however many there are. Different bytes can have the same text or hash
          code.
        - Count in a Map with the Bytes as the key. Use the count and the payload of the vote that has just arrived.
    V2.whatever-was-proposed:
      says: votes count whether or not a Propose has arrived, and whatever it said
      hints:
        - Your result depends on the Propose of this slot. Where does your counting use the Propose, or wait for it?
        - By V2, a Propose is no vote, and does not decide which votes count. It may come late, or never.
        - Create the state of a slot for any kind of message. Use the payload of the vote that has just arrived.
    Q1.enough-echoes:
      says: as soon as a payload has more than (n + f) / 2 Echoes, a member sends a Ready for it
      hints:
        - The Echo quorum is complete, and the expected Ready is missing. Work out your threshold for this n and f.
          Which Echoes do you count?
        - Q1 needs the smallest whole number above (n + f) / 2. Your own Echo counts when it arrives.
        - Count the new Echo first. If count > (n + f) / 2, send Kind.READY with this slot and payload to all.
    Q1.not-before:
      says: Echoes bring a Ready only when a payload has more than (n + f) / 2 of them
      hints:
        - Your member sends its Ready too early. Work out your threshold for Echoes with this n and f. Is it lower than
          in "expected"?
        - The quorum of Q1 depends on n and on f. It is 2f + 1 only if n is 3f + 1. Exactly (n + f) / 2 is too few.
        - Send the Ready only if count > (n + f) / 2, with n = group.members().size() and f = group.faults().
    Q2.enough-readies:
      says: as soon as a payload has f + 1 Readies, a member sends its own Ready for it
      hints:
        - Look at how you handle a Ready. Do you send your own Ready at f + 1 of them, also without any Echo?
        - Q2 is a second way to your Ready. One of these f + 1 members is honest. If f is 0, Q2 and D1 apply in the same
          call.
        - If the count of Readies is above group.faults(), send your Ready for this payload, unless you have sent one in
          this slot.
    Q2.not-before:
      says: Readies bring a member's own Ready only when a payload has f + 1 of them
      hints:
        - Your member joins too early. With which number do you compare the count of Readies before you send your own?
        - Q2 needs f + 1 Readies, because f of them may all be lies.
        - Join only if the count of Readies for this payload is greater than group.faults().
    Q3.one-ready:
      says: a member sends only one Ready in a slot
      hints:
        - Your member sends a second Ready. Where do you remember the first, and does each place that sends a Ready
          check and set that flag?
        - Q3 allows one Ready in a slot, however many votes follow, and for whichever payload.
        - Keep one flag in each slot. Send each Ready through one method that checks it and sets it.
    Q3.one-ready-for-both-rules:
      says: a member that has joined f + 1 Readies sends no second Ready for Echoes
      hints:
        - Without the earlier Readies, your member sends no second Ready. Do both ways check and set the same flag?
        - Q3 covers Q1 and Q2 together. It allows one Ready in a slot.
        - Let both rules call one method, which checks and sets one flag of the slot.
    D1.enough-readies:
      says: as soon as a payload has 2f + 1 Readies, a member delivers it
      hints:
        - The Ready quorum is complete, and the expected Deliver is missing. Work out your threshold for this f. Can an
          earlier branch skip it?
        - D1 does not depend on n. If f is 0, one Ready fulfils Q2 and D1 in the same call.
        - Test f + 1 and 2f + 1 with two ifs, not with else if. At 2f + 1, add new Deliver(slot, payload) to your list.
    D1.not-before:
      says: a member delivers a payload only when it has 2f + 1 Readies
      hints:
        - Your member delivers too early. With which number do you compare the count of Readies, and which Readies are
          in that count?
        - D1 needs 2f + 1 Readies that have arrived. Your own Ready counts only when it arrives.
        - Deliver only if the count of Readies for this payload is greater than 2 * group.faults().
    D1.only-readies-deliver:
      says: only Readies lead to a delivery
      hints:
        - The last call is no Ready. Why does your member deliver there?
        - By D1, Echoes deliver nothing. You cannot know that any other member has seen them.
        - After enough Echoes, only send your Ready. Deliver when 2f + 1 Readies have arrived.
    D2.one-delivery:
      says: a member delivers only once in a slot
      hints:
        - Your member delivers twice. Where do you remember the first delivery, and can that be lost?
        - D2 allows one delivery in a slot, even if more votes come, or all of them come again.
        - Keep a flag in each slot that says that it is delivered. Check it, set it, and never remove it.
    D2.slots-do-not-wait:
      says: a slot is delivered without waiting for lower numbers
      hints:
        - With the number 0, your class delivers. Does a delivery wait for an earlier slot?
        - By D2, no rule puts the slots in order. An earlier slot may never be complete.
        - Deliver a slot as soon as it has 2f + 1 Readies, whatever its number is.
    A1.sender-is-a-member:
      says: a message is ignored if its sender is not a member of the group
      hints:
        - A message from a stranger has an effect. Do you look for from in group.members(), for each kind of message?
        - By A1, a good certificate is not enough. An address is a host and a port.
        - At the top of handleMessage, return an empty list unless group.members().contains(from).
    A1.one-voice:
      says: a member has one voice, with whichever of its good certificates
      hints:
        - One member shows two good certificates. Do you remember voters by their address, or by their certificate?
        - By A1, a voice belongs to an address. A member may show any good certificate, but votes only once.
        - Remember voters by from, and not by certificates or serials. Do not bind an address to one certificate.
    A2.signature:
      says: a message is ignored if the authority has not signed its certificate
      hints:
        - A forged certificate has an effect. Do you call authority.verify for this message, or skip it in some case?
        - A2 holds for each message of each kind. A forged certificate can have the holder and the serial of a genuine
          one.
        - Ignore a message unless authority.verify(message.certificate()) is true. If you cache that, use the whole
          Certificate as the key.
    A2.group:
      says: a message is ignored if its certificate is for another group
      hints:
        - A genuine certificate for another group has an effect. Do you compare the group in it with the name of yours,
          exactly?
        - A2 has three conditions, and authority.verify checks only the signature.
        - Ignore a message unless certificate.group().equals(group.name()).
    A2.holder:
      says: a message is ignored if its sender is not the holder of its certificate
      hints:
        - A sender shows a genuine certificate of another address. Do you compare its holder with from?
        - A2 has three conditions, and authority.verify checks only the signature. Anybody can copy a certificate.
        - Ignore a message unless certificate.holder().equals(from).
    A3.expiry:
      says: a message is ignored from the instant at which its certificate expires
      hints:
        - An expired certificate has an effect. Do you compare the clock with expires for each message, and what if they
          are equal?
        - By A3, the clock must be before expires when the message arrives, also if the certificate was good earlier.
        - Ignore a message unless clock.instant().isBefore(certificate.expires()). Do not round, and do not cache this.
    A3.revocation:
      says: a message is ignored if the serial of its certificate was revoked
      hints:
        - A revoked certificate has an effect. Does revoke keep each serial for ever, and do you look there for each
          message?
        - By A3, a revocation holds for any long, also for a certificate that you have accepted before, or have never
          seen.
        - Add each serial to a Set of Long, and never remove one. Ignore a message whose serial is in the set.
    A3.good-certificate-passes:
      says: a certificate passes if it has not expired and its own serial was not revoked
      hints:
        - With certificates that are far from lapsing, this failure goes away. Do you block its holder, or shorten its
          time or its serial?
        - By A3, another certificate of the same holder may still be good. A certificate is good until just before
          expires.
        - Remember revoked serials as longs, and not their holders. Compare instants with isBefore, without rounding.
    A4.refused-is-not-first:
      says: a message that does not pass changes nothing, so a later good one counts
      hints:
        - Without the message that must be ignored, this failure goes away. What does your class store of that message
          or its sender?
        - By A4, the next good message of that sender is its first. A bad message does not ban its sender.
        - Check the sender and the certificate first. Change your fields only if all checks pass.
    A4.counted-stays-counted:
      says: a vote stays counted when its certificate expires or is revoked later
      hints:
        - If the certificates of the earlier votes do not lapse, this failure goes away. Do you remove old votes, or
          check them again?
        - A4 never takes a vote back. Another member may have acted on it.
        - Let revoke only add the serial to a set. Check a certificate only when its message arrives.
    A5.the-group-stays:
      says: after an expiry or a revocation, n and f stay, and all members are still sent to
      hints:
        - Without the expiry or the revocation, this failure goes away. Does it change your list of members, or a
          threshold?
        - By A5, the group never shrinks. Other members learn of a revocation at another time.
        - Always use group.members() as it is, for the thresholds and for sending.
    A5.the-member-goes-on:
      says: a member goes on when its own certificate, the origin's or any other has lapsed
      hints:
        - Without the expiry or the revocation, this failure goes away. Do you stop because of your own certificate, or
          the origin's?
        - A3 looks only at the certificate in the message. By A5, nothing else changes.
        - Let revoke only add the serial to a set. Do not look up your own certificate or the origin of a slot in it.
    L1.origin:
      says: a message is ignored if the origin of its slot is not a member
      hints:
        - A message in the slot of a stranger has an effect. Do you check slot.origin() for each kind of message?
        - L1 has three conditions. The origin of a vote need not be its sender.
        - At the top of handleMessage, return an empty list unless group.members().contains(slot.origin()).
    L1.number:
      says: a message is ignored unless its number is from 0 to maxBroadcasts - 1
      hints:
        - A message with a number outside the range has an effect. Which bounds do you check for slot.number(), and as
          which type?
        - L1 has a lower and an upper bound, for each kind of message. The number is a long.
        - Ignore a message unless 0 <= slot.number() and slot.number() < group.maxBroadcasts(). Do not cast the number
          to int.
    L1.payload:
      says: a message is ignored if its payload has more than maxPayload bytes
      hints:
        - A payload that is too large has an effect. Does handleMessage check the size, for each kind of message?
        - L1 holds for arriving messages too. A liar does not use your broadcast.
        - Ignore a message if message.payload().size() > group.maxPayload().
    L1.ignored-is-not-first:
      says: a message beyond the limits changes nothing, so a later good one counts
      hints:
        - Without the message beyond the limits, this failure goes away. Do you check its origin, number and size before
          you store anything?
        - By L1 and A4, such a message is no vote, and does not ban its sender.
        - Check the three limits at the top of handleMessage, with the number as a long. Change your fields only after
          that.
    L1.nothing-is-stored:
      says: a member stores nothing for a slot beyond the limits
      hints:
        - Your member grows with each slot beyond the limits. Do you create the entry of a slot before you check them?
        - L1 is there to bound your memory. A liar can invent any number of slots.
        - Check the limits before you call computeIfAbsent or put.
    L2.no-other-limit:
      says: each message within the limits of L1 counts, also at a limit or far ahead
      hints:
        - With low numbers, small payloads and usual limits, this failure goes away. Where do you compare or compute
          with a number, a size or a limit?
        - L1 allows the number maxBroadcasts - 1, and exactly maxPayload bytes. L2 allows no window of numbers. A limit
          may be Integer.MAX_VALUE.
        - Accept each number below maxBroadcasts, and each size up to maxPayload. Use the Slot itself as a key.
    L2.nothing-is-forgotten:
      says: a member keeps each slot, however many slots follow, and however much time passes
      hints:
        - Does your class lose or mix up what it knew of a slot? Do you remove slots, limit their number, or let two
          share a key?
        - By L2, an open slot keeps its votes, and a delivered slot never begins anew.
        - Keep each slot in a map with the whole Slot as the key. Never remove one without remembering its name.
    R1:
      says: a call with null throws NullPointerException, and changes nothing
      hints:
        - Look at the call with null. Does the method return, or change a field, before it uses that argument?
        - R1 holds for each argument, also when the call would be ignored or refused for another reason.
        - Begin broadcast and handleMessage with Objects.requireNonNull for each argument.
    R2:
      hints:
        - Look at the lists that you return. Do you keep and reuse one, or does its order come from a hash set or a
          static field?
        - By R2, the caller owns the list that it gets. Set.copyOf and identity hash codes give another order on another
          JVM.
        - Return a new list from each call, in the order of group.members(). Keep all state in the fields of the object.
    G1.no-duplication:
      says: no sound member delivers twice in a slot (integrity)
      hints:
        - One member delivers twice. Where do you remember the first delivery, and can that be lost?
        - G1 rests on D2. Votes still arrive after a delivery, and some arrive twice.
        - Keep a flag in each slot that says that it is delivered. Check it, set it, and never remove it.
    G1.integrity:
      says: no sound member delivers for a sound origin what that did not broadcast (integrity)
      hints:
        - Find the first Echo or Ready of a sound member for the false payload. Which messages made your class send it?
        - G1 rests on E2, V1, A1 and Q2. Only the origin proposes, each member has one vote, and f Readies may all be
          lies.
        - Ignore a Propose from anybody but the origin, repeated votes, and strangers. Join at f + 1 Readies, and
          deliver at 2f + 1.
    G2:
      hints:
        - Two payloads are delivered. How many different members had echoed each of them when your class sent its Ready?
        - G2 rests on Q1, E2 and V2. Two Echo quorums must share an honest member, which echoes only once.
        - Get ready only when count > (n + f) / 2 for one payload. Join at f + 1 Readies, and deliver at 2f + 1.
    G3.validity:
      says: what a sound member proposes, all sound members deliver (validity)
      hints:
        - Follow the broadcast through Propose, Echo and Ready. At which step does a sound member stop, and which vote
          does it lack?
        - G3 follows from the other rules. The faulty members need not help, so each sound vote counts, your own too
          (S1).
        - Fix the failures of the earlier tasks first. Their runs are shorter, and name the cause.
    G3.comes-to-rest:
      says: a group sends only a bounded number of messages in a slot
      hints:
        - Your members answer each other without end. Which message do you send more than once in a slot?
        - E2 allows one Echo in a slot, and Q3 one Ready.
        - Keep a flag for the Echo and one for the Ready in each slot. Check and set it before you send.
    G4:
      hints:
        - One member has delivered. How many Readies did it have, and why did the others not send theirs?
        - G4 rests on Q2 and D1. Of 2f + 1 Readies, f + 1 reach everybody.
        - Send your own Ready after f + 1 Readies, even without any Propose or Echo. Deliver only after 2f + 1.
  items:

    propose:
      category: Basic
      points: 10
      essential: the-first-broadcast-is-a-propose-with-number-zero

    echo:
      category: Core
      points: 10
      essential: the-first-story-is-echoed-and-the-second-is-not
      hints:
        members-made-alike-act-alike: This check gives the same calls to two members, and compares what they return.

    ready:
      category: Core
      points: 20
      essential: three-of-four-echoes-bring-a-ready

    deliver:
      category: Core
      points: 20
      essential: three-readies-for-one-payload-deliver-it

    admit:
      category: Safety
      points: 10
      essential: a-forged-certificate-is-ignored-and-a-good-one-is-not

    lapse:
      category: Safety
      points: 10
      essential: expired-and-revoked-certificates-are-ignored

    flood:
      category: Edge
      points: 10
      essential: the-last-number-is-echoed-and-the-next-is-not

    liars:
      category: Expert
      points: 10
      essential: one-of-four-is-silent

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  honest-broadcasts-are-delivered:
    says: what an honest member broadcasts, all honest members deliver (validity)
    with: [lapse, flood]
    dependsOn: [B1.a-propose, B2.no-other-refusal, D1.enough-readies, D2.slots-do-not-wait, A3.good-certificate-passes,
      A5, L2, G3.validity]
    hints:
      - Follow the broadcast in the replay. At which step do the honest members stop, and which vote is missing there?
      - The faulty members need not help, so each honest vote counts. Look at S1, E1 and V2, and at the thresholds of
        Q1 and D1.
      - Send to all, yourself included. Echo only the origin, also after your Ready. Count the votes of each Slot, with
        or without a Propose. Among four, three votes are enough.
  honest-members-agree:
    says: honest members never deliver different payloads in a slot (consistency)
    with: [lapse]
    dependsOn: [E2.one-echo-in-a-slot, V1.a-copy-is-no-vote, V2.payloads-apart, Q1.not-before, A1, A5.the-group-stays,
      G2]
    hints:
      - Two payloads were delivered. How many different members had echoed each of them?
      - Q1 lets only one payload win, if each honest member echoes once (E2), and each member has one vote (V1, V2).
      - Get ready only when count > (n + f) / 2 for one payload, and not with >=. Join at f + 1 Readies, and deliver
        at 2f + 1.
  all-deliver-or-none:
    says: if one honest member delivers, all honest members do (totality)
    with: [lapse]
    dependsOn: [Q2.enough-readies, D1, A4.counted-stays-counted, A5, L2, G4,
      G2]
    hints:
      - One member has delivered. Which Readies did it have, and which of them have reached the others?
      - Of the 2f + 1 Readies of D1, only f + 1 are sure to reach everybody. Q2 does the rest, if Q1 has let only one
        payload win.
      - Deliver at 2f + 1 Readies for one payload, and no sooner. Send your own Ready to all at f + 1 Readies, or when
        the Echoes are more than (n + f) / 2.
  nothing-is-invented-or-repeated:
    says: nothing is delivered twice, or in the name of an honest member that did not broadcast it (integrity)
    with: [lapse]
    dependsOn: [E2.only-the-origin-proposes, V1.a-copy-is-no-vote, V2.payloads-apart, Q2.not-before, D1.not-before,
      D2.one-delivery, A1, A5.the-member-goes-on, L2.nothing-is-forgotten, G1]
    hints:
      - Find the delivery that is too many. Which messages led to it, and who sent them?
      - Only the origin proposes (E2). Only members vote (A1), once each (V1). f Readies may all be lies (Q2). A slot is
        delivered once (D2).
      - Keep the voters' addresses in a set, and ignore strangers. Join at f + 1 Readies for one payload. Remember for
        ever that a slot is delivered.
  a-broadcast-costs-few-messages:
    says: a broadcast costs few messages (message complexity)
    dependsOn: [E1.only-a-propose-is-echoed, E2.one-echo-in-a-slot, Q3, G3.comes-to-rest]
    hints:
      - Follow one member in the replay. Which of its messages do the rules not ask for?
      - E2 allows one Echo in a slot, and Q3 one Ready, however many votes follow.
      - Keep a flag for the Echo and one for the Ready in each slot. Check and set it before you send.
  bad-certificates-are-refused:
    says: what is proposed without a valid certificate of its sender is never delivered (authentication)
    with: [lapse]
    dependsOn: [A1.sender-is-a-member, A2, A3.expiry, A3.revocation]
    hints:
      - Find the first message with an unusual certificate in the replay. Why did its receiver act on it?
      - Each message must pass A2, and from task 6 on also A3, whatever its kind and whatever its sender showed before.
      - Ignore a message unless authority.verify accepts its certificate, the holder is from, and the group is yours.

# No classic mistake shows only because another task was skipped.
needs: {}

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
