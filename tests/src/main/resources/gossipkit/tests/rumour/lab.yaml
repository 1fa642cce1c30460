# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: rumour
place: 1
title: How news spreads through a group, by telling and by asking
hours: {pass: 2, all: 4}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.rumour.simulation.RumourSimulation

# In percent of the points. Nobody passes with one of the classic mistakes.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
exercise:
  class: RumourProtocol
  implements: gossipkit.rumour.Rumours
  queries: [held, hot]
  # Checks call it after most other calls, so its result comes along with them. It changes nothing.
  view: held
  determinism:
    rule: D1
    check: replay.the-same-seed-gives-the-same-run
  constructor:
    - gossipkit.rumour.RumourSettings
    - java.util.random.RandomGenerator
    - java.time.InstantSource
  rules:
    H1: a new rumour, published here or told in a Push, is delivered once, held as it came, and hot
    H2: a rumour that is held already is not delivered again, and does not become hot again
    H3: news is not passed on at once, but waits for the next push tick; no call sends more than the other rules say
    V1: held() names all rumours that this member holds, and hot() those of them that are hot
    K1: a Push is answered by one Known, which names those of its rumours that were held before it came; if there are
      none, there is no answer
    P1: if anything is hot, a push tick sends one Push to each of min(fanout, number of peers) different peers, drawn at
      random, each as likely as any other
    P2: each of these Pushes holds all that is hot, or any maxRumours of it; what does not fit stays hot
    C1: each Known counts once against each hot rumour that it names; at coolAfter the rumour is cold, and nothing else
      cools it
    C2: a cold rumour stays cold, and is held until it is over
    Q1: one of any pullEvery ticks in a row sends one Pull to one peer, drawn at random, and nothing else; the Pull
      names all that is held
    Q2: a Pull is answered by one Push with all that is held and that the Pull does not name, or with any maxRumours of
      it; if that is nothing, there is no answer
    E1: what is over when it comes, or when it is published, is neither delivered nor held
    E2: each tick first forgets what is over
    D1: the same settings, random numbers, times and calls give equal actions
    R1: no call throws for well-formed arguments; null throws NullPointerException and changes nothing
    R2: what a call returns does not change later, and changing it does not change the member
  clauses:
    H1.news-is-delivered:
      says: each new rumour is delivered, whether it is published here or comes in a Push
      hints:
        - The last call brought a new rumour, and returned no Deliver for it. How does that method decide what is new,
          and does it look at every rumour?
        - Look at the test for "new" and at the list that you return. A rumour is new if its whole id is not held and it
          is not over.
        - Test each rumour before you store it. Add a Deliver for each new one, in publish and for a Push, and return
          that list.
    H1.delivered-as-it-came:
      says: a rumour is delivered with the text and the end that it came with
      hints:
        - Your Deliver has the right id, but another text or end. Where does your class make a Rumour of its own?
        - Look at the argument of new Deliver(...).
        - Put the rumour that you were given into the Deliver.
    H1.sent-as-it-came:
      says: a rumour is sent with the text and the end that it came with
      hints:
        - Your Push has the right id, but another text or end. What do you store of a rumour?
        - Look for new Rumour(...) in your class. Nobody changes a rumour on its way.
        - Store the Rumour itself, and put the same one into each Push.
    H1.only-what-came:
      says: a call delivers each of its new rumours once, and nothing else
      hints:
        - The last call returned a Deliver too many. Where do you add Delivers, and does the list still hold those of an
          earlier call?
        - Look for two places that add a Deliver, and for a loop over all that you hold.
        - Make a new list in each call. Add one Deliver for each new rumour of this call.
    H2.no-second-delivery:
      says: a rumour that is held is not delivered again
      hints:
        - This rumour came before, and your class delivered it again. Did the first call store it where this call looks
          for it?
        - Look at what publish and a Push store, and at the test before Deliver. Both must use the id.
        - Keep all rumours in one map by id, also your own. Deliver only if the id is not in the map.
    H2.cold-is-not-new:
      says: a cold rumour is not delivered again
      hints:
        - This rumour should be cold, and your class delivered it again. Does your test for "new" ask the hot rumours,
          or does cooling remove the rumour altogether?
        - A rumour is new only if it is not held. Cold rumours are held too (C2).
        - When a rumour cools, remove it from the hot ones only. Test for "new" in the map of all held rumours.
    H2.a-tick-delivers-nothing:
      says: tick delivers nothing
      hints:
        - Your tick returned a Deliver. Does it return actions that an earlier call has made?
        - Only publish and a Push bring news, and they deliver it at once.
        - Make a new list of actions in each call, and add only Sends in tick.
    H2.once-in-a-group:
      says: in a group, each member delivers a rumour once
      hints:
        - Find the second delivery in the diagram. Did the member take a copy for new?
        - A rumour stays held when it cools (C2), and what you publish is held too (H1).
        - Store each delivered rumour by its id, and remove it only when it is over.
    H3.publish-sends-nothing:
      says: publish sends no message; the next tick does that
      hints:
        - Your publish returned a Send. Which method should pass news on?
        - Look at what publish returns. Only a Deliver belongs there.
        - In publish, store the rumour as hot and deliver it. Leave the Push to tick.
    H3.a-push-is-not-passed-on:
      says: a Push is not passed on at once; the only answer to it is a Known
      hints:
        - Your class answered a Push with a Push or a Pull. Which method should pass news on?
        - Look at the Sends that you return for a Push. Only a Known belongs there (K1).
        - Store the new rumours as hot. The next tick sends them.
    H3.a-known-gets-no-answer:
      says: a Known gets no answer
      hints:
        - Your class returned an action for a Known. What is there to do besides counting?
        - Look at what you return for a Known.
        - Count, and return an empty list.
    H3.messages-come-to-an-end:
      says: members do not answer each other for ever
      hints:
        - The members of this group never stop sending. Which message gets an answer that causes the next one?
        - A Pull gets at most one Push, a Push at most one Known, and a Known nothing.
        - Send no empty answer, and pass news on only in tick.
    V1.held-names-all:
      says: held() has the id of each rumour that came and is not over
      hints:
        - After the last call, held() is not the set of the ids that came. Does the call store each new rumour, and does
          anything remove or replace one?
        - Look at what held() returns, at the key under which you store a rumour, and at each place that removes one.
        - Store each new rumour under its whole id, in publish and for a Push. Remove it only when it is over. held()
          returns the ids.
    V1.hot-names-the-hot:
      says: hot() has the ids of the hot rumours, and a new rumour is hot
      hints:
        - Compare hot() with the rumours that came. Does each new rumour become hot, and does hot() return those?
        - Look at what publish and a Push store for a new rumour, and at the collection that hot() reads.
        - Put the id of each new rumour among the hot ones, and return a copy of them from hot().
    V1.only-what-is-held:
      says: held() and hot() name only rumours that are held
      hints:
        - A view has an id that this member should not hold. Where does your class add ids, besides for a new rumour?
        - Look for static fields, and at what you store for the ids in a Known or a Pull.
        - Add an id only when a new rumour comes. Ignore other ids in a Known or a Pull.
    K1.one-known:
      says: a Push is answered by one Known
      hints:
        - Your class sent several answers to one Push. Is the Send inside the loop over the rumours?
        - One Known names all rumours of the Push that you held.
        - Collect the ids in the loop, and send one Known after it.
    K1.only-ids-of-the-push:
      says: a Known names only rumours of the Push that it answers
      hints:
        - Your Known has an id that was not in this Push. From which collection do you take the ids?
        - Look for all held ids in your Known, or for a set that an earlier call has filled.
        - Start with an empty set, and add the ids of this Push that you held before.
    K1.news-is-not-known:
      says: a Known does not name a rumour that was new in this Push
      hints:
        - Your Known names a rumour that was new. Do you test what you hold before you store the news, or after?
        - Look at the order of storing and testing, and at the condition under which an id goes into the Known.
        - First collect the ids of the Push that you hold. Only then store its new rumours.
    K1.names-what-was-held:
      says: the answer to a Push is a Known with each of its rumours that was held before
      hints:
        - This Push had a rumour that you should hold, and no Known names it. When does your class send a Known, and
          which ids does it collect?
        - Look for a condition or an early return that skips the Known. It is due also if the Push has news too, and for
          your own rumours.
        - Go through all rumours of the Push, and collect each id that you held. If there is any, send a Known.
    K1.names-cold-rumours:
      says: a Known names cold rumours too
      hints:
        - Your answer leaves out a rumour that should be cold. Do you look it up among the hot rumours, or among all
          that you hold?
        - K1 speaks of all held rumours, and a cold rumour is still held (C2).
        - Keep cold rumours in the map of held rumours, and use that map for the Known.
    K1.no-empty-known:
      says: if a Push has only news, it gets no answer
      hints:
        - Your class sent a Known without ids. Do you test whether there is anything to name?
        - Look at the condition around the Send of the Known.
        - Send the Known only if its set of ids is not empty.
    K1.to-the-sender:
      says: a Known goes to the sender of the Push
      hints:
        - Your Known goes to another address. Where do you take the receiver from?
        - Look at the first argument of new Send(...).
        - Send it to from, the first argument of handleMessage.
    P1.hot-rumours-are-pushed:
      says: while a rumour is hot, each push tick sends it
      hints:
        - A rumour should be hot, but this tick sent no Push. Does tick return early, or has the rumour left the hot
          ones without a Known?
        - Look at the conditions in tick, and at what a tick removes. Sending a rumour does not cool it.
        - If any rumour is hot and there is a peer, send a Push, also if you sent the same in the tick before.
    P1.only-peers-of-this-tick:
      says: a tick sends only to the peers that it is given
      hints:
        - This tick sent to an address that is not in its list of peers. Where do you take the receivers from?
        - Look for a field that keeps peers or senders of earlier calls.
        - Draw only from the argument of this tick. If it is empty, send nothing.
    P1.different-peers:
      says: no peer gets two Pushes in one tick
      hints:
        - One peer got two Pushes in this tick. Can your draw choose the same peer twice?
        - Look at what happens to a peer after you have drawn it, and at whether one Push holds all rumours.
        - Draw from a copy of the list, and remove each drawn peer from the copy. Send one Push to each.
    P1.at-most-fanout:
      says: a push tick sends to at most fanout peers
      hints:
        - One call sent more messages than fanout allows. What ends your loop over the peers?
        - Compare the bound of that loop with settings.fanout(). Look for <= in place of <.
        - Stop when you have min(settings.fanout(), peers.size()) receivers.
    P1.enough-peers:
      says: a push tick sends to fanout peers, or to all peers if there are fewer
      hints:
        - This tick sent to too few peers. What ends your loop over the peers, and does it skip one?
        - Look at the bound of the loop. Does it use a list that shrinks while you draw, or lose a peer that is drawn
          twice?
        - Compute min(settings.fanout(), peers.size()) before the loop, and draw that many different peers.
    P1.no-empty-push:
      says: if no rumour is hot, a push tick sends nothing
      hints:
        - No rumour should be hot, and this tick still sent a message. Do you test that before you draw peers?
        - Look at the condition for sending. It must ask the hot rumours, after you have removed those that are over.
        - Return an empty list from a push tick if no rumour is hot.
    P1.silent-when-all-is-cold:
      says: a push tick does not send cold rumours
      hints:
        - No rumour should be hot, and this tick still sent one. Does tick take its rumours from the hot ones, or from
          all that you hold?
        - If hot() is wrong too, look at how you count Knowns (C1). If it is right, look at what tick reads.
        - Build the Push from the hot rumours only, and send nothing if there are none.
    P1.fair-draw:
      says: each peer is equally likely to get a Push
      hints:
        - Over many ticks, one peer got far too many Pushes or far too few. Can your draw reach each place in the list,
          in each tick?
        - Look at the bound of random.nextInt, and for a peer that you prefer or leave out.
        - Remove the peer at random.nextInt(left.size()) from a copy of the whole list, once for each Push.
    P1.new-draw:
      says: the peers that get a Push are drawn anew in each tick
      hints:
        - If members choose in a pattern, they tell the same few peers, and the rumour cools too early.
          Your draws left peers out, or could be guessed. Can each tick choose any peer?
        - Look for a counter, a saved choice, or a generator with a seed of its own.
        - Remove the peer at random.nextInt(left.size()) from a copy of the whole list, once for each Push.
    P2.only-hot-rumours:
      says: the Push of a tick has only hot rumours
      hints:
        - This Push has a rumour that should be cold. Does tick take its rumours from the hot ones, or from all that you
          hold?
        - Look at the collection from which you build the Push, and for a Push that you keep from an earlier tick.
        - Build the Push anew in each tick, from the hot rumours only.
    P2.each-rumour-once:
      says: the Push of a tick has each rumour once
      hints:
        - This Push has a rumour twice. Do you add a rumour to a list again when a second copy comes?
        - Look at where you add to the hot rumours, and at the list from which you build the Push.
        - Add a rumour only when it is new, and start each Push with an empty list.
    P2.at-most-max-rumours:
      says: the Push of a tick has at most maxRumours rumours
      hints:
        - This Push has more rumours than maxRumours. Where does tick limit their number?
        - Compare your limit with settings.maxRumours(). Look for <= in place of <.
        - Take at most settings.maxRumours() of the hot rumours.
    P2.all-hot-rumours:
      says: the Push of a tick has all hot rumours, or maxRumours of them
      hints:
        - This Push has room for a hot rumour that it leaves out. Which limit or condition drops it?
        - Look at the setting that limits the Push, and at whether you limit before you leave out the cold rumours.
        - First choose the hot rumours. Then take up to settings.maxRumours() of them.
    P2.the-rest-stays-hot:
      says: a tick does not cool a rumour, whether it sends it or not
      hints:
        - After this tick, hot() should still have all these rumours. Did each become hot, and does tick remove any?
        - maxRumours limits a Push, and not the number of hot rumours.
        - Copy the rumours into the Push, and leave all of them hot.
    C1.only-a-known-cools:
      says: a new rumour is hot, and only Knowns that name it while it is held can cool it
      hints:
        - Since this rumour came, no Known has named it, but it is not in hot(). Did it never become hot, did the last
          call remove it, or do you count Knowns that came before it?
        - Look at each place that adds to the hot rumours or removes from them. A Known counts only for the ids in it,
          and only while these are hot.
        - Make each new rumour hot, with a count of its own that begins at 0. Only a Known with its id raises that
          count.
    C1.hot-until-cool-after:
      says: a rumour stays hot until coolAfter Knowns have named it
      hints:
        - This rumour stopped too early. Where does your count of Knowns begin, what raises it, and how do you compare
          it with coolAfter? A Known that came before the rumour does not count.
        - Each rumour has its own count. It begins at 0, and only a Known that names the rumour adds 1.
        - Add 1, and then cool the rumour if the count is at least settings.coolAfter().
    C1.cold-at-cool-after:
      says: when coolAfter Knowns have named a rumour, it is cold and no tick pushes it
      hints:
        - Enough Knowns have named this rumour, but it is still in hot() or still pushed. Is each Known counted, is the
          comparison with coolAfter right, and do tick and hot() use the result?
        - Look for > in place of >=, for a count that is not stored or is reset, and for a tick that sends all held
          rumours. Knowns from the same peer count too.
        - For each id in a Known, add 1. At settings.coolAfter(), remove the id from the hot ones. tick and hot() read
          only those.
    C1.the-group-falls-quiet:
      says: when all members hold a rumour, they stop pushing it
      hints:
        - The group should be quiet by now, but ticks still send Pushes. Are these empty? If not, are they answered by
          Knowns, and do the Knowns cool the rumour?
        - Look at K1 for cold rumours, and for a Push or a Pull that makes a cold rumour hot again (C2).
        - Answer each held rumour with a Known, count each Known, and never reset a count.
    C2.cold-is-still-held:
      says: a cold rumour is held until it is over, and so is no news
      hints:
        - This rumour should be cold, and still held. What do you remove when a rumour cools, and what does held() read?
        - Cooling changes hot(), but not held().
        - Remove a cold rumour from the hot ones only. Keep it in the map of held rumours.
    C2.cold-stays-cold:
      says: a cold rumour never becomes hot again
      hints:
        - This rumour should be cold, but is in hot() after the last call. Did it ever cool? Does that call add to the
          hot rumours, or reset a count?
        - Only a new rumour becomes hot. Look at what you do with a Push, a Known or a Pull for a rumour that is cold.
        - Add to the hot rumours only if the id was not held. Ignore a Known for a rumour that is not hot.
    Q1.a-pull-is-due:
      says: one of any pullEvery ticks in a row sends a Pull
      hints:
        - A Pull was due, and this tick sent none. Does tick count every call, and can it return before it asks?
        - Look at your counter, at its comparison with pullEvery, and for an early return when nothing is hot or held.
        - Add 1 in every tick. If the count is a multiple of settings.pullEvery(), send a Pull, even an empty one.
    Q1.not-too-often:
      says: only one of pullEvery ticks in a row sends a Pull
      hints:
        - This Pull came too soon after the last one. What changes your tick counter, and how do you compare it with
          pullEvery?
        - Look for a counter that is not reset, that is reset to 1, or that other calls change.
        - Add 1 in every tick and nowhere else. Ask only if the count is a multiple of settings.pullEvery().
    Q1.one-pull-and-nothing-else:
      says: a pull tick sends one Pull to one of its peers, and nothing else
      hints:
        - Look at all that this tick sent. How many peers do you ask, and does the tick go on to push?
        - fanout is for Pushes only. A tick either asks or pushes.
        - Draw one peer from the list, if there is any, and return only the Send with the Pull.
    Q1.only-what-is-held:
      says: a Pull names only rumours that are held
      hints:
        - Your Pull has an id that you should not hold. From which collection do you take its ids?
        - Look at whether tick removes what is over before it builds the Pull (E2).
        - Build the Pull from the ids that held() would return now.
    Q1.names-all-that-is-held:
      says: a Pull names all rumours that are held
      hints:
        - Your Pull leaves out a rumour that you should hold. From which collection do you take its ids, and do you
          limit them?
        - maxRumours limits a Push, but not a Pull.
        - Build the Pull from all ids that held() would return now.
    Q1.names-cold-rumours:
      says: a Pull names cold rumours too
      hints:
        - Your Pull leaves out a rumour that should be cold. Do you take its ids from the hot rumours, or from all that
          you hold?
        - The peer sends you each rumour that the Pull does not name.
        - Build the Pull from the ids of held(), not from those of hot().
    Q1.fair-draw:
      says: each peer is equally likely to get a Pull
      hints:
        - Over many ticks, one peer got far too many Pulls or far too few. How do you choose the peer to ask?
        - Look at the bound of random.nextInt, and for a peer that you prefer or leave out.
        - Ask peers.get(random.nextInt(peers.size())).
    Q1.new-draw:
      says: the peer that gets a Pull is drawn anew in each pull tick
      hints:
        - If members choose in a pattern, they ask the same few peers, and miss what the others hold. Your draws left
          peers out, or could be guessed. Can each pull tick choose any peer?
        - Look for a counter, a saved choice, or a generator with a seed of its own.
        - Ask peers.get(random.nextInt(peers.size())).
    Q1.everybody-hears:
      says: in a group, each member gets each rumour, by a Push or by asking
      hints:
        - One member never delivered the rumour. Does it send Pulls while it holds nothing, and do the others answer
          them?
        - A member asks in one of pullEvery ticks, whatever happened before. The answer has cold rumours too (Q2).
        - Ask a random peer even if you hold nothing, and never wait for an answer.
    Q2.one-push:
      says: a Pull is answered by one Push, and by nothing else
      hints:
        - Look at all that you returned for this Pull. Is the Send inside a loop?
        - One Push holds the missing rumours. What does not fit waits for the next Pull.
        - Collect the missing rumours first, and return one Send.
    Q2.not-what-the-pull-names:
      says: the answer to a Pull has no rumour that the Pull names
      hints:
        - Your answer has a rumour that the Pull names, so the sender has it already. Do you filter by pull.held(), and
          in which direction?
        - Look at the condition that chooses the rumours. It must compare whole ids.
        - Keep a rumour only if pull.held() does not contain its id.
    Q2.only-what-is-held:
      says: the answer to a Pull has only rumours that are held
      hints:
        - Your answer has a rumour that you should not hold. From which collection do you take it?
        - Look for a second collection that tick does not clean when a rumour is over (E2).
        - Answer from the same map that held() reads.
    Q2.at-most-max-rumours:
      says: the answer to a Pull has at most maxRumours rumours
      hints:
        - Your answer has more rumours than maxRumours. Where do you limit the answer to a Pull?
        - The limit holds for every Push, not only for those of a tick.
        - Take at most settings.maxRumours() of the missing rumours.
    Q2.as-full-as-possible:
      says: the answer to a Pull has all missing rumours, or maxRumours of them
      hints:
        - You should hold more than maxRumours rumours, and your answer has too few. Do you apply the limit before you
          leave out what the Pull names?
        - Look at the order of your filter and your limit, and at the setting that you use as the limit.
        - First leave out what the Pull names. Then take up to settings.maxRumours() of the rest.
    Q2.all-that-is-missing:
      says: a Pull is answered with each held rumour that it does not name
      hints:
        - You should hold a rumour that the Pull does not name, and did not send it. Which condition drops it?
        - Look at the direction of your filter, and for an early return. An empty Pull asks for everything.
        - Keep each held rumour whose id is not in pull.held(), and send them in one Push.
    Q2.cold-rumours-too:
      says: the answer to a Pull has cold rumours too
      hints:
        - Your answer leaves out a rumour that should be cold. Do you answer from the hot rumours, or from all that you
          hold?
        - A member that the Pushes have missed can get a cold rumour only by asking.
        - Answer from the map of all held rumours.
    Q2.no-empty-push:
      says: if a Pull lacks nothing, it gets no answer
      hints:
        - Your class sent a Push without rumours. Do you test whether anything is missing?
        - Look at the condition around the Send. It must come after the filter.
        - Return an empty list if no rumour is missing.
    Q2.each-rumour-once:
      says: the answer to a Pull has each rumour once
      hints:
        - Your answer has a rumour twice. Do you store it twice, or read it from two collections?
        - A hot rumour is held too. Do not join the hot rumours and the held ones.
        - Go once through the map of held rumours.
    Q2.to-the-sender:
      says: the answer to a Pull goes to its sender
      hints:
        - Your answer goes to another address. Where do you take the receiver from?
        - Look at the first argument of new Send(...).
        - Send it to from, the first argument of handleMessage.
    Q2.cold-stays-cold:
      says: a cold rumour stays cold when a Pull asks for it
      hints:
        - The rumour should be cold, but hot() has it after the Pull. Does your answer to a Pull change the hot rumours?
        - Look for a place that adds to the hot rumours, or resets a count, while you build the answer.
        - Only read your collections when you answer a Pull.
    Q2.a-newcomer-catches-up:
      says: a member that starts late gets old rumours by asking
      hints:
        - The restarted member did not get the cold rumour. Does it send a Pull while it holds nothing, and is the Pull
          answered?
        - Look for an early return in tick (Q1), and at whether your answer has cold rumours.
        - Send a Pull even if it is empty. Answer a Pull from all held rumours.
    E1.not-delivered-when-over:
      says: a rumour that is over when it comes is not delivered
      hints:
        - This rumour was over when it came, and your class delivered it. Does the method of the last call compare
          expires with the clock?
        - Look at both publish and the Push. Use the time of this call, not that of the last tick.
        - Skip a rumour unless clock.instant().isBefore(rumour.expires()).
    E1.not-held-when-over:
      says: a rumour that is over is not held
      hints:
        - All rumours of this run are over, but held() has one. Do you store a rumour before you compare expires with
          the clock?
        - Look at publish and at the Push, and at whether tick removes what is over (E2).
        - Test expires first. Neither store nor deliver a rumour that is over.
    E2.not-sent-when-over:
      says: a tick does not send a rumour that is over
      hints:
        - This tick names a rumour that is over. Does tick remove such rumours first, and from every collection?
        - Look at the order in tick, for pull ticks too, and at how you compare expires with the clock.
        - Begin tick by removing each rumour whose expires is not after clock.instant(), from the held and the hot ones.
    E2.forgotten-when-over:
      says: held() and hot() have no rumour that was over at the last tick, or when it came
      hints:
        - A view has a rumour that it should not have. Does each tick remove what is over from every collection, before
          any return? Does the last call store a rumour that is over?
        - Look at early returns in tick, at a loop that stops at the first living rumour, and at how you compare
          instants.
        - Begin every tick by removing all rumours that are over, from the held and the hot ones. Store none that is
          over.
    E2.kept-until-over:
      says: a rumour is held and pushed until it is over
      hints:
        - This rumour is not over yet, but it is missing. Was it ever stored? How do you compare expires with the clock,
          and what else removes rumours?
        - Look at the direction of the comparison, and for seconds or an int that lose part of an instant.
        - Remove a rumour only if !clock.instant().isBefore(rumour.expires()).
    E2.memory-is-freed:
      says: nothing is kept of a rumour that is over, not even its id
      hints:
        - All rumours of this run are over, but your object has grown. Which of your collections does tick not clean?
        - Look at each field, and at who removes from it. Late copies and Knowns for unknown ids must add nothing.
        - When a rumour is over, remove its id from every map, set and list.
    D1.same-seed-same-actions:
      says: the same seed and the same calls give the same actions
      hints:
        - Two members with the same seed acted differently. Which random numbers or which order do not come from the
          constructor's arguments?
        - Look for new Random(), Math.random(), Collections.shuffle without a generator, and static fields.
        - Draw only with random.nextInt(size), from the generator that the constructor was given.
    D1.the-seed-matters:
      says: the choice of peers comes from the given random generator
      hints:
        - With another seed, your class chose the same peers. Does it use the generator that the constructor was given?
        - Look for a generator with a fixed seed, and for a choice that is not random.
        - Draw each peer with random.nextInt(size).
    R1:
      hints:
        - Which method goes on after a null argument, or changes a field before it throws?
        - Look at the first lines of publish, tick and handleMessage.
        - Begin each of these methods with Objects.requireNonNull for each argument.
    R2:
      hints:
        - Does held(), hot() or a call with actions return a collection that your class goes on using?
        - keySet() and Collections.unmodifiableSet are views of your own collection, not copies.
        - Return a copy, such as new TreeSet<>(ids), and make a new list of actions in each call.
  items:

    hear:
      category: Basic
      points: 15
      essential: news-is-delivered-once

    known:
      category: Basic
      points: 10
      essential: only-what-was-held-before-is-known

    push:
      category: Core
      points: 15
      essential: news-is-told-to-a-few-peers
      hints:
        few-peers-are-told-once-each: In this check there are fewer peers than fanout.

    cool:
      category: Core
      points: 15
      essential: the-third-known-ends-the-telling

    pull:
      category: Core
      points: 15
      essential: who-asks-gets-what-is-missing

    expire:
      category: Edge
      points: 10
      essential: each-rumour-is-told-until-its-own-end
      hints:
        a-tick-forgets-even-if-nobody-is-there: In this check, each tick gets an empty list of peers.

    replay:
      category: Safety
      points: 10
      essential: the-same-seed-gives-the-same-run
      hints:
        nothing-is-too-large-or-too-strange: In this check all settings are Integer.MAX_VALUE, rumours end in
          the years 1900 and 9999, and messages are empty or name unknown ids.

    spread:
      category: Safety
      points: 10
      essential: everybody-hears-once-and-then-it-is-quiet

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  everybody-hears:
    says: every running member hears every rumour
    with: [expire]
    dependsOn: [H1.news-is-delivered, H1.delivered-as-it-came, H1.sent-as-it-came, Q1.everybody-hears,
      Q2.a-newcomer-catches-up, E2.kept-until-over]
    hints:
      - Who has not delivered the rumour unchanged? Has a message with it ever reached that member?
      - A member that all Pushes miss has to ask (Q1), and is told cold rumours too (Q2). What arrives is delivered as
        it came (H1).
      - Deliver each new rumour, also your own. Ask a random peer in one of pullEvery ticks, even if you hold nothing.
        Answer with what the Pull does not name, and apply maxRumours last.
  nobody-hears-twice:
    says: no member hears a rumour twice
    with: [expire]
    dependsOn: [H1.only-what-came, H2, C2.cold-is-still-held, E1.not-delivered-when-over]
    hints:
      - Find the second delivery. Did the member take a copy for news?
      - What is held is not delivered again (H2), and a cold rumour is still held (C2).
      - Remember each rumour that you deliver by its id, also your own. Do not remove it when it cools. From task 6 on,
        deliver none that is over.
  the-group-falls-quiet:
    says: when all have heard a rumour, it is no longer sent
    with: [expire]
    dependsOn: [H3.messages-come-to-an-end, P1.silent-when-all-is-cold, P2.only-hot-rumours, C1.cold-at-cool-after,
      C1.the-group-falls-quiet, C2.cold-stays-cold, Q2.not-what-the-pull-names, Q2.cold-stays-cold]
    hints:
      - Look at the end of the run. Is the rumour sent in a tick, or as the answer to a message?
      - A tick stops pushing a rumour after coolAfter Knowns (K1, C1). An answer leaves out what the Pull names (Q1,
        Q2).
      - Name cold rumours too in your Knowns and Pulls. Tell only what is hot, keep cold rumours cold, and answer only
        with what the Pull lacks. From task 6 on, forget what is over.
  the-load-does-not-grow:
    says: a tick sends no more messages in a large group than in a small one
    dependsOn: [P1.at-most-fanout, Q1.one-pull-and-nothing-else]
    hints:
      - What would one tick send in a group of a thousand?
      - A push tick tells fanout peers (P1), and a pull tick asks one (Q1), however many there are.
      - Stop drawing peers when you have settings.fanout() of them for a Push, or one for a Pull.

# No classic mistake shows only because another task was skipped.
needs: {}

# Any one of them means "not passed".
classicMistakes:
  A:
    name: never stops telling
    rule: C1
    symptomIn: [cool.the-telling-ends]
  B:
    name: a rumour that has cooled comes back as news
    rule: C2
    symptomIn: [cool.what-is-cold-does-not-come-back-as-news]
  C:
    name: the more peers there are, the more it tells
    rule: P1
    symptomIn: [push.no-tick-tells-more-than-fanout]
  D:
    name: answers a Pull with everything
    rule: Q2
    symptomIn: [pull.who-asks-gets-nothing-twice]
