# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants. After a change here, "grading/kit batch" calculates new scores from
# the saved results: it does not run the submissions again.

id: swim
place: 2
title: Cluster membership and failure detection with SWIM
hours: {pass: 5, all: 10}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.swim.simulation.SwimSimulation

# In percent of the points. Nobody passes with a broken guarantee, or with one of the classic mistakes.
passMark: 70

# The exercise itself: 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
exercise:
  class: GossipProtocol
  implements: gossipkit.swim.MembershipProtocol
  queries: [aliveMembers, allMembers, clusterSize, isAlive, metadata]
  # Checks call it after most other calls, so its result comes along with them. It changes nothing.
  view: allMembers
  determinism:
    rule: D1
    check: probe_cycle.same-inputs-give-same-actions
  constructor:
    - gossipkit.swim.MemberId
    - gossipkit.net.Address
    - gossipkit.swim.GossipConfig
    - java.util.random.RandomGenerator
    - java.time.InstantSource
  rules:
    V1: allMembers() returns this member and all that it remembers, sorted by id; aliveMembers(), clusterSize() and
      isAlive() count ALIVE members only
    V2: "a new member knows only itself: ALIVE, incarnation 0, no metadata, nothing queued"
    M1: a claim replaces what a member believes if and only if its (incarnation, state) is greater; ALIVE < SUSPECT <
      DEAD < LEFT
    M2: "the winning claim replaces everything: state, incarnation, address and metadata; lastUpdate becomes now"
    M3: a claim that does not win changes nothing, causes no action, and is not passed on
    M4: a winning claim is queued; if it changes the state, exactly one MembershipChange reports it; an unknown member
      that is DEAD or LEFT is only remembered
    M5: a claim with an incarnation above Long.MAX_VALUE / 2 is ignored; one at exactly that value counts
    M6: a member that has been DEAD or LEFT for longer than deadRetention is forgotten at the next tick, not earlier
    S1: >-
      a member refutes a claim that it is SUSPECT, DEAD or LEFT at incarnation c >= its own: it announces ALIVE at c +
      1, with all its metadata
    S2: the refutation goes to the address that the claim came from
    S3: a member ignores a claim about itself at an incarnation lower than its own
    S4: a member also refutes ALIVE about itself at a higher incarnation or with other content; it ignores an identical
      claim
    S5: a member's incarnation never decreases, and only the member itself raises it
    S6: a member never believes itself SUSPECT or DEAD
    P1: "a tick pings exactly one member: the next in a shuffled list, which is shuffled again after each pass"
    P2: the sequence numbers of a member's Pings strictly increase
    P3: a Ping is answered at once with an Ack that has its seq, sent to the address that the Ping came from
    P4: if no Ack comes within probeTimeout, min(indirectProbes, candidates) PingReqs with the seq of the Ping go to
      distinct other ALIVE members
    P5: if no Ack comes within probeInterval, the target is suspected once, at the incarnation believed when the Ping
      was sent
    P6: only an Ack with the seq of an open probe, from the target of that probe, ends it
    P7: a relay pings the target with a seq of its own, and forwards the target's Ack with the requester's seq
    P8: a member forgets a probe or a relayed Ping when the Ack comes, or within two periods
    T1: "a member's own probing never takes another one from ALIVE directly to DEAD: it is SUSPECT in between"
    T2: "a timer fires when a suspicion ends: after probeTimeout x suspicionMultiplier x ceil(log2(n + 1))"
    T3: if the member is still SUSPECT at that incarnation when its suspicion ends, it becomes DEAD; otherwise nothing
      happens
    T4: hearing the same suspicion again does not restart it
    T5: unknown, out-of-date and repeated timer names do nothing
    T6: an Ack alone does not end a suspicion; every Ping to a suspect carries the suspicion, so that it can refute
    T7: an Ack or Sync to a member believed SUSPECT, DEAD or LEFT carries that claim
    G1: a message carries at most maxPiggyback updates, one for each member, each as believed now; a Sync carries the
      whole view
    G2: a queued update is sent 3 x ceil(log2(n + 1)) times, then removed; what does not fit into a message stays queued
    G3: while updates are queued, a tick contacts min(fanout, candidates) distinct members in all; no Gossip is empty
    G4: a member announces its own news at once, with Gossip to min(fanout, candidates) distinct ALIVE or SUSPECT others
    G5: one call sends at most one message to each address, none to the member itself, and only answers to DEAD or LEFT
      members
    G6: "when nothing is new, a cluster is quiet: one Ping and one Ack for each member and period"
    J1: bootstrap sends a SyncRequest with the member's own claim to each distinct seed except itself
    J2: a SyncRequest is answered with a Sync, whoever sent it
    K1: updateMetadata stores the pair, raises the incarnation, and announces the new claim
    L1: leave raises the incarnation and announces LEFT; after that, leave, updateMetadata and bootstrap do nothing
    L2: after leave, ticks do nothing, Pings are answered with LEFT, and the member never claims to be ALIVE again
    L3: a member that left or died comes back with a higher incarnation
    R1: no call throws for well-formed arguments; a null argument throws NullPointerException and changes nothing
    R2: what a call returns or sends does not change later, and changing it does not change the member
    D1: the same constructor arguments, random numbers and calls give equal actions
  # What a failure can blame. The hints of a clause are true of every run that breaks it.
  clauses:
    V1.sorted-by-id:
      says: allMembers() has each member once, sorted by id
      hints:
        - "Look at allMembers(): does it sort all members by id, yourself included?"
        - Check the collection that holds your view, and where your own entry is added to the result (V1).
        - Put yourself and the others into one list, and sort it with the compareTo of MemberId. So node10 comes before
          node2.
    V1.alive-members:
      says: aliveMembers(), clusterSize() and isAlive() use exactly the members of allMembers() whose state is ALIVE, in
        the same order
      hints:
        - Look at the query that is named above. Which states does it count, and what does it do for yourself and for an
          unknown member?
        - Compare its result with allMembers(). SUSPECT is not ALIVE here, although n counts it (V1).
        - aliveMembers() is allMembers() filtered by state == ALIVE. clusterSize() is its size, and isAlive(id) says
          whether the id is in it.
    V1.metadata:
      says: metadata(id) returns the metadata of that member in allMembers(), and is empty only for an unknown member
      hints:
        - >-
          Look at metadata(id): what does it return for yourself, for a member that is not ALIVE, and for an unknown
          member?
        - Compare its result with the entry in allMembers() (V1). An empty map is not an empty Optional.
        - Look the member up in the same view as allMembers(), yourself included, and return its metadata whatever its
          state is.
    V1.queries-change-nothing:
      says: a query does not change the view
      hints:
        - "Look at aliveMembers(), clusterSize(), isAlive() and metadata(): does one of them add or remove an entry?"
        - Look for removeIf, computeIfAbsent or put on the collection that holds your view (V1).
        - Filter a copy of the view, and look members up with get.
    V2.knows-only-itself:
      says: "a new member knows only itself: ALIVE, incarnation 0, no metadata, lastUpdate now"
      hints:
        - Look at the own entry that your constructor makes. Does allMembers() return it, with these values?
        - Check its state, incarnation, address and lastUpdate, and that no static field keeps other members (V2).
        - "Start with one Member: selfId, ALIVE, 0, selfAddress, an empty map, and clock.instant()."
    V2.nothing-queued:
      says: the first own claim, ALIVE at incarnation 0, is sent only in Sync and SyncRequest
      hints:
        - Where does your own claim get into this message? Look for code that queues it or adds it although it has not
          changed.
        - Check the constructor, bootstrap, tick, and the merging of a claim about yourself (V2).
        - "Queue your own claim only when it changes: in a refutation, in updateMetadata and in leave."
    M1.new-member-is-stored:
      says: every claim about an unknown member wins, and the member is added to the view
      hints:
        - Look at how handleMessage merges the updates of this kind of message. Is each of them merged, also for an
          unknown member?
        - Check that the merge runs for every kind of message, before any return, and that its loop does not end early
          (M1).
        - First merge all updates(), one after another. If you have no entry for the id, store the claim.
    M1.greater-claim-wins:
      says: a claim with a greater (incarnation, state) replaces the entry in the view; ALIVE < SUSPECT < DEAD < LEFT
      hints:
        - Does your merge store a claim that wins? Look at how it compares two claims, and whether it reaches this
          update of this kind of message.
        - Compare the incarnations first, as long values, and then the states. Look for a return that skips updates
          (M1).
        - Store the claim if claim.supersedes(held.toUpdate()). Do this for each update of every message.
    M1.other-claim-loses:
      says: a claim whose (incarnation, state) is not greater does not replace the entry in the view
      hints:
        - Can your merge store a claim that does not win? Look at how it compares the incarnation and the state of
          two claims.
        - No state wins at a lower incarnation. At the same incarnation, ALIVE < SUSPECT < DEAD < LEFT (M1).
        - Store a claim about a known member only if claim.supersedes(held.toUpdate()).
    M1.stored-as-claimed:
      says: after a message, the view has the state and the incarnation of the greatest claim about each member
      hints:
        - Look at the entry that handleMessage stores. Does it take both the state and the incarnation from the winning
          claim?
        - Look for a field that is kept, raised or converted (M1, M2).
        - Build the new Member from the id, state, incarnation, address and metadata of the winning claim, and change no
          other entry.
    M1.views-converge:
      says: when the network works again, all running members believe each other ALIVE, and nobody believes a crashed
        member ALIVE
      hints:
        - >-
          This check sees only the outcome in a cluster. Follow the last claims about that member: which one is not
          sent, not merged or not refuted?
        - Look at your merge (M1), at what it queues (M4), and at what you tell a member that you suspect (T6, T7).
        - Views converge if each winning claim is stored and queued, each suspect is told of its suspicion, and each
          suspect refutes.
    M2.address-and-metadata:
      says: the winning claim also replaces the address and the metadata
      hints:
        - Look at the entry that your merge stores for a winning claim. Where do its address and its metadata come from?
        - "Check each branch of the merge: for a known and an unknown member, and for each state (M2)."
        - Take both from the claim. Do not keep the old values, do not mix the two maps, and do not use the address of
          the sender.
    M2.last-update:
      says: lastUpdate is the time at which the claim about that member last changed
      hints:
        - Look at where you set lastUpdate. Is it read from the clock each time the entry changes, and at no other time?
        - Check the merge, your own changes to SUSPECT and DEAD, your refutation, and what an Ack or a query does (M2).
        - Store clock.instant() in the entry when its claim changes, and return that stored value.
    M2.content-stays:
      says: only a winning claim changes the address or the metadata of a member
      hints:
        - Look at the entry that this call builds for that member. Does it copy the address and the metadata of the old
          entry?
        - Check your own changes to SUSPECT and DEAD, and any code that uses the address of a sender (M2).
        - When you change the state yourself, copy all other fields from the entry that is in your view now.
    M3.loser-changes-nothing:
      says: a claim that does not win changes nothing, not even lastUpdate
      hints:
        - Look at your merge for a claim that equals the entry in the view, or is older. Does it still write something?
        - Check for >= in place of > in the comparison, and for fields that are set before the comparison (M3).
        - If the claim does not supersede the entry, go on with the next claim, and store nothing.
    M3.loser-is-not-passed-on:
      says: a claim that does not win is not queued and not sent
      hints:
        - Look at where your merge queues a claim. Does it also queue one that is older than the entry in the view, or
          equal to it?
        - Check whether the claim is queued before the comparison, or outside the branch in which it wins (M3).
        - Queue a claim only in the branch that also stores it.
    M4.winner-is-queued:
      says: a claim that wins is queued, and so is a change that the member makes itself
      hints:
        - >-
          Find the call that put this update into the view: does that code also put it into the
          queue?
        - Check the merge for each kind of message and claim, and your own changes to SUSPECT and DEAD (M4).
        - Store and queue in one method, and use it for every change. Leave out only a member that was DEAD or LEFT when
          you first heard of it.
    M4.change-is-reported:
      says: each change of the state of another member is reported with a MembershipChange
      hints:
        - Look at the code that changes this state in the last call. Does it add a MembershipChange, and does the call
          return it?
        - Check new members, each kind of message, and your own changes to SUSPECT and DEAD (M4).
        - Whenever a stored claim has another state than the entry before it, add one MembershipChange to the actions of
          that call.
    M4.report-fields:
      says: a MembershipChange has the state before the change, or an empty one for an unknown member, and the state
        after it
      hints:
        - Look at where you build the MembershipChange. Where do oldState and newState come from?
        - Check whether you read the old state after you have stored the new one (M4).
        - Read the old entry first. oldState is its state, or empty if there is none; newState is the state of the
          claim.
    M4.reported-once:
      says: each change of state is reported only once
      hints:
        - Do two places add a MembershipChange for this change? Or is one list of actions added twice?
        - Check the merge, the code that calls it, and how the returned list is put together (M4).
        - "Report a change in one place only: where you store it."
    M4.no-other-report:
      says: a MembershipChange reports only a change of the state of another member, in the call that makes it
      hints:
        - Look at the condition under which you add a MembershipChange. Does it check that the state of another member
          really changes?
        - A higher incarnation alone, a claim that loses, your own state, and forgetting a member are not reported (M4).
        - Report only if the stored claim has another state than the entry before it. Start each call with an empty list
          of actions.
    M4.dead-stranger-is-remembered:
      says: an unknown member that is claimed to be DEAD or LEFT is added to the view
      hints:
        - Look at your merge for a DEAD or LEFT claim about an unknown member. Is it stored, and does allMembers()
          return it?
        - Without this entry, an older ALIVE claim would bring the member back (M4, V1).
        - Store the claim like any other, but do not report it and do not queue it.
    M4.dead-stranger-is-not-reported:
      says: no MembershipChange reports an unknown member that is claimed to be DEAD or LEFT
      hints:
        - Look at your merge for a DEAD or LEFT claim about an unknown member. Why does it add a MembershipChange?
        - An empty oldState goes only with ALIVE or SUSPECT. A member that you remember has an oldState (M4).
        - If you have no entry and the claim is DEAD or LEFT, store it without a report, and do not queue it.
    M4.dead-stranger-is-not-passed-on:
      says: a member that was DEAD or LEFT when first heard of is remembered, but not passed on to others, not even in a
        Sync
      hints:
        - Look at your merge for a DEAD or LEFT claim about an unknown member. Do you mark that member, and keep it out
          of this message?
        - Other DEAD and LEFT members are passed on. So you need to remember which ones you never knew before (M4).
        - Keep a set of these members. Do not queue their claims, and leave them out of a Sync to anybody else. A newer
          claim ends the mark.
    M5:
      hints:
        - Look at the start of your merge. Does it skip exactly the claims above Long.MAX_VALUE / 2, about another
          member and about yourself?
        - The test has to come before the comparison with the view, and before the refutation (M5).
        - If claim.incarnation() > Long.MAX_VALUE / 2, go on with the next claim.
    M6.forgotten-after-retention:
      says: a tick forgets each member that has been DEAD or LEFT for longer than deadRetention
      hints:
        - Look at the code in tick that forgets members. Why does it not remove this one?
        - Check that it runs in every tick, for both DEAD and LEFT, and that it measures from lastUpdate (M6).
        - At the start of each tick, remove every DEAD or LEFT member whose lastUpdate is more than deadRetention ago.
    M6.not-too-early:
      says: a DEAD or LEFT member is forgotten only by a tick, and only after more than deadRetention
      hints:
        - Look at the code that removes this member from the view. Which two times does it compare, and how?
        - At exactly deadRetention the member stays. The time counts from its lastUpdate (M6).
        - In tick, remove the member only if Duration.between(lastUpdate, now) is greater than deadRetention.
    M6.only-dead-or-left:
      says: an ALIVE or SUSPECT member is never removed from the view
      hints:
        - Look at the code that removes members from the view. Does it check the state that the member has now?
        - An old lastUpdate is normal for a running member, and a DEAD member can come back (M6, L3).
        - Remove a member only if it is DEAD or LEFT now, and has been so for longer than deadRetention.
    M6.queue-forgets-too:
      says: nothing is kept or sent about a member that is not in the view
      hints:
        - Where does this claim come from? When tick forgets a member, look at whether it also removes its queued update
          and its probes.
        - "Check every collection that has an entry for a member: the queue, the probe list, probes and timers (M6)."
        - When you forget a member, remove its update from the queue. Queue only claims that you have stored.
    S1.is-refuted:
      says: a member refutes a claim that it is SUSPECT, DEAD or LEFT at its own incarnation or a higher one
      hints:
        - >-
          Look at the condition under which a claim about yourself is refuted: which
          states, incarnations and messages pass it?
        - Check the comparison with your own incarnation, the test for your own id, and that all updates are merged
          (S1).
        - If the id equals yours, the state is not ALIVE and the incarnation is at least yours, set yours to the claimed
          one + 1.
    S1.one-above-the-claim:
      says: a refutation has the incarnation of the refuted claim + 1
      hints:
        - Look at how your refutation computes the new incarnation, and at which incarnation goes into the claim that it
          sends.
        - It depends on the claim, not on your own incarnation. One message may have several claims about you (S1).
        - Find the highest incarnation among the claims to refute, set yours to that + 1, and then build your new claim.
    S1.keeps-own-content:
      says: a refutation keeps the member's own address and all its metadata
      hints:
        - Look at the own claim that your refutation builds. Where do its address and its metadata come from?
        - The refuted claim may have other content, or none. Do not copy from it (S1).
        - Use selfAddress and the metadata that you had before. Only the incarnation and lastUpdate change.
    S1.paused-member-comes-back:
      says: a member that pauses is suspected, and is ALIVE in all views soon after it runs again
      hints:
        - >-
          This check sees only the outcome in a cluster. Which step is missing for the paused member: the suspicion,
          telling it, its refutation, or merging that?
        - Follow its claim from the failed probe (P5) to the Pings and Acks that it gets (T6, T7), and its refutation
          back (S1, S2, L3).
        - Each Ping and Ack tells the member what you believe against it. It refutes that, and ALIVE at the higher
          incarnation replaces SUSPECT and DEAD.
    S1.refutation-reaches-all:
      says: in every order of the messages, the refutation of a suspicion reaches all members
      hints:
        - This check sees only the outcome in a cluster. Does node3 raise its incarnation, does it send the new claim,
          and do the others store it?
        - Look at the refutation (S1), at its receivers (S2, G4), and at the comparison in your merge (M1).
        - The suspect sends ALIVE at the next incarnation to the sender and to other members at once. This claim wins
          over the suspicion.
    S2:
      says: >-
        a refutation goes at once to the address that the claim came from: in the answer if there is one, otherwise in a
        Gossip
      hints:
        - Look at what handleMessage sends to the address from after a refutation. Is there a message, and is your new
          claim always in it?
        - Check that you merge before you build the answer, and that your claim comes first when the message is full
          (S2, G2).
        - Put your new claim first into the message that goes to from. If this call sends nothing there, send a Gossip
          with it.
    S3:
      hints:
        - Look at the condition under which a claim about yourself is refuted. Does it compare the claim's incarnation
          with yours?
        - An earlier refutation has already answered such a claim (S3).
        - If claim.incarnation() is lower than yours, do not raise yours, queue nothing and send nothing for it.
    S4.earlier-life-is-refuted:
      says: a member refutes ALIVE about itself at a higher incarnation, or at its own with other content, and keeps its
        own content
      hints:
        - Look at your merge for an ALIVE claim about yourself. Does it compare incarnation, address and metadata, and
          then refute as for SUSPECT?
        - Such a claim is from before a restart. It must neither be ignored nor stored (S4).
        - If its incarnation is at least yours and it is not equal to your own claim, take its incarnation + 1, with
          your own address and metadata.
    S4.same-claim-is-ignored:
      says: a member ignores a claim that equals its own claim
      hints:
        - Look at the condition under which a claim about yourself is refuted. Why is it true for your own current
          claim?
        - Other members send your claim back to you all the time. Check the state, and compare with equals (S4).
        - Refute ALIVE at your own incarnation only if its address or its metadata differs from yours.
    S4.restart-raises-incarnation:
      says: after a restart, a member takes a higher incarnation than the others remember of it
      hints:
        - This check sees only the outcome in a cluster. What does the restarted member do with the claim about itself
          in the Sync that it gets?
        - Look at your merge for an ALIVE claim about yourself at a higher incarnation (S4), and at what your Sync has
          (G1).
        - "Refute that claim like a suspicion: take its incarnation + 1, and announce your new claim."
    S5.never-decreases:
      says: a member's own incarnation never decreases
      hints:
        - Look at where handleMessage sets your own incarnation. Can a claim with a lower incarnation reach that line?
        - A claim about you below your incarnation has to be ignored (S3, S5).
        - Refute only if the claim's incarnation is at least yours. Then its incarnation + 1 is higher than yours.
    S5.no-other-change:
      says: only a refutation, updateMetadata and leave change a member's own claim
      hints:
        - Find each line that changes your own incarnation or your own entry. Which of them runs in the last call?
        - A tick, a timer and a message without a claim about you are no reason to change it (S5).
        - Raise your incarnation only for a claim about you that you refute, in updateMetadata, and in leave.
    S5.only-owner-raises:
      says: no message has an incarnation that its member has never had
      hints:
        - Look at the claims that you build about other members. Where does their incarnation come from?
        - Check your own changes to SUSPECT and DEAD, and that your view has the incarnation that you announce (S5).
        - Copy the incarnation from your entry of that member. Only the member itself adds 1.
    S6:
      says: a member is ALIVE in its own view until it leaves
      hints:
        - Look at what this call does to your own entry. Is a claim about yourself, a probe or the forgetting handled as
          for another member?
        - Check that you compare the id with your own, by equals, before you store anything (S6).
        - "Never store a claim about yourself: refute it or ignore it. Never probe or forget yourself."
    P1.one-ping-per-tick:
      says: a tick sends exactly one Ping, if another member is ALIVE or SUSPECT
      hints:
        - Look at how tick picks its target. Is each ALIVE or SUSPECT member in your list, and what happens at its end
          or at an entry that you skip?
        - Check when members are added to the list, also those that come back, and each early return of tick (P1).
        - Take the next member of the list that is ALIVE or SUSPECT. At the end of the list, start a new pass in the
          same tick.
    P1.ping-from-itself:
      says: the field from of a Ping is the id of the member that sends it
      hints:
        - Look at the Ping that tick builds. Which id does it put into the field from?
        - The target is not in the Ping at all. Only the address of the Send names it (P1).
        - Return new Send(the address of the target, new Ping(seq, selfId, updates)).
    P1.current-address:
      says: a Ping goes to the address that the view has for its target now
      hints:
        - Look at where tick gets the address of its target. Is it an old copy, or that of a member that you have
          forgotten?
        - A newer claim can bring another address (P1, M2).
        - Keep only ids in your list, and look up the address in the view when you send.
    P1.once-per-pass:
      says: each pass through the shuffled list pings every ALIVE or SUSPECT member exactly once
      hints:
        - Look at how tick moves through its list. Does it take the next entry each time, and shuffle only at the end of
          the list?
        - Check the position after each tick and at the end of a pass, and that each member is in the list once (P1).
        - Keep a list and a position. Each tick takes one entry; after the last one, shuffle and start again at the
          first.
    P1.pass-survives-changes:
      says: each pass pings every ALIVE or SUSPECT member exactly once, also when members come, go or change during it
      hints:
        - Look at what happens to your probe list, and to the position in it, when a member is added, removed or changed
          during a pass.
        - An insertion or a removal before the position shifts all entries. A known member must not be added again (P1).
        - Keep only the members that still wait in this pass, and take from the front. Then no position has to be
          corrected.
    P1.shuffled-again:
      says: the list of members to probe is shuffled again after each pass
      hints:
        - In a fixed pattern, members can keep pace with each other, and all find a crash late. Your passes were more
          alike than chance allows. Can each pass have any order?
        - Do new random numbers reach the shuffle in each pass, and can it give every order (P1)?
        - When a pass ends, shuffle the list with random before you take the first member.
    P1.no-other-ping:
      says: a member sends a Ping only in a tick, or as the relay of a PingReq
      hints:
        - Which line sends a Ping in the last call? Look at whether it should send another kind of message, or none.
        - At probeTimeout a member sends PingReqs, and it answers a Ping with an Ack (P1, P3, P4).
        - "Create a Ping in two places only: in tick, and for a PingReq whose target is another member."
    P2.increasing:
      says: each Ping has a higher seq than the Ping before it
      hints:
        - Look at where the seq of a Ping comes from. Is it one counter that goes up for every Ping?
        - Check that the counter is never reset, and does not depend on the target or on the clock (P2).
        - Keep one long field, add 1 for each Ping that you send, and use that value.
    P2.relayed-ping:
      says: a relayed Ping takes its seq from the same counter as the member's own Pings
      hints:
        - Look at the seq of the Ping that you send for a PingReq. Where does it come from, and does the counter go up?
        - The seq of the requester belongs to the requester's counter. You need it only for the forwarded Ack (P2, P7).
        - Take the next number of your one counter for the relayed Ping, and remember the requester's seq under it.
    P3.ping-is-answered:
      says: every Ping is answered at once with one Ack, whoever sent it
      hints:
        - Look at handleMessage for a Ping. Which condition decides whether an Ack is returned?
        - The sender may be unknown, DEAD, or on the same host as you (P3).
        - For each Ping, return one Send of an Ack to the address from. Leave it out only if from equals your own
          address.
    P3.ping-req-for-itself:
      says: a PingReq whose target is the member itself is answered like a Ping, with one Ack
      hints:
        - Look at handleMessage for a PingReq. Does it check whether the target is your own id, before it relays?
        - You cannot ping yourself, and you know that you are running (P3).
        - If the target equals your id, send Ack(the seq of the PingReq, your id) to the address that the PingReq came
          from.
    P3.ack-fields:
      says: an Ack has the seq of the Ping and the id of the answering member as from, and goes to the address that the
        Ping came from
      hints:
        - >-
          Look at the Ack that handleMessage builds as its answer. Which of the three differs above: seq, from, or the
          receiver?
        - The field from is your own id. The receiver is the parameter from, not an address in your view (P3).
        - Return new Send(from, new Ack(ping.seq(), selfId, updates)), and the same for a PingReq whose target is you.
    P3.no-other-ack:
      says: a member sends an Ack only to answer a Ping or a PingReq for itself, or to forward the Ack of a target
      hints:
        - Which line sends an Ack in the last call? Look at whether it answers before the target has answered.
        - A relay must not answer for its target (P3, P7).
        - For a PingReq about another member, send only the Ping. Send the Ack when the Ack of the target comes.
    P3.each-ping-gets-its-ack:
      says: every Ping gets one Ack at once, with its seq and the id of the answering member
      hints:
        - "Look at handleMessage for a Ping: is there exactly one Ack, and what are its seq and its from?"
        - In this run the member also relays for others. That must not change its answers (P3).
        - For each Ping, return new Send(from, new Ack(ping.seq(), selfId, updates)).
    P4.relays-are-asked:
      says: at probeTimeout without a valid Ack, the member sends PingReqs, and does not suspect the target yet
      hints:
        - Does tick schedule a timer of probeTimeout? Which condition can keep handleTimer from sending PingReqs, and
          to whom do they go? A timer that polls is late.
        - Check that the probe is still open then, that a SUSPECT target counts too, and how you find candidates (P4).
        - Schedule probeTimeout with each Ping. When it fires and the probe is open, send PingReqs to ALIVE others, and
          keep the probe open.
    P4.no-candidate:
      says: if no other ALIVE member can relay, the target is suspected at probeTimeout
      hints:
        - Does a timer fire exactly config.probeTimeout() after the Ping, and what does it do when the list of possible
          relays is empty? A timer that polls is late.
        - Without a relay, there is nothing to wait for (P4).
        - If there is no candidate, suspect the target at once, and end the probe.
    P4.number-of-relays:
      says: the member asks min(indirectProbes, candidates) relays; the candidates are the ALIVE others except the
        target
      hints:
        - Look at how many relays handleTimer picks. Which setting does it use, and does it filter the members before it
          picks?
        - Check the bound of the loop, and whether a member that is no candidate uses up a place (P4).
        - First collect the ALIVE others without the target. Then shuffle them, and take up to config.indirectProbes().
    P4.who-may-relay:
      says: relays are distinct ALIVE members, never the target and never the member itself
      hints:
        - Look at the list from which handleTimer picks its relays. Why can it pick the receiver that is named above?
        - Check the filter for the state, the target and yourself, and whether one member can be drawn twice (P4).
        - At probeTimeout, collect the others that are exactly ALIVE, without the target. Shuffle them, and take the
          first ones.
    P4.ping-req-fields:
      says: a PingReq has the seq of the unanswered Ping, the member itself as from, and the silent member as target
      hints:
        - "Look at the PingReq that handleTimer builds. Which of its fields differs above: seq, from or target?"
        - The forwarded Ack comes back with this seq, and has to fit the open probe (P4, P6).
        - Send new PingReq(the seq of the Ping, selfId, the id of the target, updates) to each relay.
    P4.once-at-timeout:
      says: the PingReqs of a probe are sent once, probeTimeout after its Ping
      hints:
        - Look at which call sends these PingReqs. What delay does its timer have, and can another timer or call run the
          same code?
        - Check that each timer name stands for one probe and one purpose (P4, T5).
        - Schedule one timer of probeTimeout with the Ping, with its seq in the name. Only this timer sends PingReqs.
    P4.target-has-changed:
      says: no relay is asked if the target has died, left or got a higher incarnation since the Ping
      hints:
        - Look at handleTimer at probeTimeout. Does it compare the target's entry in the view now with the one that was
          pinged?
        - A claim about the target can arrive between the Ping and the timeout (P4).
        - Remember the incarnation with the probe. Ask relays only if the target is still ALIVE or SUSPECT at that
          incarnation.
    P4.random-relays:
      says: the relays are a random choice among all candidates
      hints:
        - If the same relays are always asked, a few broken links get healthy members suspected. Do you ask relays at
          all, and can each probe choose any candidate, with no pattern?
        - Each candidate must have a new chance to be asked in each probe (P4).
        - Shuffle all candidates with random, and then take the first indirectProbes of them.
    P4.broken-link-is-bridged:
      says: nobody is suspected when only the link between two members is broken, since relays answer
      hints:
        - >-
          This check sees only the outcome in a cluster. Which step is missing: the PingReq, the relay's Ping, the
          forwarded Ack, or ending the probe with it?
        - Follow one probe between node1 and node2 in the diagram (P4, P7, P6).
        - The relay forwards the Ack with the requester's seq and the target as from. That Ack ends the probe, whatever
          address it comes from.
    P5.silence-makes-suspect:
      says: if no valid Ack has come probeInterval after a Ping, the target becomes SUSPECT
      hints:
        - Look at the timer or tick that ends a period. Does it still find this probe, and which condition keeps it from
          suspecting the target? A timer that polls is late.
        - Check its delay, each place that removes or replaces an open probe, and how you compare incarnations (P5).
        - Keep the probe until a valid Ack or the end of its period. Then, if the target is ALIVE at the pinged
          incarnation, store it as SUSPECT.
    P5.not-too-early:
      says: the target of a probe is not suspected before probeInterval has passed since the Ping
      hints:
        - Look at the timer or tick that suspects the target. How long after this Ping does it run, and does it belong
          to this probe?
        - After probeTimeout, a relay may still bring the Ack (P4, P5).
        - At probeTimeout, ask the relays if there are any. Then suspect the target when config.probeInterval() has passed
          since its own Ping.
    P5.only-after-failed-probe:
      says: without a claim, a member suspects only the target of its own unanswered Ping
      hints:
        - Look at the code that makes a member SUSPECT in the last call. Which member does it pick, and does it check
          that its probe is still open?
        - Check that a timer finds its own probe, and not the current one or one that is over (P5).
        - Store the target with each probe, under its seq. Suspect only that target, and remove the probe when it ends.
    P5.target-has-changed:
      says: a failed probe does nothing if its target has died, left or got a higher incarnation since the Ping
      hints:
        - Look at the code that suspects the target of a failed probe. Does it compare the entry in the view now with
          the one that was pinged?
        - A claim about the target can arrive while the probe is open (P5).
        - Remember the incarnation with the probe. Suspect the target only if it is still ALIVE at that incarnation.
    P5.only-state-changes:
      says: a failed probe takes its target from ALIVE to SUSPECT, and keeps its incarnation
      hints:
        - Look at the entry that this timer or tick stores. Where do its state and its incarnation come from?
        - Only a member itself raises its incarnation, and only a claim makes it ALIVE or LEFT (P5, S5).
        - Copy the entry of the ALIVE target, and change only the state to SUSPECT, and lastUpdate.
    P5.no-suspect-without-loss:
      says: nobody is suspected while all members run and no message is lost
      hints:
        - >-
          This check sees only the outcome in a cluster. Find the last Ping to that member: did its Ack come, and why
          did it not end the probe?
        - Look at the fields of the Ack (P3), at how you match it (P6), and at when you suspect (P5).
        - An Ack with the seq and the target of a probe ends it. A timer or tick may end only the probe whose period is
          over.
    P5.crash-is-suspected:
      says: every member comes to suspect a member that has crashed
      hints:
        - This check sees only the outcome in a cluster. Does that member ping the crashed one, and what does it do when
          no Ack comes?
        - Look at your probe list (P1), at the end of a period (P5), and at how you merge SUSPECT (M1).
        - Ping every member in turn. If a period passes without a valid Ack, store the target as SUSPECT, and queue
          that.
    P6.ack-ends-probe:
      says: an Ack with the seq of an open probe, and its target as from, ends that probe
      hints:
        - Look at how handleMessage matches an Ack with an open probe and ends it, and whether the timer or tick then
          sees that it has ended.
        - Compare ids and boxed numbers with equals, not ==. The address that the Ack came from does not matter (P6).
        - Keep open probes by seq. Remove the probe if ack.from() equals its target. A timer whose probe is gone does
          nothing.
    P6.ack-after-timeout:
      says: one valid Ack ends a probe also after probeTimeout, whatever address it comes from
      hints:
        - Look at how handleMessage treats an Ack after the relays were asked. Is the probe still there, and what is
          compared?
        - A forwarded Ack comes from the address of the relay, but its field from is the target. One Ack is enough (P6).
        - Keep the probe under its seq until the period ends. End it if the seq fits and ack.from() equals its target.
    P6.other-acks-are-ignored:
      says: a probe goes on after an Ack that has another seq or another from
      hints:
        - >-
          If the probe goes on when no Ack comes at all, look at
          handleMessage for an Ack: does it compare both seq and from?
        - Check that a probe is removed only after both comparisons (P6). If so, look at the timers of the probe (P4,
          P5).
        - Find the probe by ack.seq(), and end it only if ack.from() equals its target.
    P7.target-is-pinged:
      says: for each PingReq, a relay sends one Ping of its own to the target, if that is ALIVE or SUSPECT
      hints:
        - Look at handleMessage for a PingReq. Under which condition does it send the Ping, to which address, and with
          which from?
        - Merge the updates of the PingReq first. A SUSPECT target, an unknown requester and a repeated request count
          too (P7).
        - Look up the target in your view. If it is ALIVE or SUSPECT, send Ping(a new seq, selfId) to its address.
    P7.only-active-target:
      says: a relay pings nobody if the target is DEAD, LEFT or unknown
      hints:
        - Look at handleMessage for a PingReq. Does it look up the target, check its state, and ping that member?
        - The updates of the PingReq are merged first, and may change that state (P7).
        - Send the Ping only if the target is ALIVE or SUSPECT in your view after the merge.
    P7.ack-is-forwarded:
      says: when the target answers a relayed Ping within probeTimeout, the relay sends the requester one Ack
      hints:
        - Look at handleMessage for an Ack. Does it find the PingReq that you stored for this seq, or was that entry
          removed or replaced?
        - Check the key under which you store a request, and what a tick, a timer or a second request does to it (P7).
          Do you compare ids with equals?
        - Store each request under the seq of your own Ping, for at least probeTimeout. When the target's Ack has this
          seq, forward it.
    P7.forwarded-ack-fields:
      says: a forwarded Ack has the seq of the PingReq and the target as from, and goes to the requester
      hints:
        - >-
          Look at the Ack that you build when you forward. Which of the three differs above: seq, from, or the receiver?
        - The requester does not know the seq of your Ping, and waits for an Ack of its target (P7).
        - Remember the requester's address and seq with your Ping. Send Ack(that seq, the id of the target) to that
          address.
    P7.no-other-ack:
      says: a relay forwards only the target's Ack to its relayed Ping, and only once
      hints:
        - Look at handleMessage for an Ack. Does it compare both seq and from with the stored request, and remove the
          request when it forwards?
        - An Ack can arrive twice, or come from another member with the same seq (P7, P8).
        - Find the request by ack.seq(). If ack.from() equals its target, forward the Ack and remove the request.
    P7.relay-does-not-probe:
      says: >-
        a relayed Ping is no probe of the relay: without an answer, the relay neither suspects the target nor sends
        PingReqs
      hints:
        - Look at what your timer or tick does with a relayed Ping that is still open. Does it treat it like your own
          probe?
        - Only the requester decides whether the target is suspected (P7).
        - Keep relayed Pings apart from your own probes. When one gets too old, only remove it.
    P7.each-request-is-served:
      says: a relay forwards the target's Ack once for each PingReq, to its requester and with its seq
      hints:
        - Look at what you store for a PingReq, and under which key. Here several requests are open at once, two of them
          with the same seq.
        - Check what you send when the Ack of a target comes, and what you remove then (P7).
        - Give each PingReq a Ping with a new seq, and store the requester's address and seq under that number.
    P8.old-relay-is-forgotten:
      says: a relay forgets a request after two periods, and forwards no later Ack
      hints:
        - Look at where you store a PingReq that you relay. What removes the entry if the target does not answer?
        - A tick or a timer has to remove it, also after leave (P8).
        - Store the time with each request, and remove it when it is older than probeInterval; or schedule a timer that
          removes it.
    P8.nothing-is-kept:
      says: what a member stores about probes, relayed Pings and their timers does not grow with time
      hints:
        - Which of your collections gets an entry for each Ping, PingReq, Ack or timer, and does not always lose it
          again?
        - "Check both ends of each entry: with an Ack, and without one (P8)."
        - Remove each entry with its Ack, or within two periods. It is not enough to ignore old entries.
    T1:
      hints:
        - Look at the state that your timer or tick stores for the target of a failed probe.
        - A member needs time to refute before it is declared dead (T1, T2).
        - A failed probe stores SUSPECT and schedules the suspicion timer. Only that timer stores DEAD.
    T1.suspicion-is-reported:
      says: a member that does not answer is reported as SUSPECT
      hints:
        - This check sees only the outcome in a cluster. Does a failed probe make its target SUSPECT, and does that call
          return a MembershipChange?
        - Look at the end of a period (P5, T1), and at where you report changes (M4).
        - When a probe fails, store SUSPECT and return MembershipChange(target, ALIVE, SUSPECT).
    T2.timer-is-scheduled:
      says: a timer fires exactly when a suspicion ends, whether it came from a probe or from a claim, also at a higher
        incarnation
      hints:
        - Which timer is to fire when this suspicion ends, and under which condition does your code set it? A timer that
          polls is late, and so is a tick.
        - Check a failed probe, a claim about an unknown or DEAD member, and SUSPECT at a higher incarnation. With one
          alarm, check its deadline, and that you set it again (T2).
        - Schedule a timer in the one place that stores a SUSPECT entry, whatever the entry before it was.
    T2.delay:
      says: a suspicion lasts probeTimeout x suspicionMultiplier x L(n)
      hints:
        - Look at how you compute the delay of a suspicion. Which of the three factors above differs in your code, and
          whom does your n count?
        - n counts you and the ALIVE and SUSPECT others, just after this claim is stored. L(n) is ceil(log2(n + 1))
          (T2). A timer that polls is late.
        - Use probeTimeout.multipliedBy((long) suspicionMultiplier * (32 - Integer.numberOfLeadingZeros(n))).
    T3.suspect-dies:
      says: a member that is still SUSPECT at the same incarnation becomes DEAD when its suspicion ends
      hints:
        - Look at handleTimer for the timer of this suspicion. Does it find the member and the incarnation again, and
          which condition keeps it from storing DEAD?
        - Check how you build and read the timer's name, how you compare incarnations, and what can remove or replace
          your note of it (T3).
        - Keep a map from each timer name to the id and the long incarnation. If the member is still SUSPECT at that
          incarnation, store DEAD.
    T3.not-too-early:
      says: a suspect is not declared DEAD before its suspicion ends
      hints:
        - Look at the code that stores DEAD in the last call. Is this call the timer of that suspicion, or another
          timer, a tick or a message?
        - Another failed probe of a suspect changes nothing. Each suspicion needs a timer name of its own (T3).
        - "Store DEAD in one place only: in handleTimer, for the timer that was scheduled with this suspicion."
    T3.timer-of-one-suspicion:
      says: the timer of a suspicion does nothing if the member is no longer SUSPECT at the incarnation of that
        suspicion
      hints:
        - Look at handleTimer for a suspicion. Does it check both the state and the incarnation of the member before it
          stores DEAD? Can two running timers have the same name?
        - A timer cannot be cancelled, so it also fires after a refutation or a newer suspicion (T3).
        - Remember the incarnation with each timer, under a name of its own. Store DEAD only if the member is SUSPECT at
          exactly that incarnation.
    T3.only-state-changes:
      says: a timer takes only a SUSPECT member to DEAD, and keeps its incarnation
      hints:
        - Look at the entry that this timer or tick stores as DEAD. Which member is it, and where does its incarnation
          come from?
        - Only a member itself raises its incarnation (T3, S5).
        - Check that the member is SUSPECT. Copy its entry, and change only the state to DEAD, and lastUpdate.
    T3.on-time:
      says: a suspect becomes DEAD exactly when the time of its suspicion is over, in every order of messages and timers
      hints:
        - Look at when this suspicion began, and which timer ends it. Is the delay right, and does the timer belong to
          this suspicion? A timer that polls is late.
        - Check the delay (T2), what handleTimer compares (T3), and what a repeated suspicion does (T4).
        - Each new suspicion gets one timer. It stores DEAD if the member is still SUSPECT at that incarnation.
    T3.crash-is-noticed:
      says: every member declares a crashed member DEAD
      hints:
        - This check sees only the outcome in a cluster. Where does the crashed member stop on its way from ALIVE to
          SUSPECT to DEAD?
        - Look at your probe list (P1), at the failed probe (P5), and at the timer of the suspicion (T2, T3).
        - Give each suspicion a timer, also one that you only heard of, and store DEAD when it fires.
    T3.no-death-without-loss:
      says: a running member stays ALIVE while no message is lost
      hints:
        - >-
          This check sees only the outcome in a cluster. Find the last Ping to that member: did its Ack come, and why
          did it not end the probe?
        - Look at the fields of the Ack (P3), at how you match it (P6), and at when you suspect (P5).
        - Compare ids with equals, because each message brings new objects. A probe that was answered makes no suspect.
    T4:
      hints:
        - Look at your merge for a SUSPECT claim that equals the entry in the view. Does it start the time again?
        - Such a claim does not win, so it causes no action (T4, M3).
        - Schedule the timer only when the claim wins and is stored. The first timer then decides.
    T5:
      hints:
        - Look at how handleTimer finds out what a name means. What does it do with the name in the last call, which it
          is not waiting for?
        - The name may have fired before, or only look like one of yours (T5).
        - Keep a map from each whole name to its meaning. Remove the entry when the timer fires, and do nothing if there
          is none.
    T6.ack-does-not-clear:
      says: only a claim with a higher incarnation makes a suspect ALIVE again; an Ack or another message from it does
        not
      hints:
        - Look at what handleMessage does with the sender of a message. Does it set its state to ALIVE?
        - An Ack has no incarnation, so it cannot win over a suspicion (T6, M1).
        - Let an Ack end the probe and nothing more. Change the view only by merging claims.
    T6.ping-carries-suspicion:
      says: every Ping to a SUSPECT member carries the claim that it is SUSPECT
      hints:
        - Look at how you fill the updates of this Ping. Do you add the receiver's own SUSPECT claim first, even if it
          is not queued?
        - This holds for the Ping of a tick and for a relayed Ping, also when the message is full (T6, G2).
        - If the target is SUSPECT, start the updates with its entry from your view. Then fill the rest from the queue.
    T7:
      says: an Ack or Sync to a member that is SUSPECT, DEAD or LEFT in the view carries that claim
      hints:
        - Look at how you fill the updates of this answer. Do you add the receiver's own claim first, for each state
          other than ALIVE?
        - This holds for an Ack, a forwarded Ack and a Sync, even if the claim is not queued or nobody else may hear it
          (T7).
        - Look up the from of the request in your view. If it is not ALIVE, start the updates with its entry.
    G1.sync-has-own-claim:
      says: a Sync carries the claim of the member that sends it
      hints:
        - Look at how you build the updates of a Sync. Is your own claim among them?
        - If you keep your own entry apart from the others, you have to add it (G1).
        - Build the Sync from the same members as allMembers(), yourself included.
    G1.sync-has-whole-view:
      says: a Sync carries all members of the view, except those of which the only claim so far was DEAD or LEFT
      hints:
        - Look at how you build the updates of a Sync. Which filter or limit leaves out this member?
        - Check the state filter and maxPiggyback, and that you merge the SyncRequest first (G1).
        - Send all of allMembers(), without a limit. Leave out only members that were DEAD or LEFT when first heard of,
          with no newer claim since.
    G1.current-claim:
      says: each update in a message is the claim that the view has now
      hints:
        - Where does the claim in this message come from? Look at whether a newer claim replaces the queued one about
          the same member.
        - Check also that you build the message after the view has changed, with all fields of the entry (G1, G2).
        - Keep the queue as a map by member id, and put each new claim over the old one. Or queue ids, and read the
          claims from the view.
    G1.one-update-per-member:
      says: a message has at most one update about each member
      hints:
        - Do two places put an update about this member into the message? Look at the compulsory claim and the queue,
          and at duplicates in the queue.
        - A claim that you add for its receiver, or about yourself, may also be queued (G1, G2).
        - Collect the updates of a message in a map by member id, and keep only one entry for each member in the queue.
    G1.max-piggyback:
      says: a Ping, Ack, PingReq or Gossip carries at most maxPiggyback updates
      hints:
        - Look at the loop that fills this message. When does it stop, and does it count the compulsory claims too?
        - Check the comparison with maxPiggyback, and claims that are added after the loop (G1).
        - Add the compulsory claims first. Then add queued updates only while the size is below config.maxPiggyback().
    G1.within-bounds:
      says: a message has at most one update about each member and, unless it is a Sync or SyncRequest, at most
        maxPiggyback
      hints:
        - Does the message above have more updates than maxPiggyback, or one member twice? Look at the code that fills
          it.
        - Compulsory claims take room too, and may also be in the queue (G1).
        - >-
          Collect the updates in a map by member id: the compulsory ones first, then queued ones while the size is below
          maxPiggyback.
    G2.not-too-often:
      says: a queued update is sent at most 3 x L(n) times, and is then removed from the queue
      hints:
        - Look at the counter of a queued update. Does it go up for every message that carries the update, and with
          which limit is it compared?
        - Check Acks, PingReqs, announcements and compulsory copies. n counts you and the ALIVE and SUSPECT others now
          (G2).
        - Add 1 for each Send that carries the update. Remove it when the count is >= 3 x L(n), with L(n) = ceil(log2(n
          + 1)).
    G2.often-enough:
      says: an update stays queued until it has been sent 3 x L(n) times
      hints:
        - Does this update get into the queue, and stay there long enough? Look at where it is queued, where its
          counter goes up, and where it is removed.
        - Check the limit, updates that do not fit into a message, messages that are not sent, and the count of a newer
          claim (G2).
        - Each new claim starts at 0. Add 1 only for a message that is sent with it. Remove it at 3 x L(n), with L(n) =
          ceil(log2(n + 1)).
    G2.retired-stays-retired:
      says: an update that has been sent often enough is not sent again, except as a compulsory copy
      hints:
        - How does this update get into the message again? Look at whether it is really removed from the queue, and at
          what else you add to messages.
        - Only S2, T6, T7, G4 and L2 demand copies that are not queued (G2).
        - Remove an update when it reaches its count, and queue it again only if a newer claim wins.
    G2.older-claim-is-removed:
      says: a newer claim replaces the queued one about the same member, so memory does not grow with such claims
      hints:
        - Which of your collections gets an entry for each claim that wins, and keeps the older entries about the same
          member?
        - The queue needs only one entry for each member. It is not enough to ignore the older ones (G2).
        - Remove the entry about a member before you queue a newer claim, or use a map from the id to the entry.
    G2.ping-carries-news:
      says: the Ping of a tick carries queued updates; with fanout 1, or only one other member, the tick sends nothing
        else
      hints:
        - Look at the updates of the Ping that tick builds. Does it take any from the queue?
        - A Ping that has room must take updates from the queue (G2).
        - Put the compulsory claims into each Ping, and then add queued updates, up to maxPiggyback.
    G2.news-spreads:
      says: new metadata reaches nearly all members of a cluster
      hints:
        - This check sees only the outcome in a cluster. Does a member that receives the new claim store it, queue it,
          and send it often enough?
        - Look at the merge of a claim with the same state and a higher incarnation (M2, M4), and at your queue (G2).
        - Queue every winning claim, also if the state stays the same, and send it 3 x L(n) times to random members.
    G3.at-most-fanout:
      says: a tick sends at most fanout messages, and its Ping is one of them
      hints:
        - Look at the loop in tick that sends Gossip. How many receivers does it take, and does it count the Ping?
        - The number must not depend on the size of the cluster or of the queue (G3).
        - After the Ping, send Gossip to at most config.fanout() - 1 other members.
    G3.no-growth:
      says: the settings limit how many messages a call and its timers send, however large the cluster is
      hints:
        - Look at the call that is named above, and at the timers after it. How do they choose their receivers?
        - Look for a loop over all members or all news, and for a limit that is computed from their number (G3, G4, P4).
        - A tick and an announcement contact at most fanout members, and a probe asks at most indirectProbes relays.
          News about others waits for the next tick.
    G3.fanout-is-used:
      says: while updates are queued, a tick sends Gossip until it has contacted min(fanout, candidates) members
      hints:
        - Look at the loop in tick that sends Gossip. How many receivers does it take, from which members, and is
          anything left in the queue for them?
        - The candidates are the ALIVE and SUSPECT others. Leave out the pinged member before you pick (G3).
        - After the Ping, pick fanout - 1 of the other candidates, and send each a Gossip as long as updates are queued.
    G3.no-empty-gossip:
      says: a tick sends no Gossip without updates
      hints:
        - Look at the loop in tick that sends Gossip. Does it check each message for updates before it sends it?
        - The Ping or an earlier Gossip of this tick may have taken the last update (G3).
        - Take the updates for each Gossip, and stop the loop when there are none.
    G3.distinct-receivers:
      says: the Gossip of a tick goes to distinct members
      hints:
        - Look at how tick picks the receivers of its Gossip. Can it draw the same member twice?
        - Independent random draws can repeat a member (G3).
        - Shuffle the candidates once, and take the first ones.
    G3.random-receivers:
      says: the receivers of a tick's Gossip are a random choice among all candidates
      hints:
        - If Gossip follows a pattern, some members hear news often, and others late or never. Do your ticks send Gossip
          at all, and can each choose any candidate, with no pattern?
        - Each candidate must have a new chance to get Gossip in each tick (G3).
        - In each tick, shuffle all candidates with random, and then take the first ones.
    G3.news-is-sent:
      says: a member passes on what it has learned, with the Ping and the Gossip of its ticks
      hints:
        - Does your merge queue the winning claims, and does tick send them with its Ping and
          with Gossip?
        - Look at where the queue is filled (M4), and where it is read (G2, G3).
        - Queue each winning claim. In tick, put queued updates into the Ping, and send Gossip while more are queued.
    G3.every-call-within-fanout:
      says: one call sends at most fanout Gossip messages; in a tick, the Ping counts too
      hints:
        - Look at the last call in the diagram. How many receivers does it pick for its Gossip?
        - Check tick, and the announcement in a refutation, in updateMetadata and in leave (G3, G4).
        - A tick sends the Ping and at most fanout - 1 Gossip messages. An announcement goes to at most fanout members.
    G4.number-of-receivers:
      says: a new own claim is announced at once with Gossip to min(fanout, candidates) ALIVE or SUSPECT others
      hints:
        - Look at the announcement in the last call. Is there one, how many receivers does it pick, and from which
          members?
        - In a refutation, the sender of the claim takes one place. Members that get another message are no candidates
          (G4).
        - Collect the ALIVE and SUSPECT others that this call sends nothing else. Take fanout of them, or fanout - 1 in
          a refutation.
    G4.distinct-receivers:
      says: an announcement goes to distinct members
      hints:
        - Look at how this call picks the receivers of its Gossip. Can it draw the same member twice?
        - Independent random draws can repeat a member (G4).
        - Shuffle the candidates once, and take the first ones.
    G4.carries-own-claim:
      says: each Gossip of an announcement carries the new own claim
      hints:
        - Look at how this call fills its Gossip. Does your new claim go in first, or only if the queue offers it?
        - Other updates may fill the message, and your claim may reach its count before the last receiver (G4, G2).
        - Change your own claim first. Then start each Gossip with it, and fill the rest from the queue.
    G4.no-other-gossip:
      says: Gossip is sent only by a tick, or to announce a new own claim
      hints:
        - Which line sends Gossip in the last call? Look at what you do when a claim about another member wins, or when
          you change its state.
        - News about other members waits for the next tick (G4).
        - Only queue such news. Send Gossip at once only in a refutation, in updateMetadata and in leave.
    G4.random-receivers:
      says: the receivers of an announcement are a random choice among all candidates
      hints:
        - If announcements follow a pattern, a few members that are cut off can delay them all. Does that call announce
          anything at all, and can it choose any candidate, with no pattern?
        - Each candidate must have a new chance to get Gossip in each call (G4).
        - For each announcement, shuffle all candidates with random, and then take the first ones.
    G4.news-arrives:
      says: in a cluster of three, the new metadata of a member reaches both others at once
      hints:
        - This check sees only the outcome in a cluster. Does updateMetadata send its new claim to both others, and do
          they store it?
        - Here a message has room for one update only, and other updates are queued (G4, G2).
        - Raise your incarnation, and start each Gossip of the announcement with your new claim.
    G5.ping-only-active-others:
      says: a tick pings only another member that is ALIVE or SUSPECT now
      hints:
        - Look at how tick picks its target. Does it check the entry that the view has now, and does it leave you out?
        - A member in your list may have died or left since the pass began (G5, P1).
        - Skip each entry of the list that is not an ALIVE or SUSPECT other, and take the next one in the same tick.
    G5.gossip-only-to-active-others:
      says: Gossip goes only to other members that are ALIVE or SUSPECT, at their current address
      hints:
        - Look at the list from which this call picks the receivers of its Gossip. Why is the receiver that is named
          above in it?
        - Check the filter for the state and for yourself (G5).
        - Pick from the others that are ALIVE or SUSPECT in your view now.
    G5.not-the-own-address:
      says: a member sends nothing to its own address
      hints:
        - Look at where the receiver of this message comes from. Do you compare it with your own address, by equals?
        - A message can seem to come from your own address, and then gets no answer (G5).
        - Send all messages through one method, which drops a message whose receiver equals selfAddress.
    G5.one-message-per-address:
      says: one call sends at most one message to each address
      hints:
        - Do two places send a message to this address in the last call? Look at whether the Gossip leaves out who
          gets another message.
        - The pinged member gets no Gossip in that tick. An answer carries the refutation, so its receiver gets no
          Gossip (G5, S2).
        - Remember the receivers of this call, and remove them from the candidates before you pick receivers for Gossip.
    G6.quiet:
      says: when nothing is new, each member sends one Ping in a period and gets one Ack, both without updates
      hints:
        - This check sees only the outcome in a cluster. Which messages or updates above are too many or missing, and
          which code sends or queues them?
        - Look at whether updates leave your queue (G2), and whether anything is queued or suspected without a reason
          (M3, P6).
        - Queue a claim only when it wins or your own changes, and remove it after 3 x L(n) sends. With an empty queue,
          a tick sends only the Ping.
    G6.no-flood:
      says: messages and timers do not multiply without an end
      hints:
        - Which message or timer is repeated at the end of the run? Look at the code that answers it with another one.
        - Check for Gossip that causes Gossip, a refutation of your own claim, and a timer without a delay (G4, S4).
        - Answer only Ping, PingReq and SyncRequest. Refute only a claim that differs from your own, and let other news
          wait for a tick.
    J1.each-seed-once:
      says: bootstrap sends one SyncRequest to each distinct seed address
      hints:
        - Look at the loop over the seeds in bootstrap. Does it reach every seed, and what does it do with a seed that
          is listed twice?
        - Two seeds are the same only if their addresses are equal. A seed that you already know is asked too (J1).
        - Put the seeds into a LinkedHashSet, remove your own address, and return one SyncRequest for each of the rest.
    J1.not-the-own-address:
      says: bootstrap skips a seed that is the member's own address
      hints:
        - Look at the loop over the seeds in bootstrap. Does it compare each seed with your own address, by equals?
        - All members of a cluster often get the same list of seeds (J1, G5).
        - Skip each seed for which seed.equals(selfAddress) is true.
    J1.own-claim-only:
      says: the SyncRequest of bootstrap has the member's id as from, and its current own claim as the only update
      hints:
        - Look at the SyncRequest that bootstrap builds. What are its from and its updates?
        - The seed learns of you from this one claim (J1).
        - Send new SyncRequest(selfId, List.of(your own claim as it is now)).
    J1.nothing-else:
      says: only bootstrap sends a SyncRequest, and it does not change the view
      hints:
        - Look at the last call. Why does it send a SyncRequest outside bootstrap, or change the view in bootstrap?
        - A seed is only an address. You learn of members from the Sync that answers (J1).
        - Let bootstrap return its SyncRequests and change nothing. Answer a SyncRequest with a Sync, and a Sync with
          nothing.
    J2:
      says: each SyncRequest, and nothing else, is answered with one Sync to the address that it came from
      hints:
        - Look at where handleMessage sends a Sync. For which messages does it do so, and to which address?
        - The sender may be unknown or DEAD, or have another address in your view (J2).
        - For each SyncRequest, return new Send(from, new Sync(your view)).
    J2.members-find-each-other:
      says: after a SyncRequest and its Sync, both members know each other, and the asker knows all that the seed knows
      hints:
        - Which message should have told of this member? Look at whether it has that claim, and whether handleMessage
          merges its updates.
        - The SyncRequest carries the claim of the asker (J1), and the Sync the whole view (J2, G1).
        - Merge the updates of both SyncRequest and Sync. Answer with all members of your view, yourself included.
    K1.stores-the-pair:
      says: updateMetadata stores its pair, replaces an older value of that key, and keeps all other pairs
      hints:
        - Look at the map that updateMetadata builds. Does it start from the old pairs, and put the new one as it is?
        - Check that your own entry in allMembers() then has this map (K1).
        - Copy your metadata, call put(key, value) on the copy, and store it in your own entry.
    K1.raises-incarnation:
      says: each updateMetadata raises the own incarnation by 1 and sets lastUpdate, even if the value is the same
      hints:
        - Look at what updateMetadata does to your own entry. Does it always store the incarnation + 1, and the time?
        - Without a higher incarnation, the new claim loses at all other members (K1, M1).
        - In every call, store your own entry with the incarnation + 1, the new metadata, and clock.instant().
    K1.is-announced:
      says: updateMetadata sends the new own claim at once, with Gossip
      hints:
        - Look at the actions that updateMetadata returns. Is there one Gossip for the other member?
        - It is not enough to queue the claim (K1, G4).
        - After you have changed your own claim, return Gossip with it to min(fanout, candidates) ALIVE or SUSPECT
          others.
    K1.reaches-the-receiver:
      says: a member that receives the Gossip of updateMetadata knows the new metadata
      hints:
        - Look at the Gossip in the diagram. Does it have the new metadata, and does the receiver store it and return it
          from metadata(id)?
        - Check the claim that updateMetadata sends (K1), the merge (M2), and the query (V1).
        - Build the Gossip after you have stored the pair. The receiver stores all fields of the claim.
    L1.own-claim-is-left:
      says: leave makes the own claim LEFT, with the incarnation + 1, the same metadata, and lastUpdate now
      hints:
        - Look at the own entry that leave stores. Which of its fields differs above?
        - The claim has to win over everything that was said about you before (L1).
        - Store your own entry with LEFT, the incarnation + 1, your address, your metadata, and clock.instant().
    L1.is-announced:
      says: leave sends the LEFT claim at once, with Gossip
      hints:
        - Look at the actions that leave returns. Is there one Gossip for the other member, with your LEFT claim in it
          once?
        - No tick will send the claim later. Check that you change your claim before you build the Gossip (L1, G4).
        - Store LEFT, and then return Gossip with that claim to min(fanout, candidates) ALIVE or SUSPECT others.
    L1.later-calls-do-nothing:
      says: after leave, the calls leave, updateMetadata and bootstrap do nothing
      hints:
        - Look at the start of the method of the last call. Does it check whether you have left?
        - After leave, your own claim stays as it is, and you start nothing new (L1).
        - In these three methods, return an empty list at once if your own state is LEFT.
    L1.everybody-learns-of-it:
      says: when a member leaves, all others report it as LEFT
      hints:
        - This check sees only the outcome in a cluster. Does leave send LEFT, and do the receivers store and report it
          as LEFT?
        - Look at the announcement (L1, G4), at your merge (M1), and at the MembershipChange (M4).
        - Announce LEFT at the next incarnation. A receiver stores that state as it is, reports it and queues it.
    L2.ticks-and-timers-do-nothing:
      says: after leave, ticks and timers send nothing and suspect nobody
      hints:
        - Look at the tick or timer of the last call. Does it check whether you have left, and does leave drop the open
          probes?
        - The timers of earlier Pings still fire after leave (L2).
        - Clear the open probes in leave, and return an empty list from tick if you have left.
    L2.ack-carries-left:
      says: after leave, a Ping or a PingReq for the member is still answered with an Ack, which carries the LEFT claim
      hints:
        - Look at handleMessage after leave. Does it still answer, and does it always put your own claim first into the
          Ack?
        - The claim is compulsory, even if it is no longer queued (L2, G2).
        - Answer as in P3. If you have left, start the updates of the Ack with your own claim.
    L2.refutes-with-left:
      says: >-
        after leave, only a claim about the member with a higher incarnation is refuted: with LEFT, one higher, sent to
        its sender
      hints:
        - Look at your merge for a claim about yourself after leave. Which claims does it refute, with which state, and
          whom does it tell?
        - A claim at your own incarnation or below loses against LEFT (L2, M1).
        - After leave, refute only if the claim supersedes your own. Take its incarnation + 1, stay LEFT, and send that
          as in S2 and G4.
    L2.no-other-message:
      says: after leave, a member sends only answers, relayed messages and refutations
      hints:
        - Which line sends this message after leave? Look at whether it checks that you have left.
        - A claim about you at your own incarnation or below needs no refutation (L2).
        - After leave, send Gossip only for a claim that supersedes your LEFT claim, and start no probe.
    L2.is-not-suspected:
      says: nobody suspects a member that has announced that it leaves
      hints:
        - This check sees only the outcome in a cluster. Does the LEFT claim arrive, and does the receiver then stop
          probing that member?
        - Look at your merge (M1), at your probe list (P1), and at a probe that is still open (P5).
        - Ping only ALIVE and SUSPECT members, and suspect a target only if it is still ALIVE at the pinged incarnation.
    L2.stays-gone:
      says: after leave, a member is LEFT in its view and in its messages, and its ticks and timers send nothing
      hints:
        - Look at the last call of the member that has left. Does it send something in a tick or timer, or claim another
          state than LEFT?
        - Check tick, the open probes, the refutation, and your older claim in the queue (L2).
        - In leave, store and queue LEFT and clear the open probes. After that, ticks do nothing, and a refutation keeps
          LEFT.
    L3.higher-incarnation-wins:
      says: a DEAD or LEFT member comes back with a claim that has a higher incarnation
      hints:
        - Look at your merge for a member that is DEAD or LEFT in the view. Why does it not store this claim with a
          higher incarnation?
        - DEAD and LEFT win only at the same incarnation (L3, M1).
        - "Treat these members like all others: store the claim if it supersedes the entry, and probe the member again."
    L3.restarted-member-comes-back:
      says: a member that restarts and joins again is ALIVE in all views
      hints:
        - This check sees only the outcome in a cluster. Does the Sync tell the restarted member of its old claim, does
          it refute that, and do the others store it?
        - Look at the Sync (J2, T7), at the refutation (S1, S4), and at your merge (M1, L3).
        - The restarted member takes the old incarnation + 1. Its ALIVE claim then replaces the old one in every view.
    R1.null-is-refused:
      says: a call with null as an argument, or among the seeds, throws a NullPointerException
      hints:
        - Look at the start of the method that is named above. Does it check this argument for null, before any return?
        - The check is needed even if the method would not use the argument, and also after leave (R1).
        - Call Objects.requireNonNull for each argument, and for each seed, in the first lines of the method.
    R1.null-changes-nothing:
      says: a call that throws for null changes nothing
      hints:
        - Look at the method that is named above. What does it change before it meets the null?
        - The exception comes too late if the first use of the argument throws it (R1).
        - Call Objects.requireNonNull for each argument, and for each seed, before you change any field.
    R1.forgotten-target:
      says: an open probe does nothing once its target is forgotten
      hints:
        - Look at handleTimer at probeTimeout. What does it do if the target of the probe is no longer in
          allMembers()?
        - A target can die and be forgotten while its probe is open (R1, P4, M6).
        - Look up the target when the timer fires. If there is no entry, or it is DEAD or LEFT, end the probe.
    R2.result-stays:
      says: what a call has returned does not change later
      hints:
        - Look at what the method that is named above returns. Is it one of your fields, or a view of one, that later
          calls change?
        - "Collections.unmodifiableList and unmodifiableMap are views: they change with the original (R2)."
        - Return a copy, such as List.copyOf or new TreeMap<>(map), and a new list of actions from each call.
    R2.caller-cannot-change:
      says: a caller that changes a returned list or map does not change the member
      hints:
        - Look at what the method that is named above returns. Is it a collection that you still use yourself?
        - The check calls clear() on the result, and then asks your queries again (R2).
        - Return a copy, such as List.copyOf or new TreeMap<>(map).
    D1:
      hints:
        - What differs between two members with the same inputs? Look for randomness or time that was not given to you,
          and for the order of a hash collection.
        - Check for new Random, Collections.shuffle without random, UUID, static fields, HashMap, HashSet, Set.of and
          Map.of (D1).
        - Use only random and clock. Wherever an order can reach an action, use ArrayList, LinkedHashMap or TreeMap.
  items:

    bootstrap:
      category: Basic
      points: 5
      essential: seeds-are-asked-for-their-views

    probe_cycle:
      category: Core
      points: 10
      essential: tick-pings-a-member

    ping_ack:
      category: Core
      points: 10
      essential: ping-is-answered-with-an-ack

    suspicion_timeout:
      category: Core
      points: 15
      essential: silence-makes-a-suspect

    indirect_probe:
      category: Core
      points: 10
      essential: silence-asks-the-relays

    refutation:
      category: Safety
      points: 15
      essential: suspicion-of-oneself-is-refuted

    dead_transition:
      category: Core
      points: 10
      essential: a-suspicion-that-runs-out-is-death
      hints:
        without-loss-only-the-crashed-are-dead: If the failure names a possible cause, begin with that.

    metadata_propagation:
      category: Core
      points: 10
      essential: metadata-reaches-another-member

    leave:
      category: Edge
      points: 5
      essential: the-goodbye-is-announced

    fanout_limit:
      category: Safety
      points: 10
      essential: a-tick-in-a-big-cluster-stays-within-the-fanout

