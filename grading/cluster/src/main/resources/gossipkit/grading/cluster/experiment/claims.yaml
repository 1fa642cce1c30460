# What courses, READMEs and papers say about gossip in numbers. For each claim:
#
#   sentence, source              what is said, in our words, and in what kind of text
#   measured, spelling            what is measured, and how such a figure is written
#   lab                           whose members run
#   figure, of                    the figure, and the run that it is taken from, in the words of "kit simulate"
#   over                          the run whose figure it is divided by, if it is a ratio
#   mean                          how many runs one figure is the mean of, if it is one
#   claimed                       what the claim says of the figure
#   why                           why it does not hold on every seed, if it does not
#
# Members that only tell (push) never ask, and never cool.

- id: thousand-in-seven-rounds
  source: course
  sentence: With fanout 3, 1,000 members all know after 7 rounds, the logarithm to base 3.
  measured: rounds until all know; push, fanout 3
  spelling: WHOLE
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 1000, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 7}
  why: &logarithm >-
    The logarithm to base F assumes that every message reaches a member that does not know the rumour yet. That is
    almost true at first. Near the end, most messages reach members that know it already, so it takes more rounds to
    reach the last ones.

- id: hundred-by-twos
  source: course
  sentence: With fanout 2, 100 members all know after 7 rounds, the logarithm to base 2.
  measured: rounds until all know; push, fanout 2
  spelling: WHOLE
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 100, fanout: 2, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 7}
  why: *logarithm

- id: hundred-by-threes
  source: course
  sentence: With fanout 3, 100 members all know after 5 rounds, the logarithm to base 3.
  measured: rounds until all know; push, fanout 3
  spelling: WHOLE
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 100, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 5}
  why: *logarithm

- id: hundred-by-fives
  source: course
  sentence: With fanout 5, 100 members all know after 3 rounds, the logarithm to base 5.
  measured: rounds until all know; push, fanout 5
  spelling: WHOLE
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 100, fanout: 5, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 3}
  why: *logarithm

- id: ten-in-four-rounds
  source: README
  sentence: With fanout 3 and 5 % loss, 10 members all know in round 4.
  measured: rounds until all 10 know; push, fanout 3, 5 % loss
  spelling: WHOLE
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 10, loss: 5%, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 4}

- id: rounds-grow-with-the-logarithm
  source: course
  sentence: The rounds that push needs grow with the logarithm of the number of members.
  measured: rounds until all know, 1,024 members divided by 32, where the claim predicts 2; push, fanout 3
  spelling: HUNDREDTHS
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 1024, cool-after: 1000000, pull-every: 1000000}
  over: {nodes: 32, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 2, tolerance: 0.35}
  why: >-
    Rounds are whole numbers, and one round changes the ratio: 8 divided by 4 is 2, but 8 divided by 5 is 1.6.

- id: push-pull-needs-log-log-rounds
  source: course
  sentence: >-
    The rounds that push and pull together need grow with the logarithm of the logarithm of the number of members.
  measured: rounds until all know, 1,024 members divided by 32, where the claim predicts 1.43; push-pull, fanout 3
  spelling: HUNDREDTHS
  lab: rumour
  figure: ROUNDS_TO_ALL
  of: {nodes: 1024}
  over: {nodes: 32}
  claimed: {relation: ABOUT, value: 1.43, tolerance: 0.2}
  why: >-
    Pull makes the end of the spreading faster, but not the beginning. Until half of the members know, their number can
    only be multiplied by a constant in each round, and that takes a logarithmic number of rounds. Only the second half
    is as fast as the claim says.

- id: heard-after-k-rounds
  source: course
  sentence: After k rounds with fanout F, a member has heard with probability 1 - (1 - 1/N)^(F k).
  measured: percent that know after 5 rounds, where the claim predicts 14.0 %; 100 members, push, fanout 3
  spelling: PERCENT
  lab: rumour
  figure: PERCENT_IN_THE_END
  of: {nodes: 100, for: 6s, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 14, tolerance: 3}
  why: >-
    The formula assumes a single sender, which sends F k messages in k rounds. But every member that has heard the
    rumour sends it too.

- id: the-tail-is-long
  source: course
  sentence: "In push, the last 5 % of the members take many rounds: a quarter of all, or more."
  measured: rounds from 95 % to all, as a share of all rounds; 1,000 members, push, fanout 3
  spelling: HUNDREDTHS
  lab: rumour
  figure: SHARE_OF_LAST_ROUNDS
  of: {nodes: 1000, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_LEAST, value: 0.25}
  why: >-
    When nearly all members know and keep sending, each round misses only one in e^3, or 20, of the others. So the last
    50 members hear it in one or two rounds. With fanout 1, the last 5 % do take a quarter of all rounds.

- id: pull-starts-slowly
  source: course
  sentence: Pull starts more slowly than push.
  measured: rounds until half know, pull divided by push; 300 members, fanout 3, one pull in each round
  spelling: HUNDREDTHS
  lab: rumour
  figure: ROUNDS_TO_HALF
  of: {nodes: 300, pull-every: 1}
  over: {nodes: 300, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_LEAST, value: 1.5}

