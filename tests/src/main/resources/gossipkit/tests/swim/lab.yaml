# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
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

# The exercise itself: 100 points. Each check has three hints, from a question to nearly the answer.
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
    M5: a claim with an incarnation above Long.MAX_VALUE / 2 is ignored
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
    T2: "a new suspicion schedules a timer: probeTimeout x suspicionMultiplier x ceil(log2(n + 1))"
    T3: if the member is still SUSPECT at that incarnation when the timer fires, it becomes DEAD; otherwise nothing
      happens
    T4: hearing the same suspicion again neither restarts its timer nor adds one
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
  items:

    bootstrap:
      category: Basic
      points: 5
      essential: seeds-are-asked-for-their-views
      hints:
        seeds-are-asked-for-their-views:
          - Which message asks another member for its whole view, and to whom does bootstrap send it?
          - Look at what bootstrap returns, and count the addresses in the list of seeds. Rule J1 says what each of them
            gets.
          - >-
            Each seed in the list gets one message that asks for its view: a SyncRequest. bootstrap returns one Send for
            each of them.
        a-chain-of-joins-becomes-one-cluster:
          - Each newcomer asks the one before it. Whom does the last one know, and who is told by it?
          - >-
            Look at your Sync: does it tell of those whom you know by hearsay only? And do you merge the claim of the
            one who asks (J2, V1)?
          - Whoever asks is remembered, and gets all that you may pass on. So the view grows along the chain, and
            whoever asks its end knows everybody.
        each-seed-gets-one-request-with-the-own-claim:
          - What if a seed is listed twice, or is your own address? And what does the request say about others?
          - Look at the loop over the seeds in bootstrap, and at the updates of the request that you build there (J1).
          - Each address counts once, however often it is listed, and yours not at all. The request carries your own
            claim and no other.
        is-born-knowing-only-itself:
          - What does a member know before anybody has told it anything?
          - Look at what your constructor stores about yourself (V2).
          - You start ALIVE at incarnation 0, without metadata. lastUpdate is what the clock shows when you are born.
        sync-request-is-answered-with-the-whole-view:
          - Who belongs into a Sync? Are members that are DEAD or LEFT in it, and is there a limit?
          - Look at what handleMessage puts into a Sync, and in which state each member in it was first heard of (G1,
            M4).
          - A Sync holds you and all you remember, without a limit. Left out are only those who were dead or gone when
            you first heard of them, with no newer claim since.
        two-members-find-each-other:
          - One asks, the other answers. What do both of them know then, and from which message?
          - Look at handleMessage for SyncRequest and for Sync. Are the updates of both merged, and where does the Sync
            go (J2)?
          - The request carries the claim of the one who asks, so the other learns it. The Sync goes back to the address
            that the request came from, and is merged there.
        views-agree-with-each-other:
          - Which states count as alive? Are members that are DEAD or LEFT still in allMembers(), and in which order?
          - Look at allMembers, aliveMembers, clusterSize, isAlive and metadata. Do they all read the same state? See
            V1.
          - allMembers is everybody you remember, sorted by id. aliveMembers is the part that is exactly ALIVE. A
            stranger is not alive and has no metadata.
        any-history:
          - Look at the last call of the run. What does the member hold there, and what does it tell of that?
          - Compare your queries (V1), your SyncRequests (J1) and your Syncs (J2, G1) with your view after the earlier
            steps.
          - All of them read the view as it is now, whatever has changed it, and however large it is. A Sync goes to the
            address that the request came from.

    probe_cycle:
      category: Core
      points: 10
      essential: tick-pings-a-member
      hints:
        tick-pings-a-member:
          - What does a member do in each protocol period, as soon as it knows somebody?
          - Look at what tick returns when you hold one other member ALIVE (P1).
          - A tick sends one Ping, to the next of the others that you hold ALIVE or SUSPECT.
        every-member-is-pinged-within-two-passes:
          - If you choose at random each time, somebody may wait for long. How does a list avoid that?
          - Look at how tick finds its next target, and at what it does at the end of the list (P1).
          - Go through a shuffled list from start to end, and shuffle it again only then. So with N others, two Pings of
            one member are at most 2N - 1 ticks apart.
        nobody-is-probed-twice-when-others-come:
          - Somebody is put into the list that you go through. Whose turn is it then, and who had it just now?
          - Look at what the insertion of a newcomer does to the position in your list, if it lands before that position
            (P1).
          - >-
            An insertion must not shift the turn: whoever had its Ping in this pass waits for the next pass, and the
            others keep their order.
        nobody-is-skipped-when-others-go:
          - Somebody is removed from the list that you go through. Whose turn is it then, and is anybody skipped?
          - Look at what the removal of a member does to the position in your list, if it stood before that position
            (P1).
          - >-
            A removal must not shift the turn: all who have not been pinged in this pass still get their Ping in it, in
            the same order.
        one-active-member-is-pinged-in-each-tick:
          - "Whom does a tick ping: members that are SUSPECT, DEAD or LEFT, or yourself? How many of them?"
          - Look at how tick picks its target, and at what your list still holds when somebody has died or left (P1,
            G5).
          - Each tick pings exactly one of the others that you hold ALIVE or SUSPECT now. If the next in your list is
            DEAD or LEFT, take the one after it in the same tick.
        same-inputs-give-same-actions:
          - Which of your collections has no fixed order? Do you use any randomness but the one you were given?
          - >-
            Look at your fields and at your loops: HashMap, HashSet, Set.of and Map.of have no fixed order. Look for
            chance from elsewhere (D1).
          - The order of actions, and of all you choose from, must depend on the inputs alone. Use collections with an
            order, and draw only from the random you were given.
        sequence-numbers-increase:
          - How does a member tell the answer to this Ping from the answer to an earlier one?
          - Look at where tick takes the number of its Ping from, and at all that sets that counter (P2).
          - Each Ping gets the next number of one counter. It only goes up, whoever is pinged.
        the-order-is-shuffled-again-after-each-pass:
          - After a pass over the list, is the next pass in the same order?
          - Look at the place where your list starts over. Is anything drawn from random there (P1)?
          - At the end of the list, shuffle it again before the next pass begins. So each pass has an order of its own.
        any-history:
          - Look at the last tick of the run. Who has come, gone or moved since this pass began?
          - Look at what your list does when a member is added, dies, comes back or gets another address (P1, G5), and
            at your counter (P2).
          - Each ALIVE or SUSPECT other is in the list once, and gets one Ping in each pass, at the address that your
            view has now.

    ping_ack:
      category: Core
      points: 10
      essential: ping-is-answered-with-an-ack
      hints:
        ping-is-answered-with-an-ack:
          - What does a member say to "are you there?", and which number does the answer repeat?
          - >-
            Look at what handleMessage returns for a Ping: the seq of the Ack, its from, and the address that it goes to
            (P3).
          - A Ping gets an Ack at once. It repeats the Ping's seq, names you as from, and goes to the address that the
            Ping came from.
        a-forgotten-target-breaks-nothing:
          - The target of an open probe is forgotten before the timer fires. What does your code look up then?
          - >-
            Look at handleTimer for a probe, and at tick when it ends a period: do they find the target in your view
            (M6, R1)?
          - You neither ask relays about a forgotten member nor suspect it. If the lookup finds nobody, nothing happens.
        a-relay-forwards-the-answer:
          - Who gets the target's Ack from a relay, under whose number, and in whose name?
          - Look at what you note when a PingReq arrives, at what you do with the target's Ack, and at what a tick
            removes (P7).
          - The Ack goes to the requester's address, with the requester's seq, and with the target as from. You serve
            for probeTimeout at least, also across a tick.
        a-relay-pings-only-whom-it-holds-active:
          - For which targets does a relay do nothing? And when do the updates of the PingReq itself count?
          - "Look at handleMessage for a PingReq: what happens first, the merge or the look at the target's state (P7)?"
          - First merge the updates of the PingReq. Then ping the target only if you hold it ALIVE or SUSPECT. Otherwise
            ping nobody.
        an-ack-ends-the-probe:
          - What happens to an open probe when its Ack arrives? Which timers are still under way then?
          - Look at what handleMessage does with an Ack, and at what handleTimer and tick still find afterwards (P6).
          - "A valid Ack closes the probe. A timer or tick that comes later finds it closed: no PingReq, no suspicion."
        answers-that-are-too-late-are-not-forwarded:
          - What becomes of a relayed Ping that is never answered? How long do you remember who asked?
          - Look at the state in which you note who asked you to relay. When is an entry removed if no Ack comes (P8)?
          - A relay note is dropped with the Ack, or within two periods, by a tick or by a timer. After that the Ack is
            forwarded no more. In time, it still is (P7).
        nothing-is-kept-of-pings-that-are-over:
          - Which of your collections is larger after a hundred periods than after ten?
          - Look at everything that you add to for a Ping, a PingReq or a timer, and at what removes it again (P8).
          - An entry goes with its Ack or within two periods. Ignoring an old entry is not enough, and a list of past
            events counts too.
        every-order-serves-each-requester-once:
          - Several requests are open at once, and their Acks come in any order. Whose is it, and who asked?
          - Look at what you remember for each relayed Ping, and under which key (P7).
          - Each PingReq has a Ping and a number of its own. Its Ack goes to the one who asked, with the number that one
            used, once.
        null-is-refused-and-changes-nothing:
          - An argument is null, or a list holds null. Do you notice before you have changed anything?
          - Look at the first lines of each public method, and at bootstrap with a null among its seeds (R1).
          - Test each argument, and each seed, before the first change; Objects.requireNonNull helps. The exception is a
            NullPointerException.
        any-history:
          - Look at the last call of the run. Which Ping does it belong to, and what else is open at that moment?
          - Look at how you tell open probes and relays apart, and at everything that removes one (P3, P6, P7, P8).
          - Keep each open Ping under its own seq, with its target. Only an Ack with both ends it. A relay serves for
            probeTimeout at least, and two periods at most.
        no-history-breaks-a-member:
          - What is unusual about the last step of the run, or about the settings?
          - If the failure names an exception, look at its line. Names, numbers and settings may be anything that the
            vocabulary accepts (R1).
          - A name may hold any character, a member may be forgotten, a setting may be huge or endless. Compare
            durations instead of adding them to an instant.

    suspicion_timeout:
      category: Core
      points: 15
      essential: silence-makes-a-suspect
      hints:
        silence-makes-a-suspect:
          - A whole period has passed without an Ack. What does the member believe of its target now?
          - Look at what handleTimer or tick does when probeInterval has passed since the Ping, and the probe is still
            open (P5).
          - >-
            An open probe ends with its period: its target becomes SUSPECT, at the incarnation that you held when you
            pinged it.
        a-bare-ack-does-not-clear-a-suspicion:
          - An Ack carries no incarnation. Can it outbid a suspicion?
          - Look at what handleMessage changes when an Ack of a suspect arrives (T6).
          - An Ack ends the probe and no more. Only a winning claim, ALIVE at a higher incarnation, makes the suspect
            ALIVE again.
        everybody-suspects-a-crashed-member:
          - A member has crashed. Who notices, and who hears of it?
          - >-
            Look at how each member comes to suspect another: at the end of a period, and when it merges SUSPECT (P5,
            T1).
          - Each member probes everybody in its turn, or hears SUSPECT from others. Both make the crashed one SUSPECT
            first, and are reported as such.
        hearing-a-suspicion-again-changes-nothing:
          - You hear the same suspicion from many members. Does each of them start the clock anew?
          - Look at what your merging does with a SUSPECT claim that equals what you hold (T4, M3).
          - A claim that does not win schedules nothing. The first timer of that suspicion goes on, and decides at its
            own time.
        nobody-is-suspected-without-a-reason:
          - Everybody answers in time, and yet somebody is suspected. Which message came first?
          - >-
            Look at the order of things in one instant: does an Ack that came in time still find its probe, and whose
            probe does your timer end (P5)?
          - Only a whole period without a valid Ack makes a suspect. A timer or tick may end only the probe that it
            belongs to, never a younger one.
        suspicion-comes-at-the-end-of-the-period-not-earlier:
          - When exactly does silence make a suspect? And which state comes after ALIVE?
          - "Look at when handleTimer or tick ends an open probe: at probeInterval, or earlier (P5, T1)?"
          - Until the period has ended, the target stays ALIVE. Then it becomes SUSPECT, never DEAD straight away.
        the-accused-are-told-in-every-answer:
          - Somebody whom you hold SUSPECT, DEAD or LEFT talks to you. What does it need to hear?
          - Look at the updates of your Acks, forwarded Acks and Syncs, when you do not hold the receiver ALIVE (T7,
            G2).
          - Each such answer carries what you hold of its receiver. It goes before other news, even if it was retired,
            or if nobody else may hear it from you.
        the-time-to-refute-grows-with-the-cluster:
          - How does the time to refute grow with the cluster? Whom does n count, and when is it taken?
          - >-
            Look at where you compute the delay of a suspicion timer: which members do you count, before or after the
            change (T2)?
          - The delay is probeTimeout x suspicionMultiplier x L(n). n counts you and all others that are ALIVE or
            SUSPECT just after the change, the suspect too.
        any-history:
          - Look at the last call of the run. Which probe or suspicion is open there, and what has happened since it
            began?
          - Look at what ends a period (P5), at the n in your delay (T2), and at what a message to an accused member
            carries (T6, T7).
          - Only a period without a valid Ack makes a suspect. Each new suspicion gets its own timer. Each Ping, Ack and
            Sync tells its receiver what you hold against it now.

    indirect_probe:
      category: Core
      points: 10
      essential: silence-asks-the-relays
      hints:
        silence-asks-the-relays:
          - The direct Ping has not been answered in time. Whom can you ask to try another path?
          - Look at what handleTimer does at probeTimeout, and whether tick schedules that timer (P4).
          - At probeTimeout, a probe still open sends PingReqs for its target to indirectProbes other members. The
            suspicion waits until the period ends.
        a-broken-link-is-bridged:
          - Two members cannot reach each other, but everybody else can. Who carries the question and the answer?
          - >-
            Follow one probe through three members: your PingReq, the relay's Ping and its Ack, the forwarded Ack (P4,
            P7).
          - The relay pings at once, under its own number, and forwards the Ack under yours with the target as from. It
            must reach you before the period ends.
        an-ack-that-does-not-fit-is-ignored:
          - Two things make an Ack valid. Which fields of it do you compare, and with what?
          - Look at the test in handleMessage that lets an Ack end a probe (P6).
          - The seq must be that of an open probe, and from must be the target of that very probe. Any other Ack leaves
            the probe open.
        everyone-is-asked-sometimes:
          - Are some members never asked, because they stand at the end of your list?
          - "Look at how you pick some of the candidates: always the first ones, or with random (P4)?"
          - The relays are a random choice among all candidates, made anew for each probe.
        one-answer-through-a-relay-is-enough:
          - One relay brings the target's Ack. What does the silence of the others mean?
          - Look at what handleMessage compares when an Ack comes from another address than the target's (P6).
          - An Ack counts by its seq and its from, whatever address it came from. It ends the probe, and no other relay
            has to answer.
        relays-are-distinct-alive-others:
          - Who can be a relay? Not the target, not you, nobody twice, and in which state? How many are asked?
          - Look at the list from which handleTimer picks its relays, and at the fields of the PingReq (P4).
          - Candidates are the others that are exactly ALIVE, without the target. Ask as many as indirectProbes says, or
            all if there are fewer, with the seq of the Ping.
        any-history:
          - Look at the last probe of the run. What does the member hold of the target and of the others at
            probeTimeout?
          - Look at when you choose the relays, and at everything that can end a probe before that (P4, P6).
          - >-
            Decide at probeTimeout, with the view of that moment. Only an Ack with the seq and the target of the probe
            ends it: no other message does.

    refutation:
      category: Safety
      points: 15
      essential: suspicion-of-oneself-is-refuted
      hints:
        suspicion-of-oneself-is-refuted:
          - Somebody says that you are suspect. Which claim about yourself wins over that, and who must hear it?
          - Look at your merging when the claim is about yourself. What do you compare, what do you raise, what do you
            send (S1, S2)?
          - Your incarnation becomes one more than that of the claim. You say ALIVE at that incarnation, in a Gossip to
            the address that the claim came from.
        a-cluster-agrees-after-a-storm:
          - The storm is over, everybody has met everybody, and two members still disagree. About which claim?
          - Find in the diagram the claim on which the two differ. Did it lose a comparison, or was it not passed on
            (M1, M4, T7)?
          - Everybody ends with the greatest claim, if each winner is queued, the accused hear of it in every answer,
            and each outbids what is wrong about itself.
        an-earlier-life-is-outbid:
          - Somebody knows you at an incarnation that you have never reached, or with content you never had. Why?
          - >-
            Look at what you do with an ALIVE claim about yourself: do you compare its incarnation, its metadata and its
            address (S4)?
          - If it is newer than you, or as new with other content, outbid it by one and keep your own content. If it
            equals your own claim, do nothing.
        every-accusation-is-outbid-where-it-came-from:
          - Which incarnation outbids the claim? Who has to hear it, and by which message?
          - >-
            Look at each kind of message in handleMessage: do its updates reach the refutation, and does the sender get
            the result (S1, S2)?
          - >-
            ALIVE at the claim's incarnation + 1 goes back to the sender: in the answer, if there is one, otherwise in a
            Gossip.
        every-order-ends-in-the-refutation:
          - Two claims about one member cross. Does anything depend on which of them arrives first?
          - Look at the comparison that decides whether a claim is stored, and at what you answer when it is about you
            (M1, S1).
          - The greater (incarnation, state) wins whenever it arrives, so a refutation ends every suspicion that it
            outbids.
        incarnations-that-could-not-be-outbid-are-ignored:
          - Nobody could ever outbid Long.MAX_VALUE. Where is the bound, and does it hold for claims about you too?
          - Look at the very start of your merging, before it asks whom the claim is about (M5).
          - A claim above Long.MAX_VALUE / 2 is skipped, about others and about you. Claims below the bound count as
            usual, and you still outbid those about you.
        stale-accusations-are-ignored:
          - The claim about you is older than what you have said since. Is there anything left to refute?
          - Look at the comparison with your own incarnation, before you refute (S3).
          - "A claim about you at a lower incarnation does nothing at all: no raise, no message, nothing queued."
        the-greatest-claim-wins-and-replaces-everything:
          - Which of two claims about one member wins, and what of the old belief survives the winner?
          - Look at the comparison in your merging, and at every field that the winner brings (M1, M2).
          - Compare the incarnation first, then ALIVE < SUSPECT < DEAD < LEFT. The winner replaces state, incarnation,
            address and metadata. lastUpdate is now.
        whoever-restarts-is-one-of-the-cluster-again:
          - A process restarts at incarnation 0, and others remember its earlier life. Who has to give way?
          - >-
            Look at what a newborn does with a Sync that holds claims about itself: other state, other metadata, higher
            incarnation (S4).
          - >-
            The newborn outbids what is remembered of its earlier life, ALIVE or not, and keeps its present content. The
            others take that claim: it is higher.
        whoever-stalled-is-alive-again:
          - A member was stalled, and the others hold it SUSPECT or DEAD. How does it learn that?
          - Look at what your Pings and Acks tell a member that you hold SUSPECT or DEAD, and at what it does with that
            (S1, S2, T7).
          - The answer to its first Ping says what the others hold of it. It refutes that, one incarnation higher, and
            its new claim then wins everywhere.
        any-history:
          - Look at the last message of the run. Which of its claims wins, and what did the member hold before?
          - Take the claims one after another (M1, M2). Compare those about yourself with the incarnation that you had
            before the message (S1, S4).
          - A claim that loses or is ignored does not stop the next ones. A winner replaces everything. Compare
            incarnations as long values, and everything else with equals.

    dead_transition:
      category: Core
      points: 10
      essential: a-suspicion-that-runs-out-is-death
      hints:
        a-suspicion-that-runs-out-is-death:
          - The suspect has had its time to refute. What is it now?
          - Look at what you schedule when a suspicion begins (T2), and at what handleTimer does with that timer (T3).
          - If the member is still SUSPECT at the incarnation of that suspicion, it becomes DEAD, at that same
            incarnation.
        a-timer-belongs-to-one-suspicion:
          - Between suspicion and timer the member has renewed itself. Whose timer is it that fires now?
          - Look at what you remember with each suspicion timer, and at what you compare when it fires (T3).
          - Tie each timer to a member and to the incarnation at which it was suspected. When that no longer fits,
            nothing happens. A new suspicion has its own timer.
        death-comes-when-the-timer-fires:
          - At which instant does the suspect die, what is reported, and who else has to hear of it?
          - Look at what handleTimer returns for that timer, and at what it puts into the queue (T3, M4).
          - The death comes with its timer and no earlier. It is reported once, from SUSPECT to DEAD, and queued, so
            that the next ticks pass it on.
        every-change-is-reported-once:
          - When is a change reported, with which old state, and how often? Which deaths are not news?
          - Look at where your merging adds a MembershipChange, and at the old state that it puts in (M4).
          - >-
            Report one change for each winner that alters the state. Strangers: an empty old state if ALIVE or SUSPECT,
            no report if DEAD or LEFT. Nothing about yourself.
        everybody-knows-who-has-crashed:
          - How long can it take, at most, until the last member knows that somebody has crashed?
          - "Look at each member's way to DEAD: its own probe and suspicion, or the SUSPECT that it hears (P5, T2, T3)."
          - Within two passes everybody has probed the crashed one or heard of it. Each then waits the time of T2. The
            living refute, and stay ALIVE.
        without-loss-only-the-crashed-are-dead:
          - No message is lost here. Does every Ack end its probe, and does every suspicion of the crashed member end?
          - Follow one probe to its Ack (P6), and one suspicion from its timer to the death (T2, T3).
          - Compare ids with equals, because a message brings new objects. Give each suspicion a timer, also your own,
            and declare the suspect DEAD when it fires.
        no-order-ends-a-new-suspicion-by-an-old-timer:
          - A suspect refutes, and is suspected once more. Which timer may declare it dead now?
          - Look at what handleTimer compares before it makes a suspect DEAD (T3).
          - A refutation ends the suspicion, and its timer does nothing any more. A new suspicion lasts its own full
            time.
        no-order-makes-a-suspicion-longer-or-shorter:
          - Probes, rumours and timers come in any order. Which of them may end a suspicion, and when?
          - Look at all that touches a suspect between the claim that made it one and its timer (T2, T3, T4).
          - Only a greater claim ends a suspicion early. Otherwise the member is DEAD when the timer of that suspicion
            fires, not before or after.
        tombstones-are-kept-for-their-time-and-then-forgotten:
          - How long do the dead have to be remembered, so that an old claim does not revive them? And then?
          - "Look at where tick forgets: which time it compares, with which sign, and for which states (M6)."
          - DEAD and LEFT stay until more than deadRetention has passed since their lastUpdate. The next tick drops them
            without a report. Then they are strangers.
        unknown-and-repeated-timers-do-nothing:
          - "A timer name that you have never given out, or that has run before: what may happen?"
          - Look at how handleTimer finds out what a name means, and at what it forgets once a timer has run (T5).
          - A name that you did not give out, or whose work is done, does nothing. Remember the open ones, or check the
            state that the name speaks of.
        any-history:
          - Look at the end of the run. Which suspicion or death is it about, and was there an earlier one of that
            member?
          - Look at what a timer name stands for (T3, T5), at what you report (M4), and at all that you remove when you
            forget a member (M6).
          - A timer belongs to one member at one incarnation, whatever its name. Each change of state is reported once.
            A forgotten member leaves nothing behind.

    metadata_propagation:
      category: Core
      points: 10
      essential: metadata-reaches-another-member
      hints:
        metadata-reaches-another-member:
          - You have something new to say about yourself. Who hears it at once, and what exactly do they hear?
          - Look at the actions that updateMetadata returns, and at the metadata in the claim that they carry (K1, G4).
          - >-
            updateMetadata sends Gossip at once, with your own claim: the incarnation one higher, and all your metadata
            in it.
        a-newer-claim-brings-its-address-and-metadata:
          - A member has moved and says so in a newer claim. Where do you send its next Ping?
          - Look at what your merging replaces when a claim wins, and at where tick gets the address of its target (M2).
          - The winner replaces the address and the metadata too. Every later message goes to the address that you hold
            now, none to an old one.
        an-update-is-sent-as-often-as-the-cluster-is-large:
          - How often is one update sent in all? Count every message that carries it, of every kind.
          - >-
            Look at the counter of a queued update: where does it go up, for which kinds of message, and when does the
            update go (G2)?
          - Each Ping, Ack, PingReq and Gossip that carries it counts as one, announcements included. After 3 x L(n) of
            them it is retired.
        each-update-is-stored-and-raises-the-incarnation:
          - "The same value again, or another key: what becomes of the older pairs, and of the incarnation?"
          - Look at what updateMetadata does to the map, to your incarnation and to your lastUpdate (K1).
          - Each call adds or replaces one pair, and keeps the others. The incarnation rises by 1 each time, also for
            the same value. lastUpdate is now.
        metadata-spreads-through-the-cluster:
          - One member has news, and tells a few. Do those pass it on, and do they go on long enough?
          - >-
            Look at your merging: is a winning claim queued? And look at the number of sends after which you retire it
            (G2, M4).
          - >-
            Whoever learns it queues it as well, and sends it 3 x L(n) times: with Pings, Acks and the Gossip of each
            tick.
        the-last-send-is-the-last:
          - An update has just been sent for the last time, and the next moment the cluster is larger. And now?
          - Look at what happens to the count of an update when the cluster grows (G2).
          - Retire the update at once. Or keep it and its count until its next turn, and then send it until it has been
            sent 3 x L(n) times in all, with the new n.
        what-does-not-fit-stays-queued:
          - There is more news than a message can hold. What happens to the rest of the queue?
          - Look at what happens to the updates that a message had no room for, and to their counters (G2).
          - Only what went into the message is counted. The rest waits in the queue with its count unchanged, and has
            its turn later.
        what-is-handed-out-is-nobody-elses:
          - You hand out one of your own lists or maps. What if the caller changes it, or you do later?
          - "Look at what your getters and your calls return: your own collection, a view of it, or a copy (R2)?"
          - Hand out copies, or collections that cannot change. And return a fresh list of actions from each call, which
            you never touch again.
        any-history:
          - Follow the update that the failure names through the run. How often is it sent, and what is n each time?
          - Look at what queues, counts and retires an update (G2), and at what updateMetadata checks and stores (K1,
            R1).
          - Each winning claim starts at 0. Each copy counts, also a compulsory one. Compare the count with the limit of
            now. Check for null before you change anything.

    leave:
      category: Edge
      points: 5
      essential: the-goodbye-is-announced
      hints:
        the-goodbye-is-announced:
          - How do the others learn that you have not crashed, but gone on purpose?
          - Look at what leave returns, and at the claim that it carries (L1, G4).
          - leave makes you LEFT, one incarnation higher, and sends that claim at once, as Gossip.
        after-the-goodbye-nothing-starts:
          - You have left. What is there to do for tick, leave, updateMetadata and bootstrap?
          - >-
            Look at the first lines of tick, leave, updateMetadata and bootstrap: do they notice that you have left (L1,
            L2)?
          - "After leave, these four do nothing: no message, no report, and your own claim stays as it is."
        every-order-ends-in-the-goodbye:
          - The goodbye overtakes other news about you, or the other way round. Who believes what in the end?
          - Look at the incarnation of your goodbye, when you have refuted something just before (L1, S1).
          - The goodbye is one incarnation above all that you have said before, so it wins in whatever order the claims
            arrive.
        everybody-knows-who-has-left:
          - One member leaves and then switches off. Does anybody take that for a crash?
          - >-
            Look at what others do with a LEFT claim: do they pass it on, and do they still ping, or suspect, whom they
            hold LEFT (L1, L2)?
          - LEFT wins over everything at its incarnation, and is passed on as news. Whoever holds it neither pings nor
            suspects that member any more.
        open-probes-are-dropped:
          - A probe was open when you left. Who still waits for its Ack?
          - Look at what leave does to your open probes, and at what handleTimer and tick do with them later (L2).
          - "With leave, all open probes are gone. Their timers find nothing: no PingReq, no suspicion."
        the-goodbye-has-a-higher-incarnation:
          - Which incarnation does the goodbye carry, so that it wins over whatever is said at the present one?
          - Look at all the fields of your own claim after leave, and at aliveMembers and isAlive (L1, V1).
          - The goodbye is LEFT at your incarnation + 1, with your address and your metadata kept. From then on you are
            not among the alive.
        the-goodbye-is-defended:
          - Somebody claims something newer about you than your goodbye. Do you come back to refute it?
          - >-
            Look at the refutation in your merging: which state does it give you after leave, and which claims does it
            answer (L2)?
          - >-
            Only a claim at a higher incarnation than your goodbye is answered: one above the highest, LEFT again, to
            its sender too. All others do nothing.
        any-history:
          - Look at the calls after leave. What was still open or queued when the member left?
          - Look at each method for what it does once you have left (L1, L2), and at your relays (P8).
          - After leave, ticks and timers send nothing and suspect nobody. Each Ack for you carries LEFT, and a claim
            about you is outbid with LEFT.

    fanout_limit:
      category: Safety
      points: 10
      essential: a-tick-in-a-big-cluster-stays-within-the-fanout
      hints:
        a-tick-in-a-big-cluster-stays-within-the-fanout:
          - There is much to tell, and a big cluster to tell it to. How many members does one tick contact?
          - "Look at the Gossip part of tick: over whom does it loop, and when does it stop (G3)?"
          - A tick contacts at most fanout members, and the pinged one is one of them. The rest of the news waits for
            later ticks.
        a-quiet-cluster-is-quiet:
          - Nothing has happened for a while. Which messages does each member send in a period, and with what?
          - Look at what tick and your Acks carry when nothing has changed for long. Does your queue ever become empty
            (G6, G2)?
          - When all news is retired, each member sends one Ping in a period and gets one Ack, both without updates.
            There is no Gossip and no PingReq.
        a-tick-contacts-as-many-as-the-fanout-while-there-is-news:
          - While news is queued, how many members does a tick contact in all, and does the pinged one count?
          - Look at how tick counts its receivers, and at what it does when the queue is empty (G3).
          - While news is left after the Ping, Gossip goes to others until fanout members, or all there are, have been
            contacted. Without news there is only the Ping.
        everyone-is-told-sometimes:
          - Are some members never told, because they stand at the end of your list?
          - "Look at how that call picks the receivers of its Gossip: always from the front, or with random (G3, G4)?"
          - The receivers are a random choice among the others that are ALIVE or SUSPECT, made anew in each tick and for
            each announcement.
        messages-do-not-grow-with-the-news:
          - Many members are new to you. How many updates does one of your messages carry?
          - Look at where you take updates from your queue. What ends that loop (G1)?
          - However many updates are queued, a message carries at most maxPiggyback of them. The others wait for the
            next messages.
        news-of-others-waits-for-the-next-tick:
          - You have heard news about somebody else. Is it urgent enough for messages of its own?
          - Look at what handleMessage and handleTimer send beside their answers, when a claim about another member wins
            (G4).
          - News about others is only queued. Gossip about it starts in the next tick; handling a message or a timer
            sends none.
        no-order-breaks-a-bound:
          - News comes from two sides at once, in any order. Which call sends more than it may, and to whom?
          - Look at the calls that refute, announce or tick while other news is still queued, and at what each of them
            sends (G3, G4).
          - >-
            However events are ordered: at most fanout members for each tick or announcement, one message to an address,
            maxPiggyback claims in it.
        own-news-goes-to-as-many-as-the-fanout:
          - You have news of your own. How many members hear it at once, and which members are worth telling?
          - "Look at the receivers of the announcement in updateMetadata and leave: how many, and in which states (G4)?"
          - Gossip with the new claim goes to min(fanout, candidates) different random others that are ALIVE or SUSPECT.
            Each such Gossip carries the claim.
        the-bounds-hold-in-a-busy-cluster:
          - Much is going on at once. Which call sends more than it may, and which limit does it break?
          - >-
            Look at the call in which the diagram ends: count its updates, its receivers, and the messages to one
            address (G1, G3, G5).
          - >-
            The bounds hold for a call as a whole: answers, refutation and Gossip are counted together, and compulsory
            updates take room from the news.
        any-history:
          - Look at the last call of the run. Who gets a message, who is a candidate, and what is still queued?
          - Count the receivers of that call (G3, G4, G5), and the updates in each message (G1).
          - Choose among the ALIVE and SUSPECT others that this call sends nothing else. The Ping of a tick and the
            answer to an accuser each take one place of the fanout.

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
        the-application-sees-the-view-that-is-compared:
          - "What you tell others of your view, and what you tell the application: can they differ?"
          - "Look at aliveMembers, isAlive and metadata: do they ask the view that antiEntropySync sends (A2)?"
          - Each of these calls answers from one and the same view, that of all that you remember.
        the-dead-are-asked-and-the-gone-are-not:
          - After a partition both sides hold each other dead. Whom does a member have to ask, then?
          - "Look at the list that antiEntropySync chooses from: all but the LEFT (A1)."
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
          - "Look at where you compare how often an update was sent with the limit: only after a send (Q3)?"
          - "The limit is that of now: what was sent as often already is not sent once more, it is retired."
        compulsory-copies-come-before-the-news:
          - A message has room for one update, and its receiver is held SUSPECT. Which one does it carry?
          - Look at what comes before the queue when you fill a message (Q1, G2, T7).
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
          - Look at the delay of the timer that a new suspicion schedules (C2).
          - "With C = 0 the formula gives max: six times what T2 says. The suspect has all that time to refute."
        a-late-confirmation-ends-it-at-once:
          - A confirmation comes so late that the shorter time is over already. How much remains?
          - "Look at what you do when the remaining time is zero or negative: a timer of no length is possible (C3)."
          - "The member is then DEAD at once: in this call, or by a timer that runs out in the same instant."
        a-new-suspicion-begins-afresh:
          - The suspect has refuted, and is suspected anew. Who has confirmed the new suspicion so far?
          - Look at when you forget the sources of a suspicion, and at which suspicion a timer belongs to (C2, T3).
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
          - Look at what suspicionTimeout computes, after joins and after deaths (C1, T2).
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
          - Look at what autoTune does with clusterSize(), and at what config() returns afterwards (U2).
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
          - "Look at which number autoTune compares: clusterSize() counts the ALIVE, you included (U2, V1)."
          - The size is clusterSize() as it is now; it may shrink again, and the settings with it.
        the-false-alarms-are-those-of-an-observer:
          - Your probe failed, but the member was alive after all. How do you find out, and is that counted?
          - Look at which claims end a suspicion of your own, and at suspicions that came by hearsay (U7).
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
    hints:
      - All members ask node1 for its view. How does an early member hear of one that asks later?
      - Follow the claim of a newcomer from its SyncRequest (J1, J2) into your queue (M4), and into your Pings (G2).
      - Merge the updates of every message, and queue each claim that wins. Pings carry what is queued, and an update
        stays queued until it has been sent 3 x L(n) times.
  every-crash-is-noticed:
    says: all members declare a crashed member dead
    hints:
      - The crashed member answers nothing. Who pings it, who suspects it, and what ends the suspicion?
      - Follow it from a Ping (P1) to the suspicion (P5), and from the timer (T2) to the death (T3). Then look for an
        old claim that brings it back (M1).
      - Ping every member in turn, and suspect one that is silent for a period. Each suspicion gets one timer, which
        makes the suspect DEAD. Only a higher incarnation makes it ALIVE again.
  false-suspicions-are-rare:
    says: lost messages rarely make a running member a suspect
    hints:
      - A Ping or its Ack is lost in one probe of five. Which other way can the answer take, and how long do you wait?
      - Follow a probe from probeTimeout (P4) through a relay (P7) to the forwarded Ack (P6). When do you suspect (P5)?
      - At probeTimeout, ask the relays and keep the probe open. One Ack through any relay ends it. Suspect the target
        only if no valid Ack has come after a whole probeInterval.
  no-running-member-is-declared-dead:
    says: no running member is declared dead
    hints:
      - A member that pauses is suspected. How long does it have to refute, and who hears the refutation?
      - Follow the suspicion (T1, T2) to the suspect (T6), and its refutation (S1) to all others (M1, G2). What does the
        old timer do then (T3)?
      - Wait the whole time of T2. The suspect raises its incarnation, and everybody passes that on. A timer makes a
        member DEAD only if it is still SUSPECT at that incarnation.
  a-restarted-member-comes-back:
    says: a member that restarts is taken back
    hints:
      - The new process starts at incarnation 0, and the others hold it DEAD. How does it learn that, and what wins?
      - Look at the Sync that answers it (J2, T7), at its refutation (S1), and at how the others merge that (M1, L3).
      - The Sync tells the member that it is DEAD. It refutes that like a suspicion, and ALIVE at the higher incarnation
        replaces DEAD in every view.

# A class makes a mistake if one of these checks sees its symptom.
classicMistakes:
  A:
    name: no indirect probe
    rule: P4
    symptomIn: [indirect_probe.silence-asks-the-relays]
  B:
    name: a refutation without a higher incarnation
    rule: S1
    symptomIn: [refutation.suspicion-of-oneself-is-refuted]
  C:
    name: no SUSPECT state
    rule: T1
    symptomIn: [suspicion_timeout.everybody-suspects-a-crashed-member]
  D:
    name: a fanout that grows with the cluster
    rule: G3
    symptomIn: [fanout_limit.a-tick-in-a-big-cluster-stays-within-the-fanout]
  E:
    name: messages without a bound
    rule: G1
    symptomIn: [fanout_limit.messages-do-not-grow-with-the-news]
  F:
    name: a crash goes unnoticed, or a running member is declared dead
    rule: T3
    symptomIn: [dead_transition.without-loss-only-the-crashed-are-dead]