# A second class, for 100 more points that are reported separately.
bonus:
  class: AdvancedGossipProtocol
  # Only these items make calls that the exercise does not have. Until one is written, nobody has begun with the bonus.
  calls: [anti_entropy, auto_tune]
  implements: gossipkit.swim.AdvancedMembershipProtocol
  queries: [aliveMembers, allMembers, clusterSize, isAlive, metadata, suspicionTimeout, config, convergenceStats]
  view: allMembers
  constructor:
    - gossipkit.swim.MemberId
    - gossipkit.net.Address
    - gossipkit.swim.AdvancedGossipConfig
    - java.util.random.RandomGenerator
    - java.time.InstantSource
  rules:
    A1: antiEntropySync sends one SyncRequest to one random other member that is not LEFT; DEAD members are included
    A2: its SyncRequest carries the whole view, as a Sync to that member would
    A3: after a partition has healed, members that compare views become one cluster again
    A4: after leave, antiEntropySync does nothing
    Q1: compulsory copies come first in a message, then the updates sent least often, then the newest
    Q2: at most broadcastQueueSize updates are queued; the last in the order of Q1 are dropped, but never the member's
      own
    Q3: a queued update is sent retransmitMultiplier x ceil(log2(n + 1)) times, then removed
    C1: suspicionTimeout() is probeTimeout x suspicionMultiplier x ceil(log2(n + 1)) for the current n
    C2: a suspicion starts with six times suspicionTimeout(); if K = min(suspicionMultiplier - 2, n - 2) <= 0, with
      suspicionTimeout() itself
    C3: after C independent confirmations, a suspicion lasts max(min, max - (max - min) x ln(C + 1) / ln(K + 1)),
      counted from its start
    C4: a confirmation is the same suspicion from a new address; all failed probes of the member itself are one source
    U1: without dynamicTuning, autoTune does nothing; only autoTune changes config(), and the member follows config()
    U2: >-
      fanout and probeInterval follow clusterSize(): 3 and 1500 ms below 50, 4 and 1000 ms from 50 to 500, 6 and 500 ms
      above
    U3: probeTimeout is the smoothed round trip time plus four times its deviation (RFC 6298), from direct Acks to the
      member's own Pings
    U4: probeTimeout is never below 20 ms, and never above probeInterval / 2
    U5: avgRoundsToConverge is the mean number of ticks from queueing an update to its last send
    U6: messageOverhead is the number of messages sent per tick
    U7: falsePositiveRate is the share of the member's own resolved suspicions that were refuted
  items:

    anti_entropy:
      category: Expert
      points: 25
      essential: the-whole-view-goes-to-one-other
      hints:
        the-whole-view-goes-to-one-other:
          - What does one member have to tell another, so that both can find out where their views differ?
          - "Look at what antiEntropySync returns: one SyncRequest, and in it all that you hold (A1, A2)."
          - Once per interval you send your whole view, your own claim included, as a SyncRequest to one other.
        a-healed-partition-becomes-one-cluster:
          - Both sides hold each other DEAD, and the way is free again. Who takes the first step?
          - Look at what a member does with a SyncRequest that says it is DEAD, and at what it answers (A3, S1, J2).
          - "A SyncRequest to a DEAD member tells it that it is held dead: it refutes, and its Sync tells you the same."
        a-long-partition-heals:
          - A partition lasts until all suspicions have run out. What is left of it once it has healed?
          - Look at allMembers on both sides before and after the first syncs (A3, A1).
          - While they remember each other, at most deadRetention, a sync between the sides joins them again.
        after-the-goodbye-nothing-is-compared:
          - You have said goodbye. Does it still matter to you whether your view is up to date?
          - "Look at the first line of antiEntropySync: does it notice that you have left (A4)?"
          - After leave antiEntropySync returns nothing, like a tick.
        everybody-has-the-same-chance:
          - If the same few are asked each time, how do the others ever hear from you?
          - Look at how antiEntropySync chooses, and whether the state of a member makes it less likely (A1).
          - Each of those that are not LEFT is chosen with the same probability, each time anew, from random.
        the-next-partner-cannot-be-guessed:
          - If all members choose in one pattern, they ask the same few, and a partition heals late. How do you choose?
          - Look for a counter, or for a generator with a seed of its own (A1).
          - Draw from the given random in each call of antiEntropySync.
        the-application-sees-the-view-that-is-compared:
          - "What you tell others of your view, and what you tell the application: can they differ?"
          - "Look at aliveMembers, isAlive and metadata: do they ask the view that antiEntropySync sends (A2)?"
          - Each of these calls answers from one and the same view, that of all that you remember.
        the-dead-are-asked-and-the-gone-are-not:
          - After a partition both sides hold each other dead. Whom does a member have to ask, then?
          - "If allMembers() has these states, look at whom antiEntropySync chooses from: all but the LEFT (A1)."
          - ALIVE, SUSPECT or DEAD, each other member may be asked; one that has LEFT is not, and if there is nobody
            else, nothing is sent.
        the-death-of-a-stranger-is-passed-on-to-it-alone:
          - You heard of a death, but never knew the member. Who may hear of it from you?
          - Look at what your Sync leaves out, and whether antiEntropySync leaves out the same (A2, M4).
          - The DEAD or LEFT claim about a member that you never knew goes to that member itself and to nobody else.

    piggyback_priority:
      category: Expert
      points: 25
      essential: the-latest-news-goes-first
      hints:
        the-latest-news-goes-first:
          - The queue is full of old news, and something new arrives. What does the next message carry?
          - Look at the order in which you fill a message from the queue (Q1).
          - What was sent least often comes first; among equals, what was queued last.
        a-smaller-cluster-needs-fewer-sends:
          - Half of the cluster has died. Does news still have to be sent as often as before?
          - "If allMembers() has the deaths, look at where you compare sends with the limit: only after a send (Q3)?"
          - "The limit is that of now: what was sent as often already is not sent once more, it is retired."
        compulsory-copies-come-before-the-news:
          - A message has room for one update, and you hear that its receiver is SUSPECT. Which one does it carry?
          - If allMembers() has the suspicion, look at what comes before the queue when you fill a message (Q1, G2, T7).
          - Compulsory copies come first, however new the news in the queue is.
        nothing-about-oneself-is-dropped:
          - Your own news is in the queue when a flood comes. Who else would tell it, if you drop it?
          - "Look at which update is dropped from a full queue: can it be the one about yourself (Q2)?"
          - "Nothing about oneself is ever dropped: the last of the others goes instead."
        old-news-never-delays-the-latest:
          - The queues of a whole cluster are full of old news. How long does the latest news stay at each member on its
            way?
          - Look at the first message that a member sends after it has learned something new (Q1).
          - >-
            Whoever learns the latest news tells it in its next message: nothing else was sent less often, and among
            equals it is the newest.
        the-multiplier-says-how-often-news-is-sent:
          - How often is one update sent? What does retransmitMultiplier change?
          - "Look at the limit at which an update is retired: is the 3 of G2 still in it (Q3)?"
          - The limit is retransmitMultiplier x L(n), with the n of the moment.
        the-order-holds-whatever-happens:
          - Which updates may a message carry, when others in the queue have been sent less often?
          - Look at the counts in your queue after each message, and at what is dropped when it is full (Q1, Q2).
          - >-
            The order is: fewer sends first, then newer first. What does not fit in the queue is the end of that order.
        the-queue-stays-within-its-bound-in-a-flood-of-joins:
          - Hundreds join at once. How many of them wait in your queue?
          - Look at what happens when an update is queued, and broadcastQueueSize are queued already (Q2).
          - "Then the last of the order is dropped: what was sent most often, and the oldest among equals."

    dynamic_suspicion:
      category: Expert
      points: 25
      essential: an-unconfirmed-suspicion-lasts-six-times-as-long
      hints:
        an-unconfirmed-suspicion-lasts-six-times-as-long:
          - Only one address has said that a member is suspect. What if the fault is on that side?
          - If allMembers() has the suspicion, look at the delay of the timer that it schedules (C2).
          - "With C = 0 the formula gives max: six times what T2 says. The suspect has all that time to refute."
        a-late-confirmation-ends-it-at-once:
          - A confirmation comes so late that the shorter time is over already. How much remains?
          - "Look at what you do when the remaining time is zero or negative: a timer of no length is possible (C3)."
          - "The member is then DEAD at once: in this call, or by a timer that runs out in the same instant."
        a-new-suspicion-begins-afresh:
          - The suspect has refuted, and is suspected anew. Who has confirmed the new suspicion so far?
          - If allMembers() has the new suspicion, look at when you forget the sources of a suspicion, and at which
            suspicion a timer belongs to (C2, T3).
          - A suspicion at a higher incarnation begins with max and without confirmations; timers of the old one do
            nothing.
        another-voice-confirms-ones-own:
          - Your own probe has failed, and then another member says the same. How many voices are that?
          - Look at whether a suspicion that your own probe began has a source (C4).
          - "One's own probes are a source like an address: the first to say so is no confirmation, the next one is."
        each-confirmation-makes-it-shorter:
          - How much time does each further voice take from the suspicion?
          - "Look at what you compute when a confirmation arrives: from when on does it count (C3)?"
          - The whole length with C confirmations is max - (max - min) x ln(C + 1) / ln(K + 1), never less than min,
            from the start of the suspicion on.
        one-address-counts-once:
          - One member tells you the same thing again and again. Is that one opinion or many?
          - "Look at what you remember of those who shared the suspicion: numbers, or addresses (C4)?"
          - An address counts once, and the one that the suspicion came from first is no confirmation at all.
        ones-own-failed-probes-confirm-once:
          - A suspicion came from another member, and now your own probes fail, one after the other. Do they count?
          - Look at what happens when a probe of yours fails and its target is SUSPECT already (C4).
          - "All failed probes of your own together are one source: the first one confirms, the others change nothing."
        only-the-same-suspicion-counts:
          - "A claim about the suspect that is older than your suspicion: does it say the same?"
          - Look at what you compare before you count a confirmation (C4).
          - Only SUSPECT at the incarnation that you hold counts; what others say of earlier incarnations, or that it is
            ALIVE, does not.
        the-timeout-follows-the-size:
          - "Which members does n count: the suspects too? And the dead?"
          - If allMembers() has these states, look at what suspicionTimeout computes after joins and deaths (C1, T2).
          - It is probeTimeout x suspicionMultiplier x L(n) now, n being you and the others that are ALIVE or SUSPECT.
        with-nobody-to-confirm-it-is-short:
          - Two members are left, or suspicionMultiplier is 2. Who could confirm a suspicion?
          - Look at K = min(suspicionMultiplier - 2, n - 2) when it is 0 or less (C2).
          - "With K <= 0 no confirmation is waited for: the suspicion lasts min, and confirmations change nothing."

    auto_tune:
      category: Expert
      points: 25
      essential: the-size-rules-fanout-and-interval
      hints:
        the-size-rules-fanout-and-interval:
          - How large is the cluster, and what suits one of that size?
          - If allMembers() has them all, look at what autoTune does with clusterSize(), and at config() after it (U2).
          - Below 50 it is fanout 3 and 1500 ms, from 50 to 500 it is 4 and 1000 ms, above 500 it is 6 and 500 ms.
        a-latency-step-is-followed:
          - The network has become thirty times slower, for good. Does the timeout follow, and settle?
          - Look at what happens to Acks that come after probeTimeout, when relays are asked already (U3).
          - An Ack that comes straight from the target counts as long as the probe is open, however late it is.
        only-auto-tune-changes-the-settings:
          - The host asks config() after each tick. When may the answer change?
          - "Look at where you store the settings in force: who writes them, and which fields change (U1)?"
          - Only autoTune changes them, and only fanout, probeInterval and probeTimeout; before it they are the base.
        only-direct-acks-are-measured:
          - Which Acks tell how long the way to the target and back is?
          - "Look at what an Ack has to be before you measure it: valid, and from the target's own address (U3, P6)."
          - An Ack that a relay forwards, one that was counted before, or one that answers no open probe is not
            measured.
        only-the-alive-count:
          - Does a member that is SUSPECT or DEAD belong to the size that the thresholds are about?
          - "If allMembers() has these states, look at which number autoTune compares: clusterSize() counts the ALIVE,
            you included (U2, V1)."
          - The size is clusterSize() as it is now; it may shrink again, and the settings with it.
        the-false-alarms-are-those-of-an-observer:
          - Your probe failed, but the member was alive after all. How do you find out, and is that counted?
          - If allMembers() follows these claims, look at which of them end a suspicion of your own, and at suspicions
            that came by hearsay (U7).
          - >-
            A suspicion that your probe began ends with the next claim that wins: refuted if its incarnation is newer,
            else not.
        the-figures-of-a-whole-cluster-are-those-of-an-observer:
          - A whole cluster runs, and loses messages. Do your three figures still say what each member has done?
          - "Look at calls that do several things at once: merge, answer, refute, and send (U5, U6, U7)."
          - Every message counts, every update from the tick it was queued in, and every suspicion that your own probe
            began, once the next claim about that member has won.
        the-overhead-is-that-of-an-observer:
          - Which messages belong to the load that a member causes?
          - "Look at whether every call that sends something is counted: Acks, syncs and announcements too (U6)."
          - messageOverhead is all that you have sent since your birth, divided by the number of ticks.
        the-rounds-are-those-of-an-observer:
          - An update is queued, and some ticks later it is sent for the last time. How many ticks is that?
          - Look at where you note the tick in which an update is queued, and when you count it (U5).
          - Count the ticks that begin after it was queued, that of its last send included; what is replaced or dropped
            before is not counted.
        the-settings-in-force-rule:
          - The settings have changed. Which ones do your messages and timers go by?
          - "Look at each place that reads fanout or probeTimeout: is it the settings in force or the base (U1)?"
          - "After autoTune everything goes by config(): announcements, the timer of a Ping, the length of suspicions."
        the-timeout-follows-the-round-trips:
          - How long does an Ack take, how much does that vary, and how long should you wait for one?
          - Look at how the two estimates change with each Ack, and in which order (U3).
          - "First: R and R/2. Then deviation = 3/4 deviation + 1/4 |smoothed - R|, smoothed = 7/8 smoothed + 1/8 R."
        the-timeout-stays-within-its-bounds:
          - "No Ack has come yet, or all come at once, or late: what timeout is still sensible?"
          - Look at the bounds of probeTimeout, and at what it is before the first measurement (U4).
          - It is the base's until an Ack comes, but never below 20 ms nor above half of probeInterval.
        without-dynamic-tuning-nothing-changes:
          - dynamicTuning is off. What is there for autoTune to do?
          - Look at the first line of autoTune, and at what config() returns (U1).
          - Without dynamicTuning config() is the base of the settings given, for ever.

