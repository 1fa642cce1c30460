# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: rumour
place: 1
title: How news spreads through a group, by telling and by asking
hours: {pass: 2, all: 4}

# How clusters of its members are simulated and shown.
simulation: gossipkit.tests.rumour.simulation.RumourSimulation

# In percent of the points. Nobody passes with one of the classic mistakes.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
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
  items:

    hear:
      category: Basic
      points: 15
      essential: news-is-delivered-once
      hints:
        news-is-delivered-once:
          - The same news comes from two friends. How often do you want to be told?
          - "Look at what handlePush returns: H1 wants a Deliver for what is new, and H2 none for what you hold."
          - Keep the rumours that you hold in a map by id. Deliver a rumour only if its id is not in the map yet.
        own-news-is-delivered-too:
          - Your own application has news. How does it hear that it was published?
          - Read H1 again, and compare publish with handlePush. What should be the same in both?
          - publish does what a Push with this one rumour does. Let both call the same method.
        of-many-rumours-the-new-ones-are-delivered:
          - A Push may hold several rumours. What do you do with each of them?
          - Look at the loop over the rumours of a Push. H1 and H2 speak of each rumour, not of the whole Push.
          - Go through all rumours of the Push. Return one Deliver for each that you do not hold yet.
        a-rumour-arrives-as-it-was-told:
          - The application wants to read the news. What do you give it?
          - Look at the rumour in your Deliver. H1 says that it is held, and delivered, as it came.
          - Put the rumour itself into the Deliver, with its text and its end, and not a new one.
        the-views-name-what-was-heard:
          - What does a member hold that has heard nothing? And what after its first rumour?
          - Look at held() and hot(). V1 says what they return, and H1 that news is hot.
          - Both return ids. At first both are empty; after each new rumour, its id is in both.
        any-news:
          - "Look at the last call: which of its rumours were told before, by anybody?"
          - Go through the calls, and write down what is held after each. Then apply H1 and H2 to the last one.
          - A rumour is new if its id is not held yet. Then it is delivered, held and hot; else nothing happens.

    known:
      category: Basic
      points: 10
      essential: only-what-was-held-before-is-known
      hints:
        only-what-was-held-before-is-known:
          - Which of these rumours did you know before the message came?
          - "Look at the order in handlePush: do you remember the rumours first, and ask then what you hold? See K1."
          - First find the ids of the Push that you hold. Only then remember its news. Answer with those ids.
        news-gets-no-answer-and-own-news-is-known:
          - What is there to answer if all of it was news? And do you know what you have published yourself?
          - K1 names two cases. Look at what you send if no rumour of the Push was held before.
          - Send a Known only if it names something. What was published here is held like everything else.
        any-pushes:
          - "Look at the last Push: who sent it, and which of its rumours had been told before?"
          - K1 wants one answer to the sender of this Push, with nothing in it but rumours of this Push.
          - Send one Known to the address in from, with the ids of this Push that you held before.

    push:
      category: Core
      points: 15
      essential: news-is-told-to-a-few-peers
      hints:
        news-is-told-to-a-few-peers:
          - You have news, and five friends are there. How many of them do you tell in one tick?
          - Look at what tick returns after something was published. P1 says how many peers get a Push.
          - A tick returns a Send with the same Push for each of three different peers, drawn from the list.
        no-tick-tells-more-than-fanout:
          - If everybody tells everybody, how many messages does a group of a thousand send?
          - Count the Pushes that one tick returns, and compare them with the settings (P1).
          - Stop drawing peers when you have settings.fanout() of them.
        few-peers-are-told-once-each:
          - What does your loop do if it looks for three different peers, and there is only one?
          - P1 says min(fanout, number of peers). Look at the condition that ends your loop.
          - Draw from a copy of the list, and remove each peer that you have drawn. Stop when the copy is empty.
        each-peer-is-as-likely-as-any-other:
          - Does somebody in the list hear less often than the others?
          - Look at how you choose the peers. P1 wants them drawn at random, each as likely as any other.
          - random.nextInt(left.size()) is any place in the list, the first and the last too.
        what-does-not-fit-stays-hot:
          - Three rumours are hot, and a message has room for two. What happens to the third?
          - P2 limits what a Push holds, and not what is hot. Look for a place where you remove what was sent.
          - Put at most settings.maxRumours() hot rumours into the Push, and leave all of them hot.
        news-waits-for-the-next-tick:
          - Who passes news on, the call that brings it or the next tick?
          - "Look at what publish and handlePush send: H3 leaves the telling to tick."
          - publish and handlePush return no Push. The next tick tells all that is hot by then.
        any-ticks:
          - "Look at the last tick: what was hot, and who was there?"
          - Count the peers and the hot rumours before the last tick. P1 says who gets a Push, and P2 what is in it.
          - If nothing is hot, a tick sends nothing. Else it sends one Push to each of min(fanout, number of peers)
            peers.

    cool:
      category: Core
      points: 15
      essential: the-third-known-ends-the-telling
      hints:
        the-third-known-ends-the-telling:
          - Three friends say "I knew that". Do you still tell it to the next one?
          - C1 says when a rumour is cold. Look at what handleKnown counts, and at whether tick and hot() use that count.
          - Keep a number for each hot rumour. From coolAfter on, and not before, leave the rumour out of hot() and out
            of the Push that tick sends.
        the-telling-ends:
          - Everybody knows your news, and says so. When do you stop?
          - C1 says after how many answers a rumour is cold. Does your tick send what is hot, or all that you hold?
          - When the count of a rumour reaches coolAfter, it is no longer hot, and no tick sends it.
        what-is-cold-does-not-come-back-as-news:
          - You no longer tell this rumour. Do you still know it?
          - Look at what you remove when a rumour cools. C2 says that it is still held.
          - Cooling removes a rumour from the hot ones only. It stays in the map of those that you hold.
        what-is-cold-is-still-held:
          - Which of the two views does a cold rumour leave?
          - Compare hot() and held() with C1 and C2. Does hot() still return all that you hold? A Known cools only the
            rumours that it names.
          - The id leaves hot() and stays in held(). Whoever tells a cold rumour is told that it was known.
        any-answers:
          - "Look at the last call: how often was this rumour known to others before it?"
          - Count the Knowns that name the rumour, whoever sent them. C1 and C2 decide what is hot.
          - Each Known counts, even from the same peer. A rumour that has cooled never becomes hot again.

    pull:
      category: Core
      points: 15
      essential: who-asks-gets-what-is-missing
      hints:
        who-asks-gets-what-is-missing:
          - Bob says what he has. What can you tell him?
          - Look at what handlePull returns. Q2 says which rumours belong into the answer.
          - Take all that you hold, leave out the ids in the Pull, and send the rest in one Push to the address in from.
        who-asks-gets-nothing-twice:
          - Why does a Pull tell you what the sender has?
          - Compare the rumours in your answer with the ids in the Pull (Q2).
          - Leave out every rumour whose id is in pull.held().
        cold-news-is-given-to-who-asks:
          - Somebody has missed old news, and asks for it. Do you give it, although you no longer tell it by yourself?
          - Look at where your answer to a Pull comes from. Q2 says "all that is held", and not "all that is hot".
          - Answer from the map of all that you hold. The rumour stays cold. If nothing is missing, send nothing.
        a-pull-names-all-that-is-held:
          - You ask somebody who cannot know what you have. What happens if you forget to mention something?
          - Q1 wants a Pull with all that is held, even if that is nothing. Look at its ids, and for a return that
            leaves tick before it asks.
          - The Pull holds the same ids as held(). A member that holds nothing sends an empty Pull, so decide
            whether to ask before you return for lack of news.
        each-peer-is-asked-as-often-as-any-other:
          - Whom do you ask? Always the same one?
          - Look at how you choose the peer. Q1 wants it drawn like those in P1. If nobody is asked at all, look for an
            early return in tick.
          - Use the method that draws peers for a Push, and draw one.
        an-answer-has-room-for-max-rumours:
          - Somebody new asks, and you hold a thousand rumours. How large is your answer?
          - Q2 limits the answer like P2 limits a Push. Look at what both have in common.
          - Put at most settings.maxRumours() of the missing rumours into the answer. The next Pull gets others.
        any-answer-is-as-full-as-it-can-be:
          - You hold more than fits into one Push, and the Pull names some of it. Which rumours fill your answer?
          - Q2 limits what is missing, not what you hold. Look at the order of your filter and your limit.
          - First leave out what the Pull names. Then take at most settings.maxRumours() of the rest.
        any-questions:
          - "Look at the last call: what is held, hot or cold, and is it time to ask?"
          - Count the ticks since the last Pull. Q1 says when the next one comes, and Q2 what a Pull gets. Does tick
            return early when there is nothing to tell?
          - Count every tick, also one without news, and ask when the count is a multiple of pullEvery. A tick that
            asks tells nothing.

    expire:
      category: Edge
      points: 10
      essential: each-rumour-is-told-until-its-own-end
      hints:
        each-rumour-is-told-until-its-own-end:
          - The bus has left. Who still wants to hear of it?
          - Look at the beginning of tick. E2 says what comes before everything else.
          - At the beginning of each tick, remove every rumour whose expires is not after clock.instant().
        a-late-copy-is-no-news:
          - You have forgotten a rumour since it was over, and a late copy comes. How do you know that it is old?
          - E1 speaks of what is over when it comes. Look at what you ask before you deliver something.
          - Compare expires with the clock before you deliver or hold a rumour, in a Push and in publish.
        a-tick-forgets-even-if-nobody-is-there:
          - Nobody can be reached. Do your rumours still end?
          - "Look at what tick does before it forgets: E2 says that this comes first."
          - Forget what is over in the first lines of tick, before anything can return. Forget its id and its count too.
        any-ends:
          - Which rumours are over at the time of the last call? Where do you still keep one of them?
          - Compare the time on the left with the end of each rumour. E1 is about what comes, E2 about ticks.
          - Everything that you keep of a rumour goes in the first tick after its end, and no late copy brings it back.
        nothing-is-kept-of-what-is-over:
          - All rumours of this run are over. Why is your member larger after 120 of them than after 12?
          - E2 says that nothing is kept of a rumour that is over, not even its id. Look at each of your fields, and at
            who removes from it.
          - Remove the id from every map, set and list when the rumour ends. Note nothing for a late copy, or for a
            Known of an id that you do not hold.

    replay:
      category: Safety
      points: 10
      essential: the-same-seed-gives-the-same-run
      hints:
        the-same-seed-gives-the-same-run:
          - A run has failed, and you want to see it again. Where do your random numbers come from?
          - Look for anything random that does not come from the constructor. D1 allows nothing else.
          - "Draw with random.nextInt(size) from the field random: no other source, and no order of a HashSet."
        what-is-returned-does-not-change-later:
          - Somebody keeps the set that held() has returned. What does it show after the next rumour?
          - "Look at what held() and hot() return: is it your own collection, or a copy? See R2."
          - "Return a copy: new TreeSet<>(…) or Set.copyOf(…). The same holds for lists of actions that you keep."
        whoever-changes-what-is-returned-does-not-change-the-member:
          - Somebody empties the set that held() has returned. What do you hold then?
          - R2 says that nobody outside changes a member. Look for a view that shows your own map.
          - The keySet() of a map is the map itself, seen from another side. Return a copy of it.
        nothing-is-too-large-or-too-strange:
          - What if a Known names something that you have never heard of, or if a number is as large as it can be?
          - Look for sums that can be too large, and for ids that you look up without asking whether they are there
            (R1).
          - Do not add to an int that may be Integer.MAX_VALUE, or to Instant.MAX. Ignore ids that you do not know.
        null-is-refused-and-changes-nothing:
          - What did the starter do with null? Is it still there?
          - Look at the first lines of publish, tick and handleMessage. R1 wants the exception before anything changes.
          - Begin each of these methods with Objects.requireNonNull for each argument.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null, and keeps or empties the
            collections that it gets. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments. For R2, look for a
            collection that you return and also keep.
          - Begin each public method with Objects.requireNonNull for each argument. Return a new collection, or an
            unmodifiable copy, from each call.

    spread:
      category: Safety
      points: 10
      essential: everybody-hears-once-and-then-it-is-quiet
      hints:
        everybody-hears-once-and-then-it-is-quiet:
          - Your members talk to each other. Who has not heard the news, or who does not stop telling it?
          - Follow one member in the diagram. Whoever is missed by all Pushes has to ask (Q1), and Knowns end it (C1).
          - Grade the earlier tasks again. If they pass, look for something that only happens when members meet members.
        nobody-is-missed-if-messages-are-lost:
          - A message was lost. Does anybody still tell the rumour, or ask for it?
          - Look at what your member waits for. No rule lets it wait for an answer, and Q1 goes on for ever.
          - Ask in one of pullEvery ticks, whatever was answered before, and also if nothing is hot.
        who-comes-late-hears-by-asking:
          - The news is old, and nobody tells it any more. How does a newcomer hear of it?
          - The newcomer asks with an empty Pull (Q1). Look at what the others answer (Q2), and what they still hold
            (C2).
          - All that is held goes into the answer to a Pull, hot or cold. And what is cold is still held.
        any-group:
          - Look at the last call in the diagram. What had this member heard until then?
          - The failure names the rule that this call breaks, one of H1 to E2. Read that rule again, and apply it to
            this call by hand.
          - Messages come late, twice, or not at all, and a member may start again. Each call still follows the rules.
        any-conversation:
          - "Look at the last call of the run. What is unusual there: an id, an end, a setting, or how many there are?"
          - The failure names the rule, one of H1 to E2. It holds for any id, any time and any number, however large.
          - Tell rumours apart by their whole id, and peers by their whole address. Compare instants as they are, and
            read each limit from the settings.

