# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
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

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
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
  clauses:
    P1.new-peer-is-eager:
      says: peerUp makes a new peer eager
      hints:
        - The two sets of peers are wrong after peerUp of a new peer. Into which set does peerUp put it, and does an old
          entry prevent that?
        - Look at peerUp, at what peerDown has left behind, and at what eagerPeers() and lazyPeers() return.
        - Add the peer to the eager set, unless it is a peer already or this member itself.
    P1.known-peer-stays:
      says: peerUp changes nothing for a peer that is up already, or for the member itself
      hints:
        - peerUp came for a known peer or for the member's own address, and the sets of peers are wrong after it. Does
          peerUp test for both cases?
        - A lazy peer must stay lazy, and a member is never its own peer. Compare addresses with equals.
        - Add the peer to the eager set only if it is not in the lazy set and is not self.
    P1.down-is-no-peer:
      says: peerDown removes that peer, whether it is eager or lazy, and no other
      hints:
        - The two sets of peers are wrong after peerDown. Does it remove the peer from both sets?
        - Look at peerDown for an eager peer, for a lazy peer, and for an address that is no peer.
        - Call remove(peer) on the eager set and on the lazy set.
    P1.nothing-is-sent:
      says: peerUp and peerDown cause no message
      hints:
        - A peer came up or went down, and your class sent or delivered something. What do these two methods return, and
          what do they queue?
        - A new peer gets only the messages that come after it.
        - Return an empty list from peerUp and peerDown, and let no old id wait for a new peer.
    P2.handled-like-any-other:
      says: a message from an address that is no peer is handled like any other
      hints:
        - The sender of a message was no peer, and your class did not act as the rules demand. Does handleMessage test
          whether the sender is a peer?
        - Look for an early return or a condition around the answer. Such a sender also counts as a holder, and gets
          Prune and Gossip.
        - Handle every message in the same way. Only the move between eager and lazy depends on being a peer.
    P2.makes-no-peer:
      says: only peerUp makes an address a peer
      hints:
        - An address that is no peer sent a message or was asked, and now the sets of peers are wrong. Do you add it to
          one set without testing that it was in the other?
        - Look at each place that makes a peer eager or lazy.
        - "Move only real peers: if (lazy.remove(peer)) eager.add(peer), and the same in the other direction."
    P3.not-asked:
      says: a peer that has gone down is not asked for what it announced before
      hints:
        - Your class sent Graft to a peer that went down after its IHave. Does peerDown remove it from the holders of
          every missing message?
        - Look at the holders that you keep. A peer may be in there for several messages, or twice for one.
        - In peerDown, remove each entry of this peer from the holders of all messages.
    P3.not-announced:
      says: ids that wait for a peer are dropped when it goes down
      hints:
        - Your class announced an id that began to wait before the peer went down. Does peerDown drop the ids that wait
          for it?
        - Look at the collection from which you build the IHaves.
        - In peerDown, remove all ids that wait for this peer.
    P3.others-stay:
      says: peerDown drops only what belongs to that peer
      hints:
        - One peer went down, and another peer did not get its IHave or Graft. Does peerDown remove too much, or stop a
          wait?
        - Look at what peerDown does with waiting ids, holders and timers. If it is right, look at A1 and G2.
        - Remove only the entries of this peer, and let the timers run on.
    B1.own-address:
      says: the id of a broadcast has the member's own address
      hints:
        - The id of your broadcast has another origin. Which address do you give to new MessageId(...)?
        - Look at where broadcast makes the id.
        - Use the address that the constructor was given.
    B1.new-number:
      says: each broadcast gets a number that no other one has
      hints:
        - Two broadcasts got the same id. Where does the number come from, and how many different values can it have?
        - Look for a number that follows from the payload or from the size of a collection, and for a small range such
          as nextInt.
        - Use all 64 bits of random.nextLong().
    B1.new-after-restart:
      says: a restarted member does not use the numbers of its earlier process
      hints:
        - A broadcast after a restart has an id that an earlier process has used. Does the number come from a counter
          that begins again?
        - The new process remembers nothing, but it gets other random numbers.
        - Draw the number with random.nextLong(), from the generator that the constructor was given.
    B2.unknown-id-is-new:
      says: a Gossip is new if its whole id is not remembered
      hints:
        - This message is new. Did your class take it for a duplicate? Under which key do you remember messages, and do
          you store it before you test?
        - Two ids are equal only if origin and number both are. An id that was only announced is not remembered.
        - Use the whole MessageId as the key. Test first, and store the message afterwards.
    B2.sender-becomes-eager:
      says: the sender of a new Gossip becomes eager, and no other link changes
      hints:
        - The sets of peers are wrong after a new Gossip. Do you move its sender from the lazy set to the eager set?
        - Look at the branch for a new message. A peer must be in exactly one of the two sets.
        - Remove the sender from the lazy set, and add it to the eager set.
    B3.delivered:
      says: a new message is delivered, also a member's own broadcast
      hints:
        - The last call brought a new message, and returned no Deliver. Does that method add one, and does it take the
          message for new?
        - Look at both broadcast and the Gossip branch. An empty payload is a message too, and the whole id decides what
          is new.
        - Let both call one method that remembers the message, adds a Deliver, and sends it on.
    B3.unchanged:
      says: a message is delivered and sent on with the id and the payload that it came with
      hints:
        - Your Deliver or Gossip has another id or payload than the message. Where do you build a new one?
        - Look for a second new MessageId(...), and at the arguments of Deliver and Gossip.
        - Make an id only once, in broadcast. Pass on a received Gossip as it is.
    B3.not-back-to-the-sender:
      says: a new message is not sent back to the peer that it came from
      hints:
        - Your class sent the Gossip back to its sender. Does the loop over the eager peers skip from?
        - The sender is from, which need not be the origin in the id. Compare addresses with equals.
        - Skip the peer if peer.equals(from).
    B3.to-every-eager-peer:
      says: a new message is sent to every eager peer except its sender
      hints:
        - An eager peer did not get the new message. Which peers does your loop skip, and is this peer in your eager
          set?
        - "Only from is skipped: not the origin of the message, and not a peer that has announced it."
        - Add a Send with the Gossip for each eager peer that does not equal from.
    B3.only-to-eager-peers:
      says: a new message is sent only to eager peers, once to each
      hints:
        - A Gossip went to a peer that should not be eager, or twice to one peer. Over which set does your loop go, and
          has the peer left that set?
        - A lazy peer gets only the id, later. Look also at whether making a peer lazy removes it from the eager set.
        - Send the Gossip to the eager set only, and keep each peer in one set.
    B3.nothing-else:
      says: a new message causes one Deliver, the Gossips, and nothing else at once
      hints:
        - The last call returned an action too many. Where do you add it, and does the list still hold actions of an
          earlier call?
        - Look for a Deliver inside the loop over the peers, and for a list that is a field.
        - Make a new list in each call, with one Deliver and one Gossip for each eager peer except the sender.
    B3.links-stay:
      says: broadcast makes no peer eager or lazy
      hints:
        - The sets of peers are wrong after broadcast. Does it treat the member itself like the sender of a Gossip, or
          change a set in its loop?
        - Look at the code that broadcast shares with the Gossip branch, and at what eagerPeers() and lazyPeers()
          return.
        - Make the sender eager only for a received Gossip, and only read the sets when you send.
    B3.announced-to-lazy-peers:
      says: a new message is announced to each lazy peer, one announceDelay later
      hints:
        - A lazy peer got no IHave in time. Does the id wait for this peer, do you return a ScheduleTimer of
          announceDelay, and does handleTimer know its name?
        - Look for a ScheduleTimer in the diagram, and at its delay. Announce both your own messages and received ones.
        - Note the id for each lazy peer, and start the timer with the first id. When it runs out, send each peer its
          ids.
    B3.all-deliver:
      says: in a tree of peers, every member delivers each message
      hints:
        - A member never delivered the message. Did it get no Gossip, or did its call of handleMessage or broadcast
          return no Deliver?
        - Find the first call in the diagram that does too little. The member that broadcasts delivers too, and each
          broadcast needs a new id (B1).
        - For a new message, return a Deliver and a Gossip for each peer except the sender.
    B3.nobody-twice:
      says: in a tree of peers, no member delivers a message twice
      hints:
        - A member delivered the message twice. Did it come back from a peer, or does one call return two Delivers?
        - Look at whether you remember each message, also your own, and whether you skip its sender.
        - Deliver a message only if its id is not remembered, and then remember it.
    B3.comes-to-rest:
      says: in a tree of peers, a broadcast comes to an end
      hints:
        - The run did not come to rest. Does a timer start again for ever? Which message is answered by one that causes
          the next?
        - A new message does not go back to its sender, and a remembered one is not sent on.
        - Remember each message, and skip from when you send it on.
    B4.not-new-again:
      says: a Gossip whose id is remembered is neither delivered nor sent on
      hints:
        - This message came before, and your class delivered it or sent it on again. Did the first call remember it, and
          does the duplicate branch return?
        - Look at what you store for your own and for received messages, and at the test for a duplicate.
        - Remember each new message under its MessageId. For a remembered id, return only a Prune.
    B4.sender-gets-prune:
      says: the sender of a duplicate gets Prune, also if it is lazy already
      hints:
        - A duplicate came, and its sender got no Prune. What does your duplicate branch return, to whom, and under
          which condition?
        - The other end of the link stays eager until it is told. B4 has no exception.
        - Return new Send(from, new Prune()) for every duplicate.
    B4.only-one-prune:
      says: a duplicate causes one Prune to its sender, and nothing else
      hints:
        - Your class returned something besides the one Prune to the sender. What else does that branch return?
        - Only the link that brought the duplicate is not needed.
        - Return only new Send(from, new Prune()).
    B4.sender-becomes-lazy:
      says: the sender of a duplicate becomes lazy, and no other link changes
      hints:
        - The sets of peers are wrong after a duplicate. Do you move its sender from the eager set to the lazy set?
        - Sending Prune changes only the other end of the link. A peer must be in exactly one of your two sets.
        - Remove the sender from the eager set, and add it to the lazy set.
    B5.sender-becomes-lazy:
      says: the sender of a Prune becomes lazy, and no other link changes
      hints:
        - The sets of peers are wrong after a Prune. Do you both remove its sender from the eager set and add it to the
          lazy set?
        - Look at the Prune branch, and at what eagerPeers() and lazyPeers() return. A lazy peer stays lazy.
        - If eager.remove(from) is true, add from to the lazy set.
    B5.no-answer:
      says: a Prune gets no answer
      hints:
        - Your class answered a Prune. Does it share the code for a duplicate, which sends Prune?
        - The sender has made its end of the link lazy already.
        - Make the sender lazy, and return an empty list.
    A1.on-time:
      says: ids are announced one announceDelay after the first of them began to wait
      hints:
        - The IHave came too early or too late. When do you start the timer, and with which delay?
        - No call sends an IHave at once. Only the first waiting id starts a timer, and later ids neither start nor
          delay one.
        - If no id was waiting, return a ScheduleTimer of settings.announceDelay(). Send IHaves only when it runs out.
    A1.only-waiting-ids:
      says: an IHave has only ids that wait for that peer, and each id is announced once
      hints:
        - This IHave has an id that does not wait for this peer. Do you clear the waiting ids when you send them, and do
          you keep them for each peer?
        - An id waits only for the peers that were lazy when the message was new, and not for its sender.
        - Keep a set of ids for each peer. When the timer runs out, send each set and clear it.
    A1.all-ids-together:
      says: each peer gets one IHave with all ids that wait for it
      hints:
        - Not all waiting ids came in one IHave. Does a new id replace the earlier ones, or get an IHave of its own?
        - Look at how you add an id for a peer, and for a limit on the ids of an IHave.
        - Add each id to the set of the peer. Send the whole set in one IHave.
    A1.announced-every-time:
      says: each id that waits is announced, also after an earlier IHave
      hints:
        - An IHave is missing. Does a new id start the timer again after it has run out, and does every lazy peer get
          its ids?
        - Look for a flag or a map entry that says "the timer is running" and is never reset.
        - When the timer runs out, send to all peers and clear all that waits. The next id starts a new timer.
    A1.no-payload:
      says: a timer sends only IHave or Graft
      hints:
        - A timer ran out, and your class sent another kind of message or delivered one. What does handleTimer build?
        - A lazy peer gets ids only. It asks with Graft if it needs the payload.
        - Return IHaves for the announce timer, and a Graft for the timer of a missing message.
    A1.links-stay:
      says: announcing makes no peer eager or lazy
      hints:
        - The sets of peers changed while time passed, and no message was missing. What does handleTimer change?
        - An IHave leaves the link lazy.
        - For the announce timer, change only the waiting ids.
    A2:
      hints:
        - The peer was lazy when the message came, is eager now, and got no IHave for it. Do you send to the peers that
          are lazy now, or drop waiting ids when a peer becomes eager?
        - This peer never got the payload, so it still needs the id.
        - Keep the waiting ids for each peer, and send them whichever set the peer is in by then.
    G1.no-answer:
      says: an IHave only starts a wait; nothing is sent at once
      hints:
        - Your class answered an IHave at once. Should the Graft come from handleMessage, or from handleTimer?
        - The tree may still bring the message. G1 allows a timer, and nothing else.
        - Note the holder, and return a ScheduleTimer of settings.graftTimeout(). Send Graft when it runs out.
    G1.first-wait:
      says: the first Graft comes one graftTimeout after the IHave that began the wait
      hints:
        - The first Graft came at the wrong time. Which delay does your timer for an IHave have, and can an older timer
          end this wait?
        - Look at the setting that you use, and at the timer's name. A second IHave starts no second wait.
        - Start one timer of settings.graftTimeout() for each missing message, with a name that no other running wait
          has.
    G1.only-missing-messages:
      says: an IHave starts no wait for a message that is remembered
      hints:
        - An IHave named a message that had come already, and a Graft for it followed. Do you test whether an announced
          id is remembered before you start a wait?
        - Look at the loop over the ids of an IHave.
        - Skip each id that you remember.
    G1.links-stay:
      says: an IHave makes no peer eager or lazy
      hints:
        - The sets of peers are wrong after an IHave. Does the IHave branch move its sender?
        - The holder becomes eager only when you send it Graft (G2). If the branch moves nobody, look at the Prune
          before (B5).
        - For an IHave, only note the holder and start the wait.
    G2.a-holder-is-asked:
      says: if an announced message has not come after graftTimeout, a holder gets Graft
      hints:
        - The expected Graft was not sent at the end of the wait. Did it go out earlier? Do you read each IHave to its
          end, and start a timer of graftTimeout for each missing id?
        - "Look for a return or a break in the loop over the ids (G1). Then look at the timers in the diagram: their
          delay, and whether two messages share a name or a wait."
        - Keep the holders for each id. When its timer runs out and it is still missing, send one holder Graft.
    G2.next-holder-is-asked:
      says: if the message has not come retryTimeout after a Graft, the next holder gets one
      hints:
        - After the first Graft, the next holder was not asked in time. Do you keep all holders, and start a timer of
          retryTimeout after each Graft?
        - Look at whether you read a second IHave to its end, at what it stores, and at the
          delay of the timer that follows a Graft.
        - After a Graft, remove only that holder and return a ScheduleTimer of settings.retryTimeout().
    G2.one-holder-per-wait:
      says: each wait ends with one Graft, and the next comes one retryTimeout later
      hints:
        - The Grafts for a message must be one retryTimeout apart. Do you ask all holders at once, start a timer for
          each IHave, or use another delay?
        - Only one wait runs for a message. After a Graft it lasts retryTimeout.
        - Start a timer only if none runs for this id. Ask one holder, and then wait settings.retryTimeout().
    G2.only-holders-once:
      says: Graft goes only to a peer that announced the message while it should count as new, and was not asked yet
      hints:
        - This peer has not announced the message, was asked already, or announced one that you should remember. Do you remove a
          holder when you ask it?
        - Look at how you choose the receiver, and at whether each id has its own holders.
        - Take one holder out of the holders of this id, and send it Graft.
    G2.not-after-it-came:
      says: when a message comes, nobody is asked for it any more
      hints:
        - The message came during the wait, and your class still sent Graft. Does a new message end the wait for its id?
        - A timer cannot be cancelled, so handleTimer must find out that the message has come.
        - Remove the holders of a message when it comes. If a timer finds none, do nothing.
    G2.holder-becomes-eager:
      says: the holder that gets Graft becomes eager, and no other link changes
      hints:
        - The sets of peers are wrong after a wait. Do you move the receiver of your Graft from the lazy set to the
          eager set?
        - Look at handleTimer. This link takes the place of the broken one.
        - When you send Graft, remove its receiver from the lazy set and add it to the eager set.
    G3:
      hints:
        - The message should have been given up. It was announced again, and the new Graft did not come in time. What do
          you still keep of it after its last wait?
        - An old entry with no holders can look like a wait that is still running.
        - When a wait runs out and no holder is left, remove the whole entry of that id.
    G4.answered-with-the-message:
      says: a Graft for a remembered message is answered with that Gossip
      hints:
        - Your class should remember this message, and did not answer the Graft with exactly its Gossip. Do you store
          the payload, and send it to from?
        - Look at the Graft branch, and at what you store for your own messages. It does not matter whether the sender
          is eager.
        - Look up the id, and return new Send(from, new Gossip(id, payload)).
    G4.only-if-remembered:
      says: a Graft for a message that is not remembered gets no answer
      hints:
        - Your class answered a Graft for a message that it does not have. What happens when the look-up finds nothing?
        - Look at the Graft branch for an unknown id.
        - Make the sender eager, and return an empty list.
    G4.sender-becomes-eager:
      says: the sender of a Graft becomes eager, whether or not the message is remembered
      hints:
        - The sets of peers are wrong after a Graft. Do you move its sender from the lazy set to the eager set, before
          any return?
        - The sender wants the next messages too, even if you do not have this one.
        - First make the sender eager. Then look up the message.
    M1.newest-are-remembered:
      says: the newest maxRemembered messages are remembered, with their payloads
      hints:
        - This message is among the newest maxRemembered, and your class acts as if it did not have it. When do you
          forget a message, and which one?
        - Look for >= in place of >, for an order other than that of arrival, and at whether your own messages are
          stored.
        - Keep a LinkedHashMap in insertion order. After adding, remove the first entry only if size() > maxRemembered.
    M1.oldest-is-forgotten:
      says: when more than maxRemembered messages have come, the oldest is forgotten
      hints:
        - This message should be forgotten and count as unknown, but your class does not treat it so. When do you forget
          a message, which one, and from which collections?
        - Your own messages count too. A duplicate or a Graft does not make a message younger.
        - Keep a LinkedHashMap in insertion order. After adding, remove the first entry if size() > maxRemembered.
    R1:
      hints:
        - Which method goes on after a null argument, or changes a field before it throws?
        - Look at the first lines of the method that got null.
        - Begin each public method with Objects.requireNonNull for each argument.
    R1.unknown-timer:
      says: a timer name that the class has never set does nothing
      hints:
        - Your class acted on a timer name that it never set. Does handleTimer compare the whole name?
        - Look for an else branch that takes every other name for one of your timers, and for startsWith.
        - Compare the name with those that you have set. If it is none of them, return an empty list.
    R2:
      hints:
        - Does eagerPeers(), lazyPeers() or a call with actions return a collection that your class goes on using?
        - Collections.unmodifiableSet is a view of your own set, not a copy.
        - Return a copy, such as new LinkedHashSet<>(eager), and make a new list of actions in each call.
    D1:
      hints:
        - Two members with the same arguments and calls acted differently. Which number, name or order does not come
          from these?
        - Look for a random generator of your own, a static counter, and the hashCode of an object.
        - Draw numbers only from the generator that the constructor was given, and keep peers in a LinkedHashSet.
    F1.all-deliver:
      says: all living members that are connected deliver a message
      hints:
        - A member never delivered the message. Did it get an IHave, did it send Graft, and was the Graft answered?
        - Each member announces each new message to its lazy peers (B3, A1), and asks one holder after another (G2).
        - "Find the first missing message in the diagram: a Gossip, an IHave, a Graft, or the answer to it."
    F1.nobody-twice:
      says: no member delivers a message twice
      hints:
        - A member delivered the message twice. Did it take a second copy for new?
        - Look at whether you remember each message, also your own and one that answers a Graft (B3, B4).
        - Deliver a message only if its id is not remembered, and then remember it.
    F2:
      hints:
        - The first broadcast costs other messages than expected. Does each new message go to all peers but its sender,
          and does each duplicate get one Prune?
        - "Count by hand for three members that are all linked: 4 Gossips and 2 Prunes (B3, B4, B5)."
        - Send a new message to all eager peers except from. Answer a duplicate with Prune, and a Prune with nothing.
    F3.both-ends-agree:
      says: after a broadcast, a link is eager at both ends or at neither
      hints:
        - Find the last message on this link. Which end did not move the other one between its two sets?
        - A duplicate and its Prune make both ends lazy (B4, B5). A Graft makes both ends eager (G2, G4).
        - Change your own end whenever you send or get Prune or Graft. Send a new message to every eager peer, even one
          that announced it.
    F3:
      says: after a broadcast, the eager links are a tree of all members
      hints:
        - There are too many eager links, or they do not connect all members. Which message should have changed the link
          that is wrong?
        - A duplicate takes its link out of the tree (B4, B5). A new Gossip or a Graft puts its link in (B2, G2, G4).
        - Make the sender of a duplicate or a Prune lazy. Make the sender of a new Gossip or a Graft eager.
    F4:
      hints:
        - The last broadcast costs other messages than it should. Do Gossips go to peers that were pruned, are ids
          announced twice, or is a peer that went down still in a set?
        - A duplicate and a Prune must take their sender out of the eager set (B4, B5). Each id is announced once (A1).
        - Send payloads to eager peers only, and never back. Clear the waiting ids when you announce them.
    F4.comes-to-rest:
      says: a broadcast comes to an end
      hints:
        - "The run did not come to rest. Look at what repeats: do you answer a Prune, send a duplicate on, or restart a
          timer for ever?"
        - A duplicate is not sent on (B4), a Prune gets no answer (B5), and each id is announced once (A1).
        - Remember each message. Start a timer only while an id waits or a holder is left.
  items:

    delivery:
      category: Basic
      points: 10
      essential: in-a-line-of-three-all-hear-what-each-one-says
      hints:
        none-of-three-thousand-numbers-comes-twice: This check makes 3,000 broadcasts, and restarts the member after
          each 100.
        null-is-refused-and-changes-nothing: This check makes calls with null, which must change nothing.

    tree:
      category: Core
      points: 30
      essential: among-four-the-first-broadcast-costs-nine-payloads-and-the-second-three

    announcements:
      category: Core
      points: 15
      essential: a-lazy-peer-gets-the-id-in-time-and-no-payload

    repair:
      category: Core
      points: 20
      essential: what-does-not-come-is-asked-for-and-delivered

    peers:
      category: Safety
      points: 10
      essential: peers-come-up-eager-and-go

    memory:
      category: Edge
      points: 5
      essential: a-forgotten-message-is-new-again-and-a-remembered-one-is-not
      hints:
        nothing-renews-a-message: Here maxRemembered is 2, and a duplicate and a Graft come for the oldest message.
        ones-own-messages-count-too: Here maxRemembered is 2, and the two newest messages are the member's own.

    deaths:
      category: Safety
      points: 10
      essential: the-living-hear-what-a-dead-member-does-not-pass-on

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  every-message-is-delivered-once:
    says: every member delivers every message once
    with: [peers, memory]
    dependsOn: [B1.new-number, B1.new-after-restart, B2.unknown-id-is-new, B3.delivered, B3.unchanged,
      B3.to-every-eager-peer, B3.nothing-else, B3.all-deliver, B3.nobody-twice, B4.not-new-again,
      P2.handled-like-any-other, M1.newest-are-remembered, F1,
      A1.announced-every-time]
    hints:
      - Which member misses a message, or delivers it again? What did it do with the copies and ids that reached it?
      - Each broadcast needs an id of its own (B1). A new message is remembered, delivered and passed on (B3). Where the
        tree has a gap, A1 and G2 fill it.
      - Draw the number with random.nextLong(). Deliver exactly when the id is new, also your own. Announce it to each
        lazy peer, and ask for what is announced and does not come.
  a-crash-loses-no-message:
    says: if members crash, the others still deliver every message
    with: [peers, memory]
    dependsOn: [B3.delivered, B3.all-deliver, B3.announced-to-lazy-peers, A1.announced-every-time, A2,
      G2.a-holder-is-asked, G2.next-holder-is-asked, G3, G4.answered-with-the-message, P3.others-stay, F1.all-deliver]
    hints:
      - Follow the member that misses a message. Was it told the id? Did it ask? Was it answered?
      - Every member announces every new message (B3, A1, A2). Every holder is noted (G1), asked in its turn (G2), and
        answers (G4).
      - Send all ids that wait, also to a peer that is eager by now. Read each IHave to its end, and keep all holders of
        each id. After each Graft start a timer for the next holder.
  the-tree-is-mended:
    says: after a crash, the tree is mended, and messages are fast again
    dependsOn: [G2.holder-becomes-eager, G4.sender-becomes-eager, F1.all-deliver, F3, F4]
    hints:
      - Follow the last message. Where does it stop or wait, although a peer needs it?
      - A Graft makes its link eager at both ends (G2, G4). Only a duplicate may make a link lazy (B4).
      - When a Graft arrives, move its sender to the eager peers. Send each new message to all eager peers except the
        one that it came from.
  a-broadcast-is-cheap:
    says: once the tree has formed, a broadcast costs about one payload for each member
    dependsOn: [B3.not-back-to-the-sender, B3.only-to-eager-peers, B3.comes-to-rest, B4.sender-gets-prune,
      B4.sender-becomes-lazy, B5.sender-becomes-lazy, A1.no-payload, G1.no-answer, G1.only-missing-messages,
      G1.first-wait, G2.not-after-it-came, F3, F4]
    hints:
      - Look at the last broadcast of the run. Which of its messages tell the receiver nothing new?
      - A duplicate takes its link out of the tree (B4, B5). A lazy peer gets each id once, and no payload (B3, A1).
      - Answer a duplicate with Prune, and a Prune with nothing. Send payloads to eager peers only. Announce each id
        once. Wait the whole graftTimeout before a Graft.

# No classic mistake shows only because another task was skipped.
needs: {}

# Any one of them means "not passed".
classicMistakes:
  A:
    name: a link is cut at one end only
    rule: B4
    symptomIn: [tree.who-sends-a-duplicate-is-told]
  B:
    name: an announcement is answered at once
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