# What the class is for. Whole runs judge each, and give no points.
guarantees:
  every-join-is-noticed:
    says: all members learn of a member that joins
    with: [metadata_propagation]
    dependsOn: [J1.each-seed-once, J2, M1.new-member-is-stored, M4.winner-is-queued, G1.sync-has-own-claim,
      G1.sync-has-whole-view, G2.news-spreads]
    hints:
      - How does a member hear of one that joins later, and of what that one says about itself?
      - Follow the claim of a newcomer from its SyncRequest (J1, J2) into your queue (M4), and into your Pings (G2).
        From task 8 on, follow its metadata too (K1, M2, S1).
      - Merge the updates of every message, and queue each claim that wins. Pings carry the least-sent updates, and each
        stays queued until it has been sent 3 x L(n) times.
  every-crash-is-noticed:
    says: all members declare a crashed member dead
    dependsOn: [P5.silence-makes-suspect, P5.crash-is-suspected, T2.timer-is-scheduled, T3.suspect-dies,
      T3.crash-is-noticed]
    hints:
      - The crashed member answers nothing. Who pings it, who suspects it, and what ends the suspicion?
      - Follow it from a Ping (P1) to the suspicion (P5), and from the timer (T2) to the death (T3). Then look for an
        old claim that brings it back (M1).
      - Suspect a member that is silent for a period; one timer then makes it DEAD. Report each change, and neither
        store nor queue an older claim.
  false-suspicions-are-rare:
    says: lost messages rarely make a running member a suspect
    dependsOn: [P4.relays-are-asked, P4.broken-link-is-bridged, P5.not-too-early, P5.only-after-failed-probe,
      P5.no-suspect-without-loss, P6.ack-ends-probe, P6.ack-after-timeout, P7.relay-does-not-probe,
      P7.target-is-pinged, P7.ack-is-forwarded, P7.forwarded-ack-fields]
    hints:
      - When a link loses a Ping or its Ack, which other way can the answer take, and how long do you wait?
      - Follow a probe from probeTimeout (P4) through a relay (P7) to the forwarded Ack (P6). When do you suspect (P5)?
      - At probeTimeout, ask the relays and keep the probe open. Suspect only after probeInterval without a valid Ack.
        Read both from config, and report each change.
  no-running-member-is-declared-dead:
    says: no running member is declared dead
    with: [metadata_propagation, leave]
    dependsOn: [T1, T3.not-too-early, T3.timer-of-one-suspicion, T3.no-death-without-loss, M6.only-dead-or-left,
      S1.paused-member-comes-back, S1.refutation-reaches-all, S6]
    hints:
      - Why was that member taken for dead? If it was a suspect, how long did it have to refute, and who heard that?
      - Follow the suspicion (T1, T2) to the suspect (T6), and its refutation (S1) to all others (M1, G2). What does the
        old timer do then (T3)?
      - Wait the whole time of T2, and pass refutations on. A timer makes a member DEAD only if it is still SUSPECT at
        that incarnation. One that leaves is LEFT.
  a-restarted-member-comes-back:
    says: a member that restarts is taken back
    with: [leave]
    dependsOn: [L3, S4.restart-raises-incarnation]
    hints:
      - The new process starts at incarnation 0, and the others may remember the old one. Which claim wins, and how?
      - Look at the Sync that answers it (J2, T7), at its refutation (S1), and at how the others merge that (M1, L3).
      - The Sync tells the member its old claim. It refutes that, and ALIVE at the higher incarnation
        replaces it in every view. Reports (M4) and queries (V1) follow the view.
  the-cluster-falls-quiet:
    says: when nothing happens, the cluster falls quiet
    with: [metadata_propagation, leave, fanout_limit]
    dependsOn: [G6, T3.crash-is-noticed, L3]
    hints:
      - Look at the end of the run. Which change or which message still comes, and what causes it?
      - An old claim must cause nothing, about another member (M3) or about you (S3, S4). An Ack ends its probe (P6).
      - Queue and report only a claim that wins. Raise your incarnation only against a wrong claim. From task 8 on,
        retire each update after 3 x L(n) sends.