# Whole runs judge them. Nobody passes who breaks one.
guarantees:
  everybody-hears:
    says: every running member hears every rumour
    hints:
      - Who has not delivered the rumour as it was published? Has a message with it ever reached that member?
      - A member that all Pushes miss has to ask (Q1), and is told cold rumours too (Q2). What arrives is delivered as
        it came (H1).
      - Deliver each new rumour, also your own. Ask a random peer in one of pullEvery ticks, even if you hold nothing.
        Answer with what the Pull does not name, and apply maxRumours last.
  nobody-hears-twice:
    says: no member hears a rumour twice
    hints:
      - Find the second delivery. Why did the member take this copy for news?
      - What is held is not delivered again (H2), and a cold rumour is still held (C2).
      - Remember each rumour that you deliver by its id, also your own. Do not remove it when it cools.
  the-group-falls-quiet:
    says: when all have heard a rumour, it is no longer sent
    hints:
      - Look at the end of the run. Is the rumour sent in a tick, or as the answer to a message?
      - Ticks stop when Knowns arrive (K1) and are counted (C1). Answers stop when each Pull names all that is held (Q1,
        Q2).
      - Name cold rumours too in your Knowns and Pulls. Tell only what is hot, never make a cold rumour hot again, and
        leave out of an answer what the Pull names.
  the-load-does-not-grow:
    says: a tick sends no more messages in a large group than in a small one
    hints:
      - What would one tick send in a group of a thousand?
      - A push tick tells fanout peers (P1), and a pull tick asks one (Q1), however many there are.
      - Stop drawing peers when you have settings.fanout() of them for a Push, or one for a Pull.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: never stops telling
    rule: C1
    symptomIn: [cool.the-telling-ends]
  B:
    name: forgets what has cooled, so that it comes back as news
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
