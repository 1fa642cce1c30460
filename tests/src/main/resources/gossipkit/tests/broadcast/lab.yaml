# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: broadcast
place: 3
title: Broadcast over a tree that mends itself, with Plumtree
hours: {pass: 4, all: 7}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.broadcast.simulation.BroadcastSimulation
over:
  swim: gossipkit.tests.broadcast.simulation.OverSwim

# In percent of the points. Nobody passes with one of the classic mistakes.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
exercise:
  class: BroadcastTree
  implements: gossipkit.broadcast.BroadcastProtocol
  queries: [eagerPeers, lazyPeers]
  # Checks call it after most other calls, so its result comes along with them. It changes nothing.
  view: eagerPeers
  determinism:
    rule: D1
    check: delivery.equal-calls-give-equal-actions
  constructor:
    - gossipkit.net.Address
    - gossipkit.broadcast.BroadcastSettings
    - java.util.random.RandomGenerator
  rules:
    P1: "every peer that is up is either eager or lazy; peerUp makes a new peer eager, and sends nothing; peerDown takes a
      peer out"
    P2: a message from an address that is no peer is handled by the same rules, but makes nobody a peer
    P3: peerDown also drops what that address has announced, and the ids that wait for it
    B1: "broadcast makes an id of the member's own address and a number that no other message of this address has, also
      none of an earlier process; then B3"
    B2: a Gossip whose id is not remembered is new; its sender becomes eager; then B3
    B3: "a new message is remembered, delivered once, sent to every eager peer and announced to every lazy one, except to
      the peer that it came from"
    B4: a Gossip whose id is remembered makes its sender lazy, and the sender is sent Prune, also if it was lazy before
    B5: Prune makes its sender lazy
    A1: ids wait for announceDelay, counted from the first one; then each peer gets one IHave with all ids that wait for
      it
    A2: ids that wait for a peer are announced even if it has become eager since
    G1: whoever sends an IHave is a holder of each message in it that is not remembered; a wait of graftTimeout begins
      unless one is running; nothing else happens
    G2: if the message comes, nobody is asked; if the wait runs out first, one holder is sent Graft and becomes eager, and
      a wait of retryTimeout begins
    G3: if a wait runs out and no holder is left, the message is given up; the next IHave that names it begins with G1
    G4: Graft makes its sender eager; if the message is remembered, the sender gets it as a Gossip
    M1: the newest maxRemembered messages are remembered with their payloads, in the order in which they were new
    R1: no call throws for well-formed arguments; an unknown timer name does nothing; a null argument throws
      NullPointerException and changes nothing
    R2: what is returned does not change later, and changing it does not change the protocol
    D1: "equal constructor arguments, random numbers and calls give equal actions"
    F1: those who live to the end and are connected all deliver a message once, or none of them does; all, if its speaker
      is one of them
    F2: with n members and E links, the first broadcast costs 2E-(n-1) Gossips, 2(E-n+1) Prunes and no IHave
    F3: once a broadcast has run alone, the eager links are a tree of all members, and both ends of each link agree
    F4: in such a tree, a broadcast costs n-1 Gossips, at most 2(E-n+1) announced ids, no Graft and no Prune
  items:

    delivery:
      category: Basic
      points: 10
      essential: in-a-line-of-three-all-hear-what-each-one-says
      hints:
        in-a-line-of-three-all-hear-what-each-one-says:
          - The one in the middle hears a message. Who has not heard it yet?
          - B3 has three parts for whoever hears something new. Look for the one that is missing.
          - Return a Deliver, and a Send with the same Gossip for each peer except the one that it came from.
        a-new-message-goes-to-all-but-its-sender:
          - Who surely knows the message already?
          - Compare the receivers of your Gossips with B3. Each peer is there once, except one.
          - Skip the address that handleMessage was given as from. All other eager peers get the Gossip.
        the-speaker-hears-itself-and-an-empty-payload-is-a-message:
          - Does the application of the speaker hear what it has said?
          - B1 ends with B3, so broadcast does all that a member does with a new message. An empty payload is one, too.
          - broadcast returns a Deliver with the new id, and a Gossip for each peer.
        a-message-is-known-by-its-whole-id:
          - When are two messages the same one?
          - Look at the key under which you remember messages. B2 speaks of the id, and of nothing else.
          - Use the whole MessageId as the key. The payload, the number or the origin alone are not enough.
        equal-payloads-are-two-messages:
          - Somebody says "yes" twice. How many messages are that?
          - "Look at where the number of a new message comes from: B1 wants one that no other message has."
          - Draw the number from the random generator. A number that is computed from the payload comes twice.
        a-restarted-member-takes-new-numbers:
          - The process starts again and has forgotten everything. Have the others forgotten, too?
          - "Look at the first number after a restart. B1 counts the messages of earlier processes, too."
          - "random.nextLong() needs no memory: the new process draws other numbers than the old one."
        none-of-three-thousand-numbers-comes-twice:
          - How many different numbers can your method give? And how soon do two of them meet?
          - "B1 allows no number twice. Look for a small range, such as nextInt(1000), or a cast to int."
          - Use all 64 bits of random.nextLong(), without a bound.
        equal-calls-give-equal-actions:
          - Where does your class get anything that is not the same in a second object?
          - "D1: look for hashCode of an object, the order of a HashSet, or a random generator of your own."
          - Draw numbers only from the generator that the constructor was given, and keep peers in a LinkedHashSet.
        null-is-refused-and-changes-nothing:
          - What has your member changed already when it finds out that an argument is null?
          - "R1 wants a NullPointerException before any change, for each argument."
          - Call Objects.requireNonNull for each argument at the beginning of each method.
        in-any-tree-all-hear-what-anybody-says:
          - Follow one message through the picture. Who is the first that does not get it, or gets it twice?
          - Look at what that member's neighbour returned when it heard the message, and compare it with B3.
          - "A new message is delivered and sent to each peer except its sender: in a tree, all hear it once."
        any-history-of-messages:
          - Look at the last call. What is unusual about its message, or about what came before?
          - B1 and B3 hold for any id, any payload and any number of peers. List who is eager, and compare with what the
            call sends.
          - Each new message gets one Deliver, and one Gossip for each eager peer except its sender. Compare ids and
            addresses as a whole, with equals.

    tree:
      category: Core
      points: 30
      essential: among-four-the-first-broadcast-costs-nine-payloads-and-the-second-three
      hints:
        among-four-the-first-broadcast-costs-nine-payloads-and-the-second-three:
          - Four members are to hear a message. How many copies does that take at least?
          - The first broadcast shows which links bring copies that nobody needs. B4 says what to do with them.
          - "A Gossip that is remembered: its sender becomes lazy and is sent Prune. Lazy peers get no Gossip."
        who-sends-a-duplicate-is-told:
          - You have decided not to send to that peer any more. How does the peer learn that it need not send to you?
          - A link has two ends. Read in B4 what the sender of a duplicate gets.
          - Return new Send(from, new Prune()) when a Gossip is not new.
        a-duplicate-makes-a-link-lazy-and-is-not-passed-on:
          - The same message comes from a second peer. What is different from the first time?
          - "Compare what you return, and both sets of peers, with B4: two things happen, and nothing else."
          - Move the sender from the eager to the lazy peers, and return one Prune for it.
        a-lazy-peer-that-sends-a-duplicate-is-told-too:
          - It is lazy here, and sends payloads nevertheless. What does it believe about this link?
          - Look for a condition around your Prune. B4 has none.
          - Its end of the link is still eager. So send Prune for every duplicate, whoever sends it.
        a-prune-makes-its-sender-lazy:
          - A peer does not need your payloads. What do you send it from now on?
          - B5 is one sentence. Does your method do more, or less?
          - Move the sender from the eager to the lazy peers, and return an empty list.
        who-brings-a-new-message-is-eager-again:
          - A lazy peer was the first to bring a message. Was it right to cut that link out of the tree?
          - Compare the eager peers before and after a new Gossip with B2.
          - Before you pass on a new message, move its sender from the lazy to the eager peers.
        the-first-broadcast-costs-what-a-flood-costs:
          - How many copies go over a link that is not in the tree?
          - "Count by hand for three members that are all linked, and compare with F2: each copy that is not new costs
            one Prune."
          - All links are eager at first, so each member passes a new message on to all but one. Each duplicate gets a
            Prune.
        any-cluster-becomes-a-tree:
          - Which link is eager at one end only, or missing in the tree? Which message made it so?
          - Follow that link through the picture, and apply B2, B4 and B5 at both ends. F3 follows from them.
          - The first copy makes its link eager, each other copy makes its link lazy at both ends, by Prune.
        any-history-of-links:
          - "Look at the last call: is that message new here, and who sent it?"
          - New makes eager (B2), not new makes lazy (B4), Prune makes lazy (B5). Which one was it?
          - A peer is in one of the two sets at any time. Moving it means to remove it from the other set.

    announcements:
      category: Core
      points: 15
      essential: a-lazy-peer-gets-the-id-in-time-and-no-payload
      hints:
        a-lazy-peer-gets-the-id-in-time-and-no-payload:
          - How does a lazy peer find out that it has missed a message?
          - B3 names two kinds of peers. A1 says when the second kind hears of the message.
          - Note the id for each lazy peer, ask for a timer of announceDelay, and send an IHave when it runs out.
        ids-travel-together-and-once:
          - Two messages come within one announceDelay. How many IHaves does a peer get?
          - "A1 counts the time from the first id that waits: look at what the second one does to your timer."
          - Only the first id starts a timer. When it runs out, send all that waits in one IHave per peer, and forget it.
        a-peer-that-has-become-eager-is-told-of-what-waits:
          - The peer is eager now. Has it been sent the message that was waiting?
          - Look at whom you ask when the timer runs out. A2 speaks of those who were lazy when the message was new.
          - Keep the ids for each peer, not one list for whoever is lazy later.
        unknown-timers-do-nothing:
          - What does your handleTimer do with a name that it has never given?
          - "R1: null is refused, any other name is allowed. Does an unknown one send what waits?"
          - Compare the name with those that you gave. If it is none of them, return an empty list.
        any-history-of-announcements:
          - For whom did that id begin to wait, and when?
          - Write down for each lazy peer which ids wait for it (B3), and take them off when the timer runs out (A1, A2).
          - Each new message waits for each lazy peer except its sender. One announceDelay after the first, all are told.

    repair:
      category: Core
      points: 20
      essential: what-does-not-come-is-asked-for-and-delivered
      hints:
        what-does-not-come-is-asked-for-and-delivered:
          - A peer has a message that you do not have, and the tree does not bring it. Whom can you ask?
          - G1 begins a wait when a message is announced, and G2 says what happens when it runs out.
          - On IHave, note who has the message and ask for a timer of graftTimeout. When it runs out, send Graft.
        the-tree-gets-time-to-bring-a-message:
          - Announcements are often faster than a long way through the tree. What happens if you ask at once?
          - Look at what handleMessage returns for an IHave. G1 allows a timer, and nothing else.
          - Send no Graft in handleMessage. Send it in handleTimer, if the message has still not come.
        if-one-holder-is-silent-the-next-is-asked:
          - The one that you have asked may be dead. Who else has the message?
          - Keep all who have announced the message, not only the first. G2 goes on after each Graft.
          - After a Graft, ask for a timer of retryTimeout. If it runs out, ask the next holder.
        holders-are-asked-one-by-one:
          - If you ask two, how many payloads will come?
          - "Count your Grafts for one message after each wait: G2 speaks of one holder."
          - Ask one holder, remove it from the holders, and wait for retryTimeout before you ask the next.
        who-is-asked-becomes-eager:
          - The tree has not brought the message. Which link could mend it?
          - Look at your eager peers after a Graft, and not before. G2 says who joins them.
          - When you send Graft, move its receiver from the lazy to the eager peers.
        nobody-is-asked-for-what-has-come:
          - The message has come while you were waiting. What is there to ask for?
          - "An IHave can name several messages, and each has a wait of its own: G2 ends only one of them here."
          - When the timer runs out, look whether the message has come. Keep holders for each id.
        a-message-that-was-given-up-is-asked-for-again:
          - You have asked in vain, and nobody was left. Then somebody announces the message again. What now?
          - Look at what you still hold of a message when its last wait runs out. G3 wants a new beginning.
          - When a wait runs out without a holder, forget all about it, so that the next IHave starts a new one.
        a-graft-is-answered-and-makes-its-sender-eager:
          - Why does a peer ask you, and not the tree?
          - G4 has two sentences. Have you done both?
          - Move the sender to the eager peers, and send it the message as a Gossip, with its payload.
        a-graft-for-an-unknown-message-makes-its-sender-eager-too:
          - You do not have that message. Does the peer still want the next ones?
          - The first sentence of G4 has no condition.
          - Move the sender to the eager peers first. Then look whether you have the message.
        any-history-of-repairs:
          - "Which wait is running for that message, and who has announced it?"
          - For each message, write down the holders and when its wait ends. Then apply G1 to G4 to the last step.
          - "IHave: note the holder, and start a wait if none is running. Wait over: ask one holder, and wait again."

    peers:
      category: Safety
      points: 10
      essential: peers-come-up-eager-and-go
      hints:
        peers-come-up-eager-and-go:
          - In which of the two sets is a peer that has come up? And in which one when it has gone down?
          - "P1: look at what peerDown leaves behind in either set."
          - peerDown removes the peer from both sets. The next peerUp makes it eager.
        who-is-up-already-stays-as-it-is-and-nobody-is-its-own-peer:
          - The host tells you of a peer that you know. What has changed?
          - P1 names two cases in which peerUp changes nothing.
          - Add the peer to the eager ones only if it is not lazy, and if it is not this member itself.
        a-newcomer-hears-what-is-said-from-now-on:
          - Does a new peer get what was said before it came?
          - "Look at what peerUp returns, and at what waits for the new peer. P1 sends nothing."
          - peerUp returns an empty list. The next new message goes to the newcomer like to all eager peers.
        a-late-message-makes-nobody-a-peer:
          - A message was on its way when its sender went down. Is the sender a peer now?
          - "Each message can make its sender eager or lazy. P2 has an exception for all of them."
          - Move an address between the two sets only if it is in one of them. Answer it in any case.
        the-dead-are-not-asked:
          - A peer has announced a message and then died. Who is asked for the message?
          - Look at the holders that you have noted. P3 says what peerDown does with them.
          - In peerDown, remove the peer from the holders of all messages.
        the-dead-are-told-nothing:
          - Ids wait for a peer, and it goes down. What happens when the timer runs out?
          - Look at what peerDown does with ids that wait. P3 names them.
          - In peerDown, remove all that waits for this peer.
        what-was-returned-stays-as-it-was:
          - Somebody keeps the set that you returned. What does it show an hour later?
          - R2 wants a copy. Do you return the set that you work with, or a view of it?
          - Return a new set that holds the same addresses, such as Collections.unmodifiableSet(new LinkedHashSet<>(eager)).
        null-is-refused-and-strangers-may-go:
          - What does peerDown do with null, and with somebody who is no peer?
          - R1 refuses null with a NullPointerException. By P1, a stranger that goes changes nothing.
          - Call Objects.requireNonNull first. Removing an address that is not there is no mistake.
        any-history-of-peers:
          - "Look at the last step: is that address a peer at this moment?"
          - Follow one address through the picture, from peerUp to peerDown. P1 to P3 say what is left of it.
          - After peerDown nothing of the peer is left, and only peerUp brings it back.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null, and keeps or empties the
            collections that it gets. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments. For R2, look for a
            collection that you return and also keep.
          - Begin each public method with Objects.requireNonNull for each argument. Return a new collection, or an
            unmodifiable copy, from each call.

    memory:
      category: Edge
      points: 5
      essential: a-forgotten-message-is-new-again-and-a-remembered-one-is-not
      hints:
        a-forgotten-message-is-new-again-and-a-remembered-one-is-not:
          - How much memory does your member need after a year?
          - M1 says how many messages are remembered. Which one goes when one more comes?
          - Keep the messages in a LinkedHashMap, and remove the first one when there are more than maxRemembered.
        nothing-renews-a-message:
          - A duplicate comes. Is the message younger now?
          - "M1 counts from when a message was new. Look for anything else that changes the order."
          - A duplicate or a Graft leaves the order as it is. A LinkedHashMap in insertion order does the same.
        ones-own-messages-count-too:
          - Where does your member keep what it has said itself?
          - By M1, own messages are remembered like all others, and count like them.
          - Let broadcast and handleMessage add a new message in the same method.
        any-history-with-little-memory:
          - Which messages were new last, and how many of them are remembered in this run?
          - Write down the messages in the order in which they were new, and cross out the oldest ones. M1 keeps
            maxRemembered of them.
          - "A forgotten message is new in every way: it is asked for, delivered, passed on, and remembered again."

    deaths:
      category: Safety
      points: 10
      essential: the-living-hear-what-a-dead-member-does-not-pass-on
      hints:
        the-living-hear-what-a-dead-member-does-not-pass-on:
          - Who hangs on the dead member, and who else could tell them?
          - Follow the IHave over the lazy link, and the Graft that should answer it. F1 needs both.
          - "Each member that passes a message on announces it to its lazy peers, and whoever misses it asks for it."
        the-tree-is-mended:
          - A member has died, and its neighbours know it. Which link takes the place of the broken ones?
          - Look at both ends of the link over which the Graft went. F3 wants both of them to be eager.
          - The one who sends a Graft makes the other eager, and so does the one who gets it.
        a-link-that-comes-up-during-a-broadcast-finds-its-place:
          - One end holds this link for eager, and the other one for lazy. Which message would show them that?
          - "By B3, every eager peer is sent a new message. Look for one that you leave out, and see F3."
          - Send it also to an eager peer that has announced it. Its Prune then tells you that the link is lazy.
        whatever-happens-the-living-hear-and-a-tree-is-left:
          - Which member missed the message, or which link is wrong at the end? What happened there before?
          - "F1 and F3 follow from the other rules: take each message on that link, and find the rule that it broke."
          - Find the last line about this member that a rule does not explain. Often a Graft or a Prune is missing there.

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  every-message-is-delivered-once:
    says: every member delivers every message once
    hints:
      - Which member misses a message, or delivers it again? What did it do with the copies and ids that reached it?
      - Each broadcast needs an id of its own (B1). A new message is remembered, delivered and passed on (B3). Where the
        tree has a gap, A1 and G2 fill it.
      - Draw the number with random.nextLong(). Deliver exactly when the id is new, also your own. Announce it to each
        lazy peer, and ask for what is announced and does not come.
  a-crash-loses-no-message:
    says: if members crash, the others still deliver every message
    hints:
      - Follow the member that misses a message. Was it told the id? Did it ask? Was it answered?
      - Every member announces every new message (B3, A1, A2). Every holder is noted (G1), asked in its turn (G2), and
        answers (G4).
      - Send all ids that wait, also to a peer that is eager by now. Keep all holders of each id in an IHave, and after
        each Graft start a timer for the next holder.
  the-tree-is-mended:
    says: after a crash, the tree is mended, and messages are fast again
    hints:
      - Follow the last message. Which member sends it to nobody, although a peer needs it?
      - A Graft makes its link eager at both ends (G2, G4). Only a duplicate may make a link lazy (B4).
      - When a Graft arrives, move its sender to the eager peers. Send each new message to all eager peers except the
        one that it came from.
  a-broadcast-is-cheap:
    says: once the tree has formed, a broadcast costs about one payload for each member
    hints:
      - Look at the last broadcast of the run. Which of its messages tell the receiver nothing new?
      - A duplicate takes its link out of the tree (B4, B5). A lazy peer gets each id once, and no payload (B3, A1).
      - Answer a duplicate with Prune, and a Prune with nothing. Send payloads to eager peers only. Empty the waiting
        ids when you announce them.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: a link is cut at one end only
    rule: B4
    symptomIn: [tree.who-sends-a-duplicate-is-told]
  B:
    name: every announcement is answered at once
    rule: G1
    symptomIn: [repair.the-tree-gets-time-to-bring-a-message]
  C:
    name: only the first holder is asked
    rule: G2
    symptomIn: [repair.if-one-holder-is-silent-the-next-is-asked]
  D:
    name: numbers begin again after a restart
    rule: B1
    symptomIn: [delivery.a-restarted-member-takes-new-numbers]