needs:
  # A report names these tasks if the guarantee breaks, and no check of a task explains that.
  every-join-is-noticed: [bootstrap, probe_cycle, refutation]
  every-crash-is-noticed: [bootstrap, probe_cycle, suspicion_timeout, dead_transition]
  false-suspicions-are-rare: [probe_cycle, ping_ack, suspicion_timeout, indirect_probe]
  no-running-member-is-declared-dead: [ping_ack, suspicion_timeout, indirect_probe, refutation, dead_transition]
  a-restarted-member-comes-back: [bootstrap, probe_cycle, refutation, dead_transition]
  the-cluster-falls-quiet: [bootstrap, suspicion_timeout, refutation, dead_transition]
  # A submission that skips one of these tasks misses crashes, or declares running members dead.
  F: [bootstrap, probe_cycle, ping_ack, suspicion_timeout]

# A class makes a mistake if one of these checks sees its symptom. For A to E, the first check is the short property
# that reports name. It marks no symptom itself, because smaller bugs fail it too.
classicMistakes:
  A:
    name: no indirect probe
    rule: P4
    symptomIn: [indirect_probe.a-silent-member-is-probed-through-others, indirect_probe.silence-asks-the-relays,
      indirect_probe.nobody-is-suspected-without-relays, indirect_probe.no-history-skips-the-relays]
  B:
    name: a refutation without a higher incarnation
    rule: S1
    symptomIn: [refutation.a-refutation-outbids-the-suspicion, refutation.suspicion-of-oneself-is-refuted,
      refutation.every-refutation-has-a-higher-incarnation, refutation.no-history-has-a-losing-refutation]
  C:
    name: no SUSPECT state
    rule: T1
    symptomIn: [suspicion_timeout.nobody-goes-from-alive-straight-to-dead,
      suspicion_timeout.everybody-suspects-a-crashed-member, suspicion_timeout.no-failed-probe-skips-the-suspicion]
  D:
    name: a fanout that grows with the cluster
    rule: G3
    # The last check marked the symptom up to release 1.3.0, whose cached grades keep their verdict.
    symptomIn: [fanout_limit.a-tick-stays-within-the-fanout, fanout_limit.the-fanout-does-not-grow-with-the-cluster,
      fanout_limit.a-tick-in-a-big-cluster-stays-within-the-fanout]
  E:
    name: messages without a bound
    rule: G1
    symptomIn: [fanout_limit.a-message-stays-within-max-piggyback, fanout_limit.messages-do-not-grow-with-the-news]
  F:
    name: a crash goes unnoticed, or a running member is declared dead
    rule: T3
    symptomIn: [dead_transition.without-loss-only-the-crashed-are-dead]

