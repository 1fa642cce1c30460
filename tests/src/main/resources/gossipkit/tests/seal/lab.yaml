# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: seal
place: 8
title: A gate that keeps forged, repeated and too many messages out of a cluster
hours: {pass: 2, all: 4}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
exercise:
  class: Gate
  implements: gossipkit.seal.Seal
  determinism:
    rule: R2
    check: seal.gates-made-alike-seal-alike
  constructor:
    - gossipkit.seal.Keyring
    - gossipkit.seal.SealConfig
    - java.time.InstantSource
  rules:
    S1: seal returns the payload with the member's own name, the next number, the clock's milliseconds, and a signature
    S2: "signed are cluster, origin, number, time and payload: texts and payload after their lengths, the highest byte
      first"
    S3: each number is one more than the last one of the gate
    S4: the first number of a gate is above all numbers of its member's earlier lives, though nothing was stored
    A1: a message whose origin is no member is from a STRANGER
    A2: a message whose time is more than maxAge before or after the clock is STALE
    A3: "a message is REPLAYED if it is the gate's own, if its number was accepted, or if the number is window or more
      below the highest accepted one"
    A4: a message for which there is no token is TOO_MUCH
    A5: a message whose signature does not fit is FORGED
    A6: every other message is ACCEPTED, and only now is its number remembered
    A7: the neighbour that brings a message matters for tokens only
    L1: a token bucket holds at most as many tokens as its rate, is full at first, and gains as many in a second, evenly
    L2: each neighbour has a bucket of peerRate, and all together have one of totalRate
    L3: a message that gets as far as A4 takes a token from both buckets, or from neither; nothing else costs any
    R1: no call throws for arguments that are not null; null throws NullPointerException and changes nothing
    R2: gates that are made alike and called alike answer alike; gates share nothing
  clauses:
    S1.origin-and-payload:
      says: seal returns a message with keys.self() as its origin, and with the payload as it is
      hints:
        - Compare "expected" and "found". What do you pass to new Sealed(...) for this field, and in which place?
        - S1 lists the fields of a message. The origin is the name of your own member.
        - Return new Sealed(keys.self(), number, clock.millis(), payload, signature).
    S1.time:
      says: the time of a message is what the clock shows during that call of seal, in milliseconds
      hints:
        - Look at where seal gets its time. Do you read the clock in each call, and in which unit?
        - By S1, the time is not that of the constructor, and it is not rounded.
        - Call clock.millis() once in each call of seal. Sign that value, and put it into the message.
    S2.all-fields:
      says: the signature covers the cluster, the origin, the number, the time and the payload
      hints:
        - Look at the bytes that you pass to keys.sign and keys.verify. Are all five fields among them, in full, and is
          each message verified?
        - S2 lists five fields. Mallory can change any field that is not signed.
        - Write cluster, origin, number, time and payload, in this order, in one method that seal and admit both call.
    S2.lengths:
      says: the cluster, the origin and the payload each follow their length in the signed bytes
      hints:
        - Your signed bytes have all five fields, but no lengths. Where do you write the two names and the payload?
        - By S2, each of these three follows its length in bytes. Else two different messages can have the same bytes.
        - Write the length as an int of 4 bytes, and then the bytes themselves.
    S2.encoding:
      says: the signature is on exactly the bytes of S2, made from the fields of the returned message
      hints:
        - "Compare the bytes that you sign with those under \"expected\": their order, each length, and UTF-8. Do you
          sign the number and the time that you return?"
        - By S2, a length counts bytes, not characters, and takes 4 bytes. Number and time take 8 bytes each. The
          highest byte comes first.
        - Use Bytes.utf8(name) and its size(). Write a length as an int, and number and time as longs. Return the same
          values that you signed.
    S3:
      hints:
        - Look at how seal gets its number. Is it a field that each call of seal raises by exactly one, and that nothing
          else changes?
        - By S3, only the first number comes from the clock. Time and admit do not change the later ones.
        - Keep the next number in a long field. Use it, and then add one.
    S4:
      hints:
        - Look at the first number of a new gate. Does it come from the clock, and does it grow by 1000 or more in each
          second?
        - By S4, nothing is stored between lives. An earlier life may have sealed up to 999 messages in a second.
        - In the constructor, set the next number to clock.millis(). Do not round it, and do not cut it to an int.
    A1.stranger:
      says: a message whose origin is not among keys.members() is STRANGER, whatever else is wrong with it
      hints:
        - Look at the first question of admit. Do you look for exactly message.origin() in keys.members(), before all
          other questions?
        - A1 is about the origin, and not about the neighbour. A name with another case or one more space is another
          name.
        - "Begin with: if (!keys.members().contains(message.origin())) return Verdict.STRANGER."
    A1.members-pass:
      says: a message whose origin is among keys.members() is never STRANGER, whoever brings it
      hints:
        - Your gate takes a member for a stranger. Which name do you look for in keys.members(), and do you change it
          first?
        - A1 is about the origin only. By A7, the neighbour need not be a member.
        - Return STRANGER only if !keys.members().contains(message.origin()).
    A2.too-old:
      says: a message of a member that is more than maxAge old is STALE, whatever else is wrong with it
      hints:
        - Work out your test of the age for this message. Is it exact to the millisecond, and does it come before the
          later questions?
        - A2 comes directly after A1. One millisecond more than maxAge is too old.
        - Return STALE if Math.abs(message.timeMillis() - clock.millis()) > config.maxAge().toMillis(). Compute with
          longs.
    A2.too-far-ahead:
      says: a message of a member whose time is more than maxAge ahead of the clock is STALE
      hints:
        - The time of this message is in the future. Does your test of the age work in both directions, and before the
          later questions?
        - A2 says before or after the clock. The time can be any long that is not negative.
        - Return STALE if Math.abs(message.timeMillis() - clock.millis()) > config.maxAge().toMillis(). Compute with
          longs.
    A2.fresh-passes:
      says: a message whose time is at most maxAge before or after the clock is not STALE
      hints:
        - Work out your test of the age for this message. What does it say at exactly maxAge, and for a time ahead of
          the clock?
        - A2 says more than maxAge, in either direction. Read the clock in each call, and do not round to seconds.
        - Return STALE only if Math.abs(message.timeMillis() - clock.millis()) > config.maxAge().toMillis().
    A3.own-message:
      says: a message whose origin is the gate's own member is REPLAYED
      hints:
        - The origin of this message is your own member. Where does admit compare the origin with keys.self()?
        - By A3, your own messages are never news, whatever their number is.
        - After the test of the age, return REPLAYED if message.origin().equals(keys.self()).
    A3.accepted-before:
      says: a message whose origin and number were accepted before is REPLAYED
      hints:
        - This number was accepted before. Where do you store an accepted number, under which key, and when do you drop
          it?
        - By A3, each accepted number inside the window is remembered. That includes a number that came late.
        - Keep the accepted numbers of each origin. Add each one, and drop only those that are window or more below the
          highest.
    A3.below-the-window:
      says: a message whose number is window or more below the highest accepted one of its origin is REPLAYED
      hints:
        - Work out your test for the lower edge of the window with these numbers. What does it say at exactly window
          below the highest?
        - By A3, the anti-replay window holds the highest number and the window - 1 numbers below it. All lower ones are
          REPLAYED.
        - Return REPLAYED if number <= highest - config.window(). Compute with longs, and never lower the highest
          number.
    A3.before-token-and-signature:
      says: a repetition is REPLAYED before the gate looks at tokens or at the signature
      hints:
        - With a true signature and enough tokens, your gate calls this repetition REPLAYED.
          In which order does admit ask its questions?
        - A3 comes before A4 and A5. The cheap questions come first.
        - "Ask in this order: stranger, stale, replayed, token, signature."
    A3.whatever-was-refused:
      says: a refused message does not make the gate forget an accepted number
      hints:
        - Without the refused messages, this failure goes away. Does a message that is not ACCEPTED change your window?
        - By A3 and A6, only an accepted message moves the window.
        - Change the numbers of an origin only directly before you return ACCEPTED.
    A3.each-origin:
      says: each origin has its own numbers and its own window
      hints:
        - "Without the messages of other origins, this failure goes away. What do two origins share: a window, a key, or
          a limit on its size?"
        - A3 looks only at the numbers of this origin. Names that look alike are different origins.
        - Keep a map from the exact origin to its own window, and never remove an origin.
    A3.first-is-new:
      says: a new gate takes no message of another member for REPLAYED
      hints:
        - What does the window of an origin hold before its first number, and is any field static?
        - By A3, nothing is a repetition until something of its origin was accepted. Ask first, and remember the number
          afterwards.
        - Start each origin with an empty window in a field of the object. If it is empty, each number is new, also 0.
    A3.higher-is-new:
      says: a number above the highest accepted one of its origin is not REPLAYED
      hints:
        - This number is higher than all accepted ones. Work out your test with these numbers. Does a sum overflow, or
          is a distance cut to an int?
        - By A3, a number may leap ahead by any distance, up to Long.MAX_VALUE.
        - Compare with number <= highest - window, and not with number + window. Keep numbers as longs.
    A3.inside-the-window:
      says: a new number that is less than window below the highest accepted one is not REPLAYED
      hints:
        - "This message is late, but new, and inside the window. Which of your tests refuses it: that for the lower
          edge, or that for a known number?"
        - By A3, messages may overtake each other. The lowest number inside the window is highest - window + 1.
        - Return REPLAYED only if number <= highest - window, or if exactly this number was accepted. A long shifted by
          64 or more is not 0.
    A4.before-the-signature:
      says: each check of a signature costs a token first, also if the message is forged
      hints:
        - With true messages in place of the forged ones, this failure goes away. Do you take the token before you
          verify the signature?
        - A4 comes before A5. By L3, a forgery costs a token too, and without a token it is TOO_MUCH.
        - Take the token first, and return TOO_MUCH if there is none. Only then call keys.verify, and give no token
          back.
    A5.forgery:
      says: a message whose signature does not fit its fields is FORGED
      hints:
        - The signature does not fit this message.
          Do you call keys.verify for each message, with the bytes of all its fields, and use
          the result?
        - By A5, the whole signature must fit the bytes of S2. An earlier true message proves nothing about this one.
        - Return FORGED unless keys.verify(message.origin(), bytes, message.signature()) is true.
    A5.the-origins-key:
      says: a message is FORGED if a member other than its origin has signed it
      hints:
        - Another member has signed this message. Whose key do you check the signature with?
        - "By A5, only the signature of the origin counts: not that of the neighbour, of your own member, or of any
          other."
        - Call keys.verify with message.origin(), and with no other name.
    A5.true-signature-passes:
      says: a message that its origin has signed is not FORGED
      hints:
        - Your gate refuses a true signature. Does admit build exactly the bytes of S2 from the fields of this message,
          and verify them for its origin?
        - By A5, the key is that of the origin. By S2, a length counts the bytes in UTF-8, and takes 4 bytes.
        - Build the bytes in one method for seal and admit. Pass it the origin, number and time of the message, and not
          your own.
    A6.accepted:
      says: a message to which none of A1 to A5 applies is ACCEPTED
      hints:
        - Nothing is wrong with this message. What does admit return at its end?
        - By A6, ACCEPTED is the verdict when no other one applies.
        - After all five questions, remember the number, and return Verdict.ACCEPTED.
    A6.a-forgery-leaves-nothing:
      says: a FORGED message does not change which numbers the gate takes for new
      hints:
        - Without the forgery, this failure goes away. Do you remember the number, or move the window, before you verify
          the signature?
        - By A6, only an accepted message is remembered. Else mallory can shut out the true message.
        - Let the test for a repetition change nothing. Store the number only after keys.verify has returned true.
    A6.a-refusal-leaves-nothing:
      says: a message that is not ACCEPTED does not change which numbers the gate takes for new
      hints:
        - Without the refused messages, this failure goes away. Do you remember a number, or move the window, before the
          last question?
        - By A6, a message that was STALE or TOO_MUCH is accepted when it comes again and the reason is gone.
        - Change the numbers of an origin only directly before you return ACCEPTED.
    A7:
      hints:
        - If one neighbour brings all messages, this failure goes away. Is from a part of the key under which you
          remember numbers?
        - By A7, a repetition is one whoever brings it. In gossip, each message comes from several neighbours.
        - Remember numbers by message.origin(). Use from only for the buckets.
    L1.full-at-first:
      says: a new token bucket is full, and gives as many tokens at once as its rate
      hints:
        - By the rules, both buckets still have a token. With how many tokens does a bucket start, from which rate,
          and may the last one be taken?
        - By L1 and L2, the bucket of a neighbour starts with peerRate tokens, and that of all with totalRate. A message
          costs one of each.
        - Fill each new bucket with its rate. Allow a message if both buckets have one token or more.
    L1.tokens-come-back:
      says: a token bucket gains as many tokens in a second as its rate, evenly
      hints:
        - By the rules, both buckets have a token by now. Work out your refill for these times. Do you lose
          fractions, or does a product overflow?
        - By L1, tokens come all the time, and not once in each second. After a second or more, a bucket is full.
        - Count thousandths of a token in a long. Add rate * Math.min(passedMillis, 1000), up to rate * 1000.
    L1.no-more-than-the-rate:
      says: a token bucket gains no more than its rate in a second, and never holds more than its rate
      hints:
        - By the rules, too little time has passed for a token. Does your refill stop at the rate, and does it count
          each millisecond only once?
        - By L1, tokens come evenly, and not all at once at a full second. A full bucket gains nothing.
        - Add rate * passedMillis / 1000 tokens, up to the rate. Then store the time of this refill.
    L2.a-bucket-for-each:
      says: each neighbour has a bucket of its own, found by its whole address
      hints:
        - Without the messages of other neighbours, this failure goes away. What is the key of your buckets, and what do
          those messages take from the bucket of all?
        - By L2, the neighbour that brings a message pays, and not its origin. Each new address gets a full bucket,
          however many there are.
        - Keep a map from the Address in from to its bucket, with host and port.
    L2.limit-of-a-neighbour:
      says: a message is TOO_MUCH when the neighbour that brings it has used its peerRate tokens
      hints:
        - By the rules, this neighbour has no token left.
          Is its bucket found by from, filled with peerRate, and one lower after each
          message?
        - By L2, each address has a bucket, also one on your own host. The origin of the message does not matter.
        - Keep a map from the Address in from to its bucket. Return TOO_MUCH if it has less than one token, and else
          take one.
    L2.limit-of-all:
      says: a message is TOO_MUCH when all neighbours together have used totalRate tokens
      hints:
        - By the rules, the bucket of all has no token left.
          Do you have such a bucket, filled with totalRate, and does each message
          take from it?
        - By L2, there is one more bucket beside those of the neighbours. By L3, a message needs a token from both.
        - Keep one bucket of totalRate. Return TOO_MUCH if it has less than one token, and else take one.
    L3.only-a-check-costs:
      says: a message that is STRANGER, STALE or REPLAYED costs no token
      hints:
        - Without the messages that A1 to A3 refuse, this failure goes away. Do you take a token before these three
          questions?
        - By L3, only the check of a signature is paid for. Gossip brings many repetitions.
        - "Ask in this order: stranger, stale, replayed, token, signature."
    L3.both-or-neither:
      says: a message that must be TOO_MUCH takes nothing from either bucket
      hints:
        - Without the messages that are over a limit, this failure goes away. Does such a message take a token from a
          bucket, or lose a fraction of one?
        - By L3, a message takes a token from both buckets, or from neither. Else one neighbour can empty the bucket of
          all.
        - First ask both buckets whether they have a token, and keep their fractions. Take from both only if both have
          one.
    L3.a-flood-silences-nobody:
      says: whatever a neighbour brings, it takes no tokens of other neighbours, and no more from the bucket of all than
        from its own
      hints:
        - Without mallory's messages, this failure goes away. From which buckets do they take tokens, and how many?
        - By L2, the neighbour pays, and not the origin. By L3, a message takes a token from both buckets or from neither.
        - Take tokens only after A1 to A3, and only if the bucket of from and the bucket of all both have one.
    R1:
      says: a call with null throws NullPointerException, and changes nothing
      hints:
        - Look at the call with null. Does the method return, or change a field, before it uses that argument?
        - R1 holds for each argument, also for from. A call that fails uses no number and no token.
        - Begin seal and admit with Objects.requireNonNull for each argument.
    R2:
      hints:
        - What could differ between two gates that get the same calls? Look for static fields, random numbers and the
          time of the system.
        - By R2, a gate depends only on its keys, its config, its clock and its calls. There are many gates in one
          process.
        - Keep all state in fields of the object, and take each time from the clock that the constructor gets.
  items:

    seal:
      category: Basic
      points: 15
      essential: the-signature-on-hello

    restart:
      category: Edge
      points: 5
      essential: the-same-number-again
      hints:
        a-busy-life-is-outnumbered: In this check, a life seals up to 900 messages in one millisecond.

    forged:
      category: Core
      points: 10
      essential: the-forged-farewell

    once:
      category: Core
      points: 15
      essential: a-message-is-accepted-once
      hints:
        a-thousand-messages-later-it-is-still-known: This check brings 1500 messages of three origins, with a window of
          1024.

    window:
      category: Core
      points: 15
      essential: messages-overtake-each-other

    unpoisoned:
      category: Safety
      points: 10
      essential: the-forgery-comes-first

    fresh:
      category: Core
      points: 5
      essential: the-newcomer

    limits:
      category: Safety
      points: 25
      essential: each-neighbour-has-its-share