- id: pull-ends-quickly
  source: course
  sentence: Pull reaches the last members quickly.
  measured: rounds from 95 % to all; 300 members, one pull in each round
  spelling: WHOLE
  lab: rumour
  figure: LAST_ROUNDS
  of: {nodes: 300, pull-every: 1}
  claimed: {relation: AT_MOST, value: 3}

- id: ninety-nine-percent-push-pull
  source: README
  sentence: With fanout 4, more than 99 % of 1,000 members get a message, with push and pull.
  measured: percent that know in the end; 1,000 members, push-pull, fanout 4, no loss
  spelling: PERCENT
  lab: rumour
  figure: PERCENT_IN_THE_END
  of: {nodes: 1000, fanout: 4, for: 15s}
  claimed: {relation: AT_LEAST, value: 99}

- id: missed-after-1
  source: paper of 1987
  sentence: >-
    If members tell one other in each round, and stop at the first answer "I knew that", 18 % of 1,000 never hear.
  measured: percent that do not know in the end; 1,000 members, push, fanout 1, cold after 1
  spelling: PERCENT
  lab: rumour
  figure: PERCENT_MISSED
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 1, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 18, tolerance: 5}

- id: messages-after-1
  source: paper of 1987
  sentence: Members that stop at the first answer "I knew that" send 1.7 messages each.
  measured: messages that tell the news, per member; the same runs
  spelling: TENTHS
  lab: rumour
  figure: PUSHES_PER_MEMBER
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 1, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 1.7, tolerance: 0.3}

- id: missed-after-2
  source: paper of 1987
  sentence: >-
    If members tell one other in each round, and stop at the second answer "I knew that", 3.7 % of 1,000 never hear.
  measured: percent that do not know in the end; 1,000 members, push, fanout 1, cold after 2
  spelling: PERCENT
  lab: rumour
  figure: PERCENT_MISSED
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 2, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 3.7, tolerance: 1.5}
  why: &counting >-
    The paper's numbers come out if a member begins to count again whenever it tells somebody something new, and if the
    news is new from each member that tells it in the same round. In this lab, each answer counts, and only the first
    message brings news. So members stop earlier: they send less, and miss more.

- id: messages-after-2
  source: paper of 1987
  sentence: Members that stop at the second answer "I knew that" send 3.3 messages each.
  measured: messages that tell the news, per member; the same runs
  spelling: TENTHS
  lab: rumour
  figure: PUSHES_PER_MEMBER
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 2, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 3.3, tolerance: 0.4}
  why: *counting

- id: missed-after-3
  source: paper of 1987
  sentence: >-
    If members tell one other in each round, and stop at the third answer "I knew that", 1.1 % of 1,000 never hear.
  measured: percent that do not know in the end; 1,000 members, push, fanout 1, cold after 3
  spelling: PERCENT
  lab: rumour
  figure: PERCENT_MISSED
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 3, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 1.1, tolerance: 1}
  why: *counting

- id: messages-after-3
  source: paper of 1987
  sentence: Members that stop at the third answer "I knew that" send 4.5 messages each.
  measured: messages that tell the news, per member; the same runs
  spelling: TENTHS
  lab: rumour
  figure: PUSHES_PER_MEMBER
  of: {nodes: 1000, fanout: 1, for: 30s, cool-after: 3, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 4.5, tolerance: 0.5}
  why: *counting

- id: fifteen-hundred-messages
  source: course
  sentence: 100 members with fanout 3 send N F log_F(N), or 1,500 messages, until all know.
  measured: messages until all know; 100 members, push, fanout 3
  spelling: WHOLE
  lab: rumour
  figure: PUSHES_TO_ALL
  of: {nodes: 100, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 1500, tolerance: 150}
  why: >-
    The formula assumes that all members send in every round. But in the first rounds only a few members know the
    rumour and send it, so about half as many messages are enough. In practice no member can see when all know. If each
    member sends for 5 rounds and then stops, they send 1,500 messages in all.

- id: ten-members-twenty-eight-messages
  source: README
  sentence: With fanout 3 and 5 % loss, 10 members take 28 messages until all know.
  measured: messages until all know; 10 members, push, fanout 3, 5 % loss
  spelling: WHOLE
  lab: rumour
  figure: PUSHES_TO_ALL
  of: {nodes: 10, loss: 5%, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 28, tolerance: 3}
  why: >-
    There are 3 messages in the first round and 12 in the second. In the third round, most members send 3 each. That
    makes 39. If each of the ten members told three others only once, they would send 30, but then some members would
    often not hear the rumour.

- id: messages-grow-as-n-log-n
  source: course
  sentence: The number of messages in push grows at most like N log N.
  measured: >-
    messages per member until all know, 1,024 members divided by 32, where the claim allows 2; push, fanout 3
  spelling: HUNDREDTHS
  lab: rumour
  figure: PUSHES_TO_ALL_PER_MEMBER
  of: {nodes: 1024, cool-after: 1000000, pull-every: 1000000}
  over: {nodes: 32, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: AT_MOST, value: 2}
  why: >-
    The median agrees with the claim. With 32 members, chance can change the count by a round or more.