# The first page of the instructions as a lab of its own, for a course that sets "rules: page". Its properties are in the
# package gossipkit.tests.swim.page. Each quotes the page, and has three hints.
page:
  hours: {pass: 2, all: 3}
  # The page's words for the checks that run in every marking. A letter stands for all checks of that classic mistake.
  shared:
    bootstrap.seeds-are-asked-for-their-views:
      says: Sends each seed a SyncRequest with your claim
      hints:
        - Does bootstrap return one SyncRequest for each seed?
        - Look at the loop over the seeds. A seed is only an address, so you need not know its member.
        - For each seed, add new Send(seed, new SyncRequest(selfId, List.of(yourEntry.toUpdate()))).
    probe_cycle.tick-pings-a-member:
      says: Each tick pings the next active other member in turn
      hints:
        - Your class has heard of one other member. Does tick return one Ping, to that member?
        - Check that handleMessage has stored the member, and that tick leaves out your own entry.
        - Take the next ALIVE or SUSPECT other member, and return new Send(itsAddress, new Ping(seq, selfId, claims)).
    probe_cycle.same-inputs-give-same-actions:
      says: Use the given random, clock and config, and never iterate over a HashMap or HashSet
      hints:
        - Two members get the same calls. Does each tick send its Ping, and what can make the two act differently?
        - Look for new Random(), Collections.shuffle without random, static fields, HashMap, HashSet, Set.of and Map.of.
        - Use only random and clock. Wherever an order can reach an action, use ArrayList, LinkedHashMap or TreeMap.
    ping_ack.ping-is-answered-with-an-ack:
      says: Answers each Ping with an Ack of the same seq
      hints:
        - What does handleMessage return for a Ping?
        - The Ack has the seq of the Ping, and your own id as from. It goes to the address that the Ping came from.
        - For a Ping, add new Send(from, new Ack(ping.seq(), selfId, claims)).
    suspicion_timeout.silence-makes-a-suspect:
      says: Makes the target SUSPECT if no Ack with its seq has come from it
      hints:
        - A tick pings a member, which never answers. Where does your class notice that the Ack is missing?
        - Remember the seq and the target of each Ping. The target becomes SUSPECT, and not DEAD at once.
        - Set a timer of probeInterval with each Ping. If no Ack has come by then, merge a SUSPECT claim at the target's
          incarnation.
    indirect_probe.silence-asks-the-relays:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - A tick pings a member, which never answers. What does your class send config.probeTimeout() later?
        - Ask the others before you suspect the target. Each PingReq names the silent member as its target.
        - Set a timer of probeTimeout with each Ping. If no Ack has come by then, send PingReq(seq, selfId, target) to
          ALIVE others.
    refutation.suspicion-of-oneself-is-refuted:
      says: you become ALIVE at its incarnation plus 1. Your Ack or Sync tells the sender so, or else a Gossip
      hints:
        - A Gossip says that you are SUSPECT. Does your class raise its incarnation, and tell the sender?
        - Treat a claim about your own id separately in the merge. At the same incarnation, ALIVE loses against SUSPECT.
        - Store yourself as ALIVE at claim.incarnation() + 1, and send that claim in a Gossip to the address from.
    dead_transition.a-suspicion-that-runs-out-is-death:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n)
      hints:
        - A member is SUSPECT, and never refutes. What makes it DEAD in your view?
        - Each suspicion needs a deadline, whether it comes from your own Ping or from a claim that you hear.
        - Set a timer wherever you store a SUSPECT claim. If the view still has that claim when it fires, merge a DEAD
          one.
    metadata_propagation.metadata-reaches-another-member:
      says: updateMetadata stores the pair, raises your incarnation, and sends your claim in a Gossip
      hints:
        - Does updateMetadata send the one other member a Gossip, and does that member store the metadata in it?
        - Build the Gossip after you have stored the pair. Your merge must keep the metadata of a claim.
        - Store your entry with the new pair and your incarnation plus 1. Send its toUpdate() to up to fanout active
          others.
    leave.the-goodbye-is-announced:
      says: leave raises your incarnation, makes you LEFT, and sends that claim in the same way
      hints:
        - Does leave send the one other member a Gossip, and does that say that you have LEFT?
        - Change your own claim before you build the Gossip. No tick will send it later.
        - Store yourself as LEFT at your incarnation plus 1, and send that claim as updateMetadata sends its claim.
    fanout_limit.a-tick-in-a-big-cluster-stays-within-the-fanout:
      says: Each Ping carries queued claims ... No call sends more than fanout messages
      hints:
        - Your class has just heard news. Does the Ping of the next tick carry some, and what else does that tick send?
        - A claim that changes your view goes into the queue. A tick needs no message but its Ping.
        - Fill the Ping from the queue, up to maxPiggyback. If a tick sends more, send at most fanout - 1 messages, to
          active others.
    fanout_limit.a-ping-does-not-carry-all-the-news:
      says: Only a Sync carries more than maxPiggyback claims
      hints:
        - Your class has just heard of many members. Does its tick send one Ping, and how many claims does that carry?
        - Read the limit from config.maxPiggyback(). The claims that do not fit stay queued for later messages.
        - Sort the queue by the number of sends, and put only its first config.maxPiggyback() claims into the Ping.
    A:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - Another member was ALIVE. Why did your class suspect the target without asking that member to ping it?
        - Every Ping without an Ack needs its PingReqs, not only the first one. Look at what can stop them.
        - Set a timer of probeTimeout with each Ping. If no Ack has come by then, send the PingReqs, and keep waiting.
    B:
      says: you become ALIVE at its incarnation plus 1
      hints:
        - Does the claim with which you refute supersede the claim that you refute?
        - At the same incarnation, ALIVE loses. The refuted claim can have a higher incarnation than yours.
        - Store yourself as ALIVE at claim.incarnation() + 1 first, and then build the message with your claim.
    C:
      says: Makes the target SUSPECT if no Ack with its seq has come from it
      hints:
        - Which state does your class store and report when an Ack is missing?
        - A member that is DEAD at once has no time to refute.
        - Merge a SUSPECT claim when the Ack is missing. Make the member DEAD only when the time of that suspicion is
          over.
    D:
      says: No call sends more than fanout messages, apart from PingReqs, SyncRequests and what you relay
      hints:
        - Why does this call, or a timer after it, send more messages in a larger cluster?
        - Look for a loop over all members or all news, and for a limit that is computed from their number.
        - Send a Gossip to at most config.fanout() members, and a PingReq to at most config.indirectProbes().
    E:
      says: Only a Sync carries more than maxPiggyback claims
      hints:
        - Why does this message carry more claims when there is more news?
        - Look for code that puts the whole queue or the whole view into a Ping, an Ack, a PingReq or a Gossip.
        - Choose the claims of these messages in one method, and cut its list at config.maxPiggyback().
    F:
      says: All declare a crashed member dead ... No running member is declared dead
      hints:
        - No message is lost here. Was a member suspected although it answered, or did a crashed one stay active?
        - Follow one Ping to that member. An Ack with its seq must prevent the suspicion, and silence must cause it.
        - Compare ids with equals. Give each suspicion a timer, also one that you only hear of, and merge DEAD when it
          fires.
    guarantee.every-join-is-noticed:
      says: All members learn of one that joins
      hints:
        - Only the seed gets the SyncRequest of a newcomer. How do the other members hear of it?
        - Follow the newcomer's claim from its SyncRequest (task 1) into the queue, and from there into your Pings (task
          6).
        - Merge the claims of every message, and queue each one that changes your view. Let each Ping carry the
          least-sent ones.
    guarantee.every-crash-is-noticed:
      says: All declare a crashed member dead. Remember the dead for deadRetention, or an old claim brings them back
      hints:
        - The crashed member answers nothing. Who pings it, who suspects it, and what ends the suspicion?
        - Follow it from a Ping (task 2) to SUSPECT (task 4) and to DEAD (task 7). Several members can be suspects at
          once.
        - Give each suspicion a timer of its own, and report each change. Keep the DEAD entry, and store only claims
          that supersede it.
    guarantee.false-suspicions-are-rare:
      says: Lost messages rarely make a running member a suspect
      hints:
        - When a link loses a Ping or its Ack, which other way can the answer take, and how long do you wait?
        - Follow a PingReq (task 5) to the relay, its forwarded Ack (task 3), and the requester's wait (task 4). A relay
          can tick in between.
        - At probeTimeout, ask the relays and keep waiting. As a relay, remember each PingReq until its Ack can have
          come.
    guarantee.no-running-member-is-declared-dead:
      says: No running member is declared dead. Put a suspicion into each Ping and Ack to the suspect, relayed ones too,
        so that it can refute. The timer of a refuted suspicion must not end a later one
      hints:
        - Why was that member taken for dead? If it was a suspect, how long did it have to refute, and who heard that?
        - Follow the suspicion to the suspect (task 7), and its refutation to all others (task 6). What does the old
          timer do then?
        - Wait the whole time of task 7, and queue each refutation. Make a member DEAD only if it is still SUSPECT at
          that incarnation.
    guarantee.a-restarted-member-comes-back:
      says: A member that restarts at incarnation 0 is taken back. Tell it in your Ack or Sync that it is DEAD
      hints:
        - The new process starts at incarnation 0, and the others remember the old one. Which claim wins, and how?
        - Look at the Sync that answers it (task 1), at its refutation (task 6), and at how the others merge that.
        - A Sync has the DEAD members too. The member refutes that claim, and ALIVE at the higher incarnation supersedes
          DEAD.
    guarantee.the-cluster-falls-quiet:
      says: When nothing happens, the cluster falls quiet
      hints:
        - Look at the end of the run. Which change or which message still comes, and what causes it?
        - An old claim must cause nothing, about another member (task 1) or about you (task 6). An Ack prevents the
          suspicion (task 4).
        - Queue and report only a claim that changes your view. Do not refute your own claim, or one below your
          incarnation.
  # These two play the shared histories, which take most of a grade's time. The other checks find their mistakes too.
  without: [indirect_probe.no-history-skips-the-relays, refutation.no-history-has-a-losing-refutation]
  checks:
    bootstrap.you-start-alive-at-zero:
      says: You start ALIVE at incarnation 0
      hints:
        - Does allMembers() of a new member return its own entry, and nothing else?
        - "Look at the entry that your constructor makes: its id, state, incarnation, address and metadata."
        - "Start the view with one Member: selfId, ALIVE, 0, selfAddress, an empty map, and clock.instant()."
    bootstrap.each-seed-gets-your-claim:
      says: Sends each seed a SyncRequest with your claim
      hints:
        - Does bootstrap return one Send for each seed, and what does each SyncRequest hold?
        - "Look at the two fields of the SyncRequest: from is your own id, and updates has your own claim."
        - For each seed, add new Send(seed, new SyncRequest(selfId, List.of(yourEntry.toUpdate()))).
    bootstrap.a-sync-request-is-answered-with-the-view:
      says: Answers a SyncRequest with a Sync of your view
      hints:
        - Does the Sync hold the whole view, as it is after you have merged the claim in the request?
        - The view has yourself, and members in every state. maxPiggyback does not limit a Sync.
        - Merge first. Then send one Sync with toUpdate() of each entry of allMembers().
    bootstrap.the-sync-goes-where-the-request-came-from:
      says: Answer to the address that a message came from
      hints:
        - Where do you take the address for your Sync from?
        - A member that has restarted may have another address than the one in your view.
        - Send the Sync to the parameter from of handleMessage.
    bootstrap.the-winning-claim-is-stored:
      says: To merge a claim, store it if it supersedes what you believe, or if the member is unknown
      hints:
        - Which claim wins, and does allMembers() show all fields of that one?
        - Only supersedes decides, whatever the message and the earlier state are. Store the state, incarnation, address
          and metadata of the winner.
        - If there is no entry, or claim.supersedes(entry.toUpdate()), build a new Member from the claim. Otherwise
          change nothing.
    bootstrap.every-message-is-merged:
      says: First merges the claims of every message
      hints:
        - Does your merge run for this kind of message, and for each of its claims?
        - Look for a return before the merge, or inside its loop. A claim that loses must not end the loop.
        - Begin handleMessage with a loop over message.updates(). Look at the kind of message only after it.
    bootstrap.each-change-of-state-is-reported:
      says: Reports each change of another member's state
      hints:
        - Does the call return one MembershipChange if the state changes, and none if it stays?
        - Read the old state before you store the claim. For an unknown member, oldState is empty.
        - When you store a claim with another state than before, add new MembershipChange(id, oldState, claim.state()).
    bootstrap.a-member-that-comes-back-is-reported:
      says: Reports each change of another member's state
      hints:
        - What does your merge report when a DEAD or LEFT member is ALIVE again?
        - That member is still in your view, so the report has an oldState.
        - "Treat it like any other change: store the claim, and report the old state and the new one."
    bootstrap.a-claim-is-merged-from-each-state:
      says: To merge a claim, store it if it supersedes what you believe, or if the member is unknown
      hints:
        - Does your merge treat this kind of message, or this earlier state, in a special way?
        - Only supersedes decides which claim wins. A Sync has no more weight than a Gossip.
        - Pass each claim of each message to one method, which compares, stores and reports.
    bootstrap.the-queries-read-the-view:
      says: The queries read the view
      hints:
        - Which members and states does this query count, and does it count yourself?
        - allMembers() has every entry. aliveMembers(), clusterSize() and isAlive() count only the state ALIVE, and not
          SUSPECT.
        - Compute each query from the view when it is called. metadata(id) is empty only for a member that is not in the
          view.
    probe_cycle.members-are-pinged-in-turn:
      says: Each tick pings the next active other member in turn
      hints:
        - How does your class remember whose turn it is, from one tick to the next?
        - In each round, every other member gets exactly one Ping. A random choice in each tick does not give that.
        - Keep the members that are still due in a list. Ping its first, and fill it from the view when it is empty.
    probe_cycle.exactly-the-active-are-pinged:
      says: Each tick pings the next active other member in turn
      hints:
        - Which states get a Ping, and does your round notice that the view has changed?
        - Active means ALIVE or SUSPECT. A member can die or join in the middle of a round.
        - Look up the member's state when its turn comes, and skip it unless it is active. Take each new round from the
          view.
    probe_cycle.a-member-that-comes-back-is-pinged:
      says: Each tick pings the next active other member in turn
      hints:
        - Does a member that was DEAD get its turn again, at the address that it has now?
        - Look for a list or an address that you keep beside the view, and do not renew.
        - Take each new round from the view, and read the target's address from the view when you ping it.
    probe_cycle.a-member-is-pinged-from-each-state:
      says: Each tick pings the next active other member in turn
      hints:
        - This claim has changed a member. Does your round notice that, whatever the member was before?
        - Look for a list of targets that only some messages, or only some changes of state, renew.
        - Take each new round from the view, and skip a member that is not active when its turn comes.
    probe_cycle.a-lone-member-pings-nobody:
      says: Each tick pings the next active other member in turn
      hints:
        - What does tick do when no other member is active, and when the first one appears?
        - Your own entry is in the view too, but you never ping yourself.
        - If no other member is ALIVE or SUSPECT, send no Ping. Choose from the view again in the next tick.
    probe_cycle.each-ping-has-a-new-seq:
      says: Each tick pings the next active other member in turn, with a new seq
      hints:
        - Where does the seq of your Ping come from, and can it come twice?
        - The seq tells which Ping an Ack answers. So it must not start again with each round or each member.
        - Keep one counter in a field, and raise it for each Ping.
    ping_ack.each-ping-gets-an-ack:
      says: Answers each Ping with an Ack of the same seq
      hints:
        - Does every Ping get one Ack, also a repeated one, and one from a member that is unknown or not ALIVE?
        - The Ack has the seq of the Ping, and your own id as from. It does not depend on your view of the sender.
        - For a Ping, always add new Send(from, new Ack(ping.seq(), selfId, claims)).
    ping_ack.a-relayed-ping-has-a-new-seq:
      says: For each PingReq, pings an active target with a new seq
      hints:
        - Where does the seq of your relayed Ping come from?
        - The requester's seq may be one that you have used too. Then you could not tell which Ping an Ack answers.
        - Take the seq of every Ping, your own or relayed, from the same counter.
    ping_ack.a-relay-forwards-the-ack:
      says: For each PingReq, pings an active target with a new seq, and forwards its Ack with the requester's seq and
        the target as from
      hints:
        - Do you ping the target, wait for its Ack, and only then answer the member that asked?
        - Your own Ping has a seq of yours. The forwarded Ack has the seq of the PingReq, and the target's id as from.
        - Store the requester's address and seq under your new seq. When the Ack with your seq comes, send Ack(theirSeq,
          target).
    ping_ack.an-ack-goes-where-the-request-came-from:
      says: Answer to the address that a message came from
      hints:
        - Where do you take the address for this Ack from?
        - A member that has restarted may have another address than the one in your view.
        - Send an Ack to the parameter from of handleMessage. For a PingReq, store that address until the target
          answers.
    ping_ack.a-message-is-both-merged-and-answered:
      says: First merges the claims of every message
      hints:
        - Does this call merge the claims, return their reports, and send its usual answer too?
        - Look for a branch that returns before the merge, or that returns a new list without the reports of the merge.
        - Begin handleMessage with one list of actions and the merge. Let each branch add to that list, and return it.
    ping_ack.a-ping-is-merged-from-each-state:
      says: First merges the claims of every message
      hints:
        - Do the claims of a Ping or a PingReq take the same path as those of a Gossip?
        - Look for a branch that merges only some claims, or that drops the reports.
        - Begin handleMessage with one list of actions and the merge. Let each branch add to that list, and return it.
    ping_ack.a-relay-merges-before-it-pings:
      says: First merges the claims of every message
      hints:
        - The PingReq brings a claim about its target. Does your class know that claim when it looks the target up?
        - That claim can make the target known or active, and can change its address.
        - Merge all claims of the message. Only then read the target from the view.
    ping_ack.a-relay-serves-each-request:
      says: For each PingReq, pings an active target with a new seq, and forwards its Ack with the requester's seq and
        the target as from
      hints:
        - Can a second PingReq overwrite what you have stored for the first?
        - Two open requests can have the same requester, the same target or the same seq.
        - Give each relayed Ping a new seq from your own counter, and use that seq as the key.
    suspicion_timeout.an-ack-is-merged-from-each-state:
      says: First merges the claims of every message
      hints:
        - Do the claims of an Ack take the same path as those of a Gossip?
        - An Ack may end a probe or not. Its claims count in both cases, and so do their reports.
        - Begin handleMessage with one list of actions and the merge. Let each branch add to that list, and return it.
    suspicion_timeout.a-silent-member-is-suspected-on-time:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - When does your class suspect the target, and what does it store and report then?
        - The wait is config.probeInterval(), not probeTimeout. The suspicion keeps the target's incarnation, address and
          metadata.
        - Set a timer of probeInterval with each Ping. If the probe is still open then, merge a SUSPECT claim at the
          same incarnation.
    suspicion_timeout.each-silent-member-is-suspected:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - Several probes fail in a row. Does each make its own target SUSPECT?
        - An earlier suspicion, of this member or another, changes nothing for a new probe. Nor does a lack of relays.
        - Keep each probe under its seq, with the target's claim. Decide from that entry and the view alone.
    suspicion_timeout.an-ack-in-time-prevents-the-suspicion:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - Does this Ack end the probe, so that its timers do nothing?
        - An Ack counts until probeInterval is over, also after probeTimeout. Timers cannot be cancelled.
        - Keep the open probes by seq. Remove one when its Ack comes, and let each timer check that its probe is still
          there.
    suspicion_timeout.who-always-answers-stays-alive:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - All Pings were answered at once. Why does your class miss this Ack, when it accepted the earlier ones?
        - Look at how you compare seqs and ids. Two Long objects above 127 are not ==, even if they are equal.
        - Compare ids with equals, and keep a seq as a long, or as the key of a map.
    suspicion_timeout.another-ack-does-not-count:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - Which Acks end your probe? This one has another seq, or comes from another member.
        - "Compare both fields of the Ack with the open probe: seq and from."
        - End a probe only if ack.seq() is its seq, and ack.from() equals its target.
    suspicion_timeout.a-changed-claim-prevents-the-suspicion:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping, unless its
        claim has changed meanwhile
      hints:
        - The target's claim changed while the probe was open. What does your class do at the end of the period?
        - The missing Ack says nothing about a newer claim, and a member that is SUSPECT, DEAD or LEFT needs no
          suspicion.
        - Store the target's claim with the probe. Suspect only if the view still has that claim, and it is ALIVE.
    suspicion_timeout.a-silent-member-is-suspected-from-each-state:
      says: Makes the target SUSPECT if no Ack with its seq has come from it probeInterval after the Ping
      hints:
        - This member is ALIVE again, and does not answer. Why does it not become SUSPECT at its new incarnation?
        - Look for something that you still remember of its earlier state, such as a set of suspects.
        - Store the target's claim with each probe. If the view still has that claim at the end, merge it as SUSPECT.
    indirect_probe.ping-reqs-go-out-at-the-timeout:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - When do your PingReqs go out, and what do they hold?
        - The wait is config.probeTimeout(). A PingReq has the seq of your Ping, your id as from, and the silent member
          as target.
        - Set a timer of probeTimeout with each Ping. If the probe is still open then, send PingReq(seq, selfId,
          target).
    indirect_probe.the-relays-are-alive-others:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - Whom do you ask, and how many?
        - A relay is ALIVE, not SUSPECT, and neither you nor the target. If there are fewer than indirectProbes, ask
          them all.
        - List the candidates, shuffle the list, and ask the first config.indirectProbes() of them.
    indirect_probe.relays-are-asked-from-each-state:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - Whom do you ask in this probe, and what do you believe of the target and of the others?
        - A target that is SUSPECT already needs relays too. A member that is ALIVE again can be a relay again.
        - At each probeTimeout, take the ALIVE others but the target from the view, and choose among them.
    indirect_probe.the-target-is-never-a-relay:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - The target's claim has changed since the Ping. How do you leave it out of the candidates?
        - Its new entry does not equal the one that you have stored with the probe. It may even be DEAD by now.
        - Compare the ids of the members with equals, and not their entries.
    indirect_probe.the-suspicion-waits-for-the-relays:
      says: If there is none, you may suspect at once
      hints:
        - Few members or none can be relays here. When does your class suspect the target?
        - With one relay or more, the Ack has time until probeInterval. Without any, the target still becomes SUSPECT.
        - At probeTimeout, ask as many relays as there are, and leave the probe open for its timer of probeInterval.
    indirect_probe.the-relays-are-random:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - Can each other member become a relay, or do you always ask the same few?
        - Draw from the given random for each probe. A generator that starts from the same seed each time repeats its
          choice.
        - Shuffle the candidates with Collections.shuffle(list, new Random(random.nextLong())) before you take the first
          ones.
    indirect_probe.each-probe-draws-new-relays:
      says: at probeTimeout, sends a PingReq with the Ping's seq to indirectProbes random ALIVE others, not the target
      hints:
        - Why do your probes ask the same relays again and again?
        - A choice that you store, or a generator that starts from the same seed each time, repeats itself.
        - Shuffle the candidates for each probe, with Collections.shuffle(list, new Random(random.nextLong())).
    indirect_probe.an-answered-ping-needs-no-relays:
      says: if no Ack with its seq has come from it
      hints:
        - The Ack came before probeTimeout. Why does your timer still send PingReqs?
        - Timers cannot be cancelled, so each must check whether its probe is still open.
        - Remove the probe when its Ack comes. At probeTimeout, do nothing if the probe is gone.
    indirect_probe.a-forwarded-ack-counts:
      says: forwards its Ack with the requester's seq and the target as from
      hints:
        - A relay has forwarded the target's Ack. Does it end your probe?
        - That Ack arrives from the relay's address, but its field from names the target. The probe must stay open after
          probeTimeout.
        - Match an Ack by ack.seq() and ack.from(), and not by the address that it came from.
    refutation.an-accusation-is-outbid:
      says: "Refutes a claim that you are SUSPECT, DEAD or LEFT, unless its incarnation is below yours: you become ALIVE
        at its incarnation plus 1"
      hints:
        - Which claims about yourself do you refute, and which incarnation do you take?
        - Refute all three states, also at your own incarnation. Count from the claim's incarnation, and ignore a lower
          one.
        - If the claim is not ALIVE, and claim.incarnation() >= yours, store yourself as ALIVE at claim.incarnation() +
          1.
    refutation.the-sender-hears-the-refutation:
      says: Your Ack or Sync tells the sender so, or else a Gossip
      hints:
        - Which message of this call goes to the sender, and does it carry your new claim?
        - Refute before you build the answer. Only a Ping and a SyncRequest get an answer anyway.
        - After a refutation, put your claim first into the Ack. If you send no Ack or Sync, send a Gossip with it to
          the address from.
    refutation.an-accusation-does-not-cut-the-message-short:
      says: First merges the claims of every message
      hints:
        - This message has a claim about you. Are its other claims merged and reported, and does it get its usual
          answer?
        - Look for a return or a break where you refute, and where you ignore an old claim about yourself.
        - In the loop over the claims, only note that you have refuted. Send the answer after the loop.
    refutation.a-refutation-ends-no-ping:
      says: Refutes a claim that you are SUSPECT, DEAD or LEFT
      hints:
        - Your class refutes while Pings are open. Does each still end with its Ack, or with its timer?
        - An Ack that accuses you answers its Ping all the same. A refutation changes your own claim, and nothing else.
        - Handle the Ack whether or not you have refuted, and leave your open probes and relays alone when you refute.
    refutation.a-refutation-adds-no-target:
      says: Each tick pings the next active other member in turn
      hints:
        - Why does your class ping itself after it has refuted?
        - Look at the method that stores your own claim. Does it add the member to a list of targets?
        - Leave out selfId wherever you add a target, or take each new round from the other members in the view.
    refutation.a-refutation-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - Does your own new claim get into the queue when you refute, and stay there until a tick sends it?
        - The sender alone has heard the refutation. The others learn it from your Pings.
        - Store and queue in one method, and use it for your own claim too. If you drop claims, start each new one at 0
          sends.
    refutation.a-claim-that-you-hear-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - Does a claim that wins get into your queue, and do your Pings carry the queue?
        - Queue it whatever its state is, also if only the incarnation changes. It replaces a queued claim about the
          same member.
        - Keep a map from each member to the number of sends. Put 0 when you store a claim, and fill each Ping with the
          lowest counts.
    refutation.a-new-member-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - Does the claim of a member that you did not know get into your queue?
        - "Check both branches of your merge: for a known member, and for an unknown one."
        - Store and queue in one method, and use it for every claim that changes the view.
    refutation.a-claim-is-passed-on-from-each-state:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - Does a claim that wins get into your queue, whatever you believed of the member before?
        - A new incarnation in the same state is news too, and so is the change from DEAD to LEFT.
        - Store and queue in one method, and use it for every claim that changes the view.
    refutation.a-newer-claim-replaces-the-queued-one:
      says: queue each claim that changes your view, your own too. It replaces the member's older one
      hints:
        - Why does this message carry a claim that you do not believe any more?
        - "The queue needs at most one claim for each member: the one in your view."
        - Keep the queue in a map by member, so that a new claim overwrites the old one.
    refutation.a-ping-is-full-unless-rounds-are-shuffled:
      says: "Each Ping carries queued claims, best the least-sent: as many as maxPiggyback allows, or fewer if you shuffle
        each round of Pings"
      hints:
        - Why does this Ping leave out queued claims, although it has room for them?
        - If both the claims and the targets take turns in a fixed order, a claim can go to the same member each time.
        - Sort the queue by the number of sends, and put its first config.maxPiggyback() claims into the Ping.
    refutation.your-suspicion-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - When your own probe makes a member SUSPECT, does that claim get into the queue?
        - A change that you make yourself is news too, and not only for the suspect.
        - Build the SUSPECT claim, and let it take the same path as a claim that you hear.
    dead_transition.a-suspect-dies-on-time:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n), unless it has refuted
      hints:
        - How long does your suspicion last, and what do you store and report at its end? A timer or the next tick may
          end it.
        - n counts yourself and the ALIVE and SUSPECT others. L(n) is 2 for n = 2 or 3, 3 for n = 4 to 7, and 4 for n =
          8 to 15.
        - L(n) is 32 - Integer.numberOfLeadingZeros(n). At the end, merge a DEAD claim with the incarnation, address and
          metadata of the suspicion.
    dead_transition.an-old-timer-does-nothing:
      says: The timer of a refuted suspicion must not end a later one
      hints:
        - The member has refuted the first suspicion. What does the timer of that suspicion do?
        - Timers cannot be cancelled. So the timer must know which suspicion it belongs to.
        - Remember the incarnation with the timer. Declare the member DEAD only if it is still SUSPECT at that
          incarnation.
    dead_transition.a-suspicion-that-you-hear-of-ends-too:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n), unless it has refuted. This includes
        suspicions that you only hear of
      hints:
        - Does each SUSPECT claim that wins start a timer of the full time, whatever the state was before?
        - A suspicion at a higher incarnation is a new one. Count n after you have stored the claim.
        - Start the timer where you store a SUSPECT claim, and put the member and the incarnation into what the timer
          remembers.
    dead_transition.a-suspicion-ends-from-each-state:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n), unless it has refuted. This includes
        suspicions that you only hear of
      hints:
        - Does this SUSPECT claim start a timer of the full time, and does your class return that timer?
        - Any message can bring a suspicion, about a member in any state, and about an unknown one.
        - Start the timer where you store a SUSPECT claim, and add it to the actions that the call returns.
    dead_transition.each-suspicion-runs-on-its-own:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n), unless it has refuted
      hints:
        - Two members are suspects at once. Does each have its own time?
        - Look for one field or one timer name that all suspicions share. Another member's refutation ends no suspicion.
        - Keep the suspicions in a map, and let each timer or deadline know its member and incarnation.
    dead_transition.nothing-but-a-refutation-delays-the-death:
      says: Makes a suspect DEAD after probeTimeout x suspicionMultiplier x L(n), unless it has refuted
      hints:
        - Can a repeated suspicion, or another failed probe, start the suspect's time anew?
        - A claim that equals the one in your view does not supersede it, and so changes nothing.
        - Start a timer only when a SUSPECT claim wins. Leave it alone when you hear that claim again.
    dead_transition.who-dies-here-is-not-pinged:
      says: Each tick pings the next active other member in turn
      hints:
        - Your class has made this member DEAD. Why does it still get a Ping?
        - Look for a list of targets that only a claim from outside renews.
        - Build the DEAD claim, and let it take the same path as a claim that you hear.
    dead_transition.a-death-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - When your timer makes a member DEAD, does that claim get into the queue?
        - A change that you make yourself is news too. The member stays in your view, so its claim can still be sent.
        - Build the DEAD claim, and let it take the same path as a claim that you hear.
    dead_transition.the-dead-are-remembered:
      says: Remember the dead for deadRetention, or an old claim brings them back
      hints:
        - When do you remove a DEAD member from the view, and from which moment do you count?
        - The time is config.deadRetention(), from the member's death. When you forget it, remove it from the queue too.
        - Store clock.instant() with each claim. Remove a DEAD entry only when it is older than deadRetention, or never.
    dead_transition.an-earlier-death-is-over:
      says: Remember the dead for deadRetention
      hints:
        - This member has come back since its first death. Why is it removed from the view?
        - Only a member that is still gone may be forgotten, and the time counts from its last death.
        - Store clock.instant() with each claim. Remove a DEAD entry only when it is older than deadRetention, or never.
    dead_transition.the-dead-are-remembered-from-each-state:
      says: Remember the dead for deadRetention
      hints:
        - From which moment do you count the time of this DEAD entry?
        - The time begins anew with each DEAD claim that you store, whatever the state was before.
        - Store clock.instant() with each claim. Remove a DEAD entry only when it is older than deadRetention, or never.
    dead_transition.a-member-comes-back-from-each-state:
      says: To merge a claim, store it if it supersedes what you believe, or if the member is unknown
      hints:
        - What does your class still remember of this member, apart from its entry in the view?
        - A member that you have forgotten is unknown again, so any claim about it wins.
        - When you remove a member from the view, remove it from each other map, set and list too.
    dead_transition.each-ping-and-ack-tells-the-suspect:
      says: Put a suspicion into each Ping and Ack to the suspect, relayed ones too, so that it can refute
      hints:
        - Does this message carry the suspicion, even if you only relay it, or the queue has dropped the claim?
        - This holds for your own Pings and Acks, and for those that you relay.
        - Build all Pings and Acks in one place. If the receiver is SUSPECT in your view, put that claim before the
          queued ones.
    dead_transition.a-dead-member-is-told-so:
      says: Tell it in your Ack or Sync that it is DEAD
      hints:
        - A member that you believe DEAD speaks again. Does your answer tell it what you believe?
        - It can only come back by refuting that claim, which your queue may have dropped long ago.
        - If the sender of a Ping is DEAD in your view, put that claim first into the Ack. A Sync has the DEAD members
          too.
    metadata_propagation.the-pair-is-stored-at-a-higher-incarnation:
      says: updateMetadata stores the pair, raises your incarnation
      hints:
        - Does your own entry have all pairs so far, and a higher incarnation after each call?
        - A new pair joins the earlier ones, and a repeated key gets the new value. A refutation keeps your metadata.
        - Copy your metadata into a new map, put the pair, and store your entry with that map and your incarnation plus
          1.
    metadata_propagation.each-message-has-your-newest-claim:
      says: updateMetadata stores the pair, raises your incarnation
      hints:
        - Why does this message carry another claim about you than the one in your view?
        - Look for a claim that you have built earlier and kept, or that you build without your metadata.
        - Take your claim from your own entry in the view whenever you send it.
    metadata_propagation.new-metadata-is-announced:
      says: sends your claim in a Gossip to fanout random active others
      hints:
        - Who gets a Gossip from updateMetadata, and does each carry your new claim?
        - Active means ALIVE or SUSPECT. If there are fewer such members than fanout, tell them all, each once.
        - Store your new claim first. Then shuffle the active others, and send it to the first config.fanout() of them.
    metadata_propagation.the-receivers-are-random:
      says: sends your claim in a Gossip to fanout random active others
      hints:
        - Can each active member get the announcement, or do you always tell the same few?
        - Draw from the given random for each announcement.
        - Shuffle the candidates with Collections.shuffle(list, new Random(random.nextLong())) before you take the first
          ones.
    metadata_propagation.new-metadata-ends-no-ping:
      says: updateMetadata stores the pair, raises your incarnation
      hints:
        - A probe and a relayed Ping are open during updateMetadata. Does each still end as usual?
        - They belong to other members, and do not depend on your own incarnation.
        - In updateMetadata, change only your own entry and its place in the queue.
    metadata_propagation.new-metadata-is-passed-on:
      says: From task 6, queue each claim that changes your view, your own too. It replaces the member's older one. Each
        Ping carries queued claims
      hints:
        - Does your new claim get into the queue, and stay there until it has really been sent?
        - The announcement reaches only a few members, or nobody. The others learn of it from your Pings.
        - Queue your claim in updateMetadata. Count a send only for a message that has a receiver.
    metadata_propagation.news-that-does-not-fit-waits:
      says: "Each Ping carries queued claims, best the least-sent: as many as maxPiggyback allows"
      hints:
        - A message has room for few claims. What happens to those that do not fit?
        - They stay queued, and a send counts only for the claims that the message really carries.
        - Sort the queue by the number of sends, take the first maxPiggyback, and raise the count of those alone.
    metadata_propagation.a-claim-is-dropped-after-its-sends:
      says: From task 8, drop a claim after 3 x L(n) sends
      hints:
        - How often does this claim go out? Each message that carries it is one send.
        - A newer claim starts the count at 0. Hearing the same claim again does not. L(n) is 32 -
          Integer.numberOfLeadingZeros(n).
        - Raise a claim's count whenever you put it into a message, and remove it from the queue when the count reaches
          3 x L(n).
    leave.leaving-is-announced:
      says: leave raises your incarnation, makes you LEFT, and sends that claim in the same way
      hints:
        - Is your own entry LEFT at a higher incarnation, and who gets a Gossip with it?
        - "The same way means: to config.fanout() random others that are ALIVE or SUSPECT, or to all if there are
          fewer."
        - Store your LEFT claim first, and then call the method with which updateMetadata announces its claim.
    leave.leaving-is-announced-to-random-members:
      says: to fanout random active others ... sends that claim in the same way
      hints:
        - Can each active member get the Gossip of leave, or do you always tell the same few?
        - Draw from the given random, as in updateMetadata.
        - Store your LEFT claim first, and then call the method with which updateMetadata announces its claim.
    leave.after-leaving-ticks-do-nothing:
      says: Afterwards, ticks do nothing
      hints:
        - What does tick send after leave?
        - A member that has left sends no Ping, even though its view still has others.
        - "Begin tick with: if your own state is LEFT, return an empty list."
    leave.after-leaving-each-ack-says-so:
      says: you need only answer Pings, with your claim
      hints:
        - After leave, do you still answer each Ping, and does each Ack say that you have LEFT?
        - The queue drops that claim after some sends, but every Ack needs it.
        - If your own state is LEFT, put your claim first into each Ack.
    leave.who-has-left-is-never-alive:
      says: you never claim to be ALIVE
      hints:
        - Which call makes you ALIVE again after leave?
        - "Look at your refutation, and at updateMetadata: both store a new claim about yourself."
        - If your own state is LEFT, do not refute, and let updateMetadata do nothing.
    fanout_limit.no-call-exceeds-the-fanout:
      says: No call sends more than fanout messages, apart from PingReqs, SyncRequests and what you relay
      hints:
        - How many messages does the last call send? A Ping, an Ack and a Sync count too.
        - Read the limit from config.fanout(). It can be 1.
        - If a call sends a Ping or an answer, it has room for fanout - 1 more messages.
    fanout_limit.only-a-sync-exceeds-max-piggyback:
      says: Only a Sync carries more than maxPiggyback claims
      hints:
        - How many claims does this message carry? Those that you must put in count too.
        - Read the limit from config.maxPiggyback(). It holds for Ping, Ack, PingReq and Gossip, and can be 1.
        - Choose the claims of all messages in one method. List the urgent ones first, then the queue, and cut the list
          at the limit.
    fanout_limit.a-refutation-has-priority:
      says: Only a Sync carries more than maxPiggyback claims. In an answer, your refutation has priority
      hints:
        - The Ack has room for one claim. Which one does your class choose?
        - "Two claims are urgent here: your refutation, and your suspicion of the sender."
        - Put your own claim first, then the claim about the receiver, then the queue. Cut the list at maxPiggyback.