# All must hold for a pass. They need tasks 1 to 6.
guarantees:
  every-true-message-gets-in:
    says: every true message gets in
    with: [fresh, limits]
    dependsOn: [A1.members-pass, A2.fresh-passes, A3.each-origin, A3.first-is-new, A3.higher-is-new,
      A3.inside-the-window, A5.true-signature-passes, A6, L1.full-at-first, L1.tokens-come-back, L2.a-bucket-for-each,
      L3,
      S2.all-fields, S4]
    hints:
      - Your own class has sealed this message, and it comes for the first time. Why does alice refuse it?
      - Look at the verdict. For FORGED read S2, for REPLAYED read S3 and A3, for STALE read S1 and A2, for TOO_MUCH
        read L1 to L3.
      - Seal with the next number and the current time. Verify the bytes that you sign. Accept a lower number that is
        new for its origin. Allow maxAge both ways, in ms. Refill tokens.
  a-member-is-heard-after-its-restart:
    says: a member is heard after its restart
    dependsOn: [S3, S4]
    hints:
      - Which number does bob's first message after the restart have, and what does alice say of it?
      - If it is REPLAYED, compare its number with those of his first life (S4). If alice refuses those too, begin with
        them.
      - Take the first number of each life from clock.millis(), and raise it only when you seal.
        Accept a true message with a higher number.
  no-forged-message-gets-in:
    says: no forged message gets in (authenticity)
    dependsOn: [S2.all-fields, S2.lengths, A1.stranger, A5.forgery, A5.the-origins-key]
    hints:
      - Look for a forged message that is ACCEPTED. What was changed, or who has signed it?
      - By A5, only the signature of the origin counts. S2 lists the fields that it covers.
      - Sign all five fields. Call keys.verify for each message, with message.origin() and with no other member.
  no-message-gets-in-twice:
    says: no message gets in twice (replay protection)
    with: [fresh]
    dependsOn: [A3.own-message, A3.accepted-before, A3.below-the-window, A3.whatever-was-refused, A3.each-origin, A7]
    hints:
      - When did alice first accept or seal this message? What has happened since?
      - A3 refuses a repetition whoever brings it, and also after you have forgotten its number. It also refuses your own
        messages. After a restart, only A2 can stop a repetition.
      - Remember each accepted number by its origin. Refuse it when it comes again, and refuse all that is below the
        window.
  a-forger-silences-nobody:
    says: a forger silences nobody
    with: [limits]
    dependsOn: [A6.a-forgery-leaves-nothing, A6.a-refusal-leaves-nothing, L2.a-bucket-for-each, L3.both-or-neither,
      L3.a-flood-silences-nobody]
    hints:
      - A forgery comes first, and then the true message. Why does alice refuse the true one?
      - By A6, a forgery changes nothing but tokens. If the forgery is ACCEPTED, read A5 and S2 first. For TOO_MUCH, read L2
        and L3.
      - Verify the signature on all five fields. Only if it fits, remember the number and move the window.

# A course that drops one of these tasks drops its classic mistake.
needs:
  B: [once]
  C: [seal]

# Any one of them means "not passed".
classicMistakes:
  A:
    name: a number is remembered before the signature is checked
    rule: A6
    symptomIn: [unpoisoned.the-forgery-comes-first, unpoisoned.a-forgery-from-far-ahead-silences-nobody]
  B:
    name: a message that is fresh is taken for new
    rule: A3
    symptomIn: [once.the-recorded-farewell, window.the-forgotten-farewell]
  C:
    name: an old signature fits a new message
    rule: S2
    symptomIn: [seal.the-old-signature, forged.nothing-can-be-changed]
  D:
    name: one neighbour can silence all
    rule: L3
    symptomIn: [limits.the-flood]