- id: log-n-copies-each
  source: course
  sentence: In push, each member gets about log2(N) copies.
  measured: messages per member until all know, where the claim predicts 10; 1,000 members, push, fanout 3
  spelling: TENTHS
  lab: rumour
  figure: PUSHES_TO_ALL_PER_MEMBER
  of: {nodes: 1000, cool-after: 1000000, pull-every: 1000000}
  claimed: {relation: ABOUT, value: 10, tolerance: 2}
  why: >-
    The measurement ends when all members know. One more round for the last member means three more copies for each
    member. Real members cannot see when all know, so they send for longer.

- id: a-crash-is-noticed-in-five-seconds
  source: README
  sentence: A failure is noticed within 5 seconds.
  measured: seconds from a crash until the first member suspects it; 20 members
  spelling: TENTHS
  lab: swim
  figure: SECONDS_TO_FIRST_SUSPICION
  of: {nodes: 20, crash: 1@20s}
  claimed: {relation: AT_MOST, value: 5}
  why: >-
    A crash is noticed when somebody next probes the crashed member. Sometimes all members probe others first.

- id: a-crash-is-known-in-five-seconds
  source: README
  sentence: A failure is known to all within 5 seconds.
  measured: seconds from a crash until all others believe the member DEAD; 20 members
  spelling: TENTHS
  lab: swim
  figure: SECONDS_TO_ALL_DEAD
  of: {nodes: 20, crash: 1@20s}
  claimed: {relation: AT_MOST, value: 5}
  why: >-
    A suspect has time to refute: probeTimeout x suspicionMultiplier x L(n). With 16 to 31 members, that is
    0.5 s x 5 x 5 = 12.5 s. With less time, slow members would be declared dead.

- id: a-third-is-replaced-in-five-seconds
  source: README
  sentence: A cluster recovers within 5 seconds from the failure of 33 % of its members.
  measured: seconds from the crash of 7 of 21 members until all others believe all 7 DEAD
  spelling: TENTHS
  lab: swim
  figure: SECONDS_TO_ALL_DEAD
  of: {nodes: 21, crash: 7@20s}
  claimed: {relation: AT_MOST, value: 5}
  why: >-
    A suspect has time to refute: probeTimeout x suspicionMultiplier x L(n). With 16 to 31 members, that is
    0.5 s x 5 x 5 = 12.5 s. With less time, slow members would be declared dead. When a third of the members has
    crashed, many probes and relays go to crashed members, and news takes longer too.

- id: a-change-spreads-in-fifty-milliseconds
  source: README
  sentence: A change reaches all members in less than 50 ms.
  measured: milliseconds until all know that a member has left; 20 members, latency 1 to 20 ms
  spelling: WHOLE
  lab: swim
  figure: MILLIS_TO_ALL
  of: {nodes: 20, leave: node3@20s}
  claimed: {relation: AT_MOST, value: 50}
  why: >-
    Only the first few members hear at once. The others hear in the next rounds, and a round takes a second.

- id: detection-does-not-wait-for-size
  source: SWIM paper
  sentence: The average time until a crash is first suspected does not grow with the cluster.
  measured: that time with 12 members, divided by that with 6; each is the mean of 20 crashes
  spelling: HUNDREDTHS
  lab: swim
  figure: SECONDS_TO_FIRST_SUSPICION
  of: {nodes: 12, crash: 1@10s, for: 25s}
  over: {nodes: 6, crash: 1@10s, for: 25s}
  mean: 20
  claimed: {relation: ABOUT, value: 1, tolerance: 0.5}

- id: load-does-not-grow
  source: SWIM paper
  sentence: The number of messages that a member sends in a round does not depend on the size of the cluster.
  measured: messages per member and round without news, 32 members divided by 8
  spelling: HUNDREDTHS
  lab: swim
  figure: MESSAGES_IN_A_ROUND
  of: {nodes: 32, for: 40s}
  over: {nodes: 8, for: 40s}
  claimed: {relation: ABOUT, value: 1, tolerance: 0.02}

- id: a-lost-message-is-no-failure
  source: course
  sentence: With indirect probes, lost messages do not make running members suspects.
  measured: suspicions of running members in a minute; 20 members, 5 % loss
  spelling: WHOLE
  lab: swim
  figure: FALSE_SUSPICIONS
  of: {nodes: 20, loss: 5%}
  claimed: {relation: AT_MOST, value: 0}
  why: >-
    They make it rare, but not impossible. In about one of 1,600 probes, the direct path and all three relay paths fail.
    20 members send 1,200 probes in a minute. All members hear about each such suspicion.

- id: a-suspect-is-not-dead
  source: course
  sentence: With suspicion, lost messages do not make running members dead.
  measured: running members that somebody believes DEAD, in a minute; 20 members, 10 % loss
  spelling: WHOLE
  lab: swim
  figure: FALSE_DEATHS
  of: {nodes: 20, loss: 10%}
  claimed: {relation: AT_MOST, value: 0}
