# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: seal
place: 8
title: A gate that keeps forged, repeated and too many messages out of a cluster
hours: {pass: 2, all: 4}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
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
    L1: a bucket holds at most as many tokens as its rate, is full at first, and gains as many in a second, evenly
    L2: each neighbour has a bucket of peerRate, and all together have one of totalRate
    L3: a message that gets as far as A4 takes a token from both buckets, or from neither; nothing else costs any
    R1: no call throws for arguments that are not null; null throws NullPointerException and changes nothing
    R2: gates that are made alike and called alike answer alike; gates share nothing
  items:

    seal:
      category: Basic
      points: 15
      essential: the-signature-on-hello
      hints:
        the-signature-on-hello:
          - Which bytes do you sign? Print them in hexadecimal, and compare them with the ones in the report.
          - Go through S2 field by field. Names and payload each follow their length, numbers have a fixed length.
          - HexFormat.of().toHexDigits gives 8 digits for an int and 16 for a long. Join all fields and call Bytes.parse.
        the-old-signature:
          - Alice says the same thing twice. What tells the two messages apart, and is it signed?
          - "Look at what is signed besides the payload: S2 lists five fields."
          - Sign cluster, origin, number and time together with the payload. Then each signature fits one message only.
        numbers-count-messages-and-not-time:
          - What is the number of the second message if the clock has not moved? And if it has?
          - Look at where the next number comes from. S3 counts messages.
          - Read the clock for the first number only. Then add one for each message.
        lengths-count-bytes:
          - How many bytes does "é" take in UTF-8? And how large a length fits into one byte?
          - S2 wants the length in bytes of what follows, written in four bytes.
          - Convert the text with Bytes.utf8 first, and write its size() as an int. String.length() counts something else.
        null-is-refused-and-uses-no-number:
          - What does seal(null) do, and what has it changed by then?
          - R1 wants a NullPointerException, and everything as it was before.
          - Begin seal with Objects.requireNonNull, before you take the next number.
        gates-made-alike-seal-alike:
          - What does this gate know that its twin does not?
          - Look for something that differs from gate to gate, such as an identity hash code. R2 allows nothing of the kind.
          - Keep the next number in a field of the object. It depends on the clock and on the calls of this gate alone.
        any-messages:
          - Which field of the message is not what you would expect?
          - S1 says where each field comes from. Compare them one by one for the last message of the run.
          - The origin is keys.self(), the time is clock.millis() at the call, and the payload is what was passed.
        any-history:
          - Look at the last message that your gate has sealed. What is unusual about it, or about what came before?
          - S1 to S3 hold for any payload, any name and any time, and whatever admit was given.
          - Sign the bytes of the payload as they are, write each length in 4 bytes, and let only seal change the
            number.

    restart:
      category: Edge
      points: 5
      essential: the-same-number-again
      hints:
        the-same-number-again:
          - Which number does the first message after a restart get? Did an earlier message have it?
          - S4 asks for a number that nobody has used, and the gate has stored nothing. What does it have that only grows?
          - Begin with clock.millis(). An earlier life began earlier, and sealed less than a message in a millisecond.
        a-busy-life-is-outnumbered:
          - How fast do your numbers grow while many messages are sealed, and how fast does your first number grow?
          - S4 holds for a life that sealed 900 messages in a second. Look at the unit of your first number.
          - A first number in seconds is overtaken by two messages a second. Begin with milliseconds, or finer.
        any-lives:
          - Look at the last restart. Where does the new life begin, and where did the lives before it end?
          - S4 speaks of all earlier lives, also long ones and short ones.
          - Take the first number of each life from the clock as it is, and cut nothing off.

    forged:
      category: Core
      points: 10
      essential: the-forged-farewell
      hints:
        the-forged-farewell:
          - Mallory has changed what bob says. Which part of the message can tell you?
          - Build the bytes of S2 from the message as it came, and ask the keyring. A5 says what the answer means.
          - Call keys.verify with the message's origin, the bytes of S2, and its signature. If it says no, it is FORGED.
        who-is-no-member-is-a-stranger:
          - Is mallory on the keyring? And does it matter who brings the message?
          - A1 comes before A5, and asks for the origin of the message only.
          - Return STRANGER if keys.members() does not contain message.origin(), before you look at the signature.
        the-test-cluster-does-not-count:
          - Both clusters have the same members and keys. What tells their messages apart?
          - The cluster is not sent, but S2 wants it signed. Whose name of the cluster do you use when you check?
          - Check the signature with the cluster of your own config. A message from another cluster does not fit then.
        nothing-can-be-changed:
          - Which field has mallory changed, and why did the signature still fit?
          - Compare the fields that you check with those that S2 lists. Each has to be that of the message as it came.
          - Use one method for the signed bytes, in seal and in admit, and pass it all fields of the message.
        null-is-refused-and-nothing-else-throws:
          - Look at the last call. Is one of its arguments null, or only odd?
          - R1 wants a NullPointerException for null, before anything changes, and a verdict for everything else.
          - Begin admit with Objects.requireNonNull for both arguments. Expect any name, any number and any time in a
            message.
        any-messages:
          - Look at the last message. Is its origin a member, and does its signature fit?
          - Ask A1 first and A5 after it. The neighbour that brings the message plays no part.
          - STRANGER if the origin is no member, FORGED if keys.verify says no, else ACCEPTED.
        any-history-of-strangers:
          - Look at the last message of the run. Is its origin a member, with exactly that name?
          - A1 comes before all other rules. Look at how you compare the origin with the members.
          - Ask keys.members() for the origin as it is, before anything else. The neighbour that brings the message
            plays no part.
        any-history-of-signatures:
          - Look at the last message of the run. Who has signed it? What is unusual about its names or its numbers?
          - A5 holds for each message, whatever came before. Look at the bytes that you verify, and compare them with
            S2.
          - Verify each message anew, with the key of its origin only. Count lengths in bytes of UTF-8, and write all 8 bytes
            of each number.
        no-history-breaks-a-gate:
          - Look at the last call of the run. What is unusual about it, or about the settings?
          - R1 wants an answer for any number, any time and any setting. If the report names a line, start there.
          - Numbers and times go up to Long.MAX_VALUE, and a gate may be idle for years. Check a distance before you use
            it as an index or multiply it.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments.
          - Begin each public method with Objects.requireNonNull for each argument.

    once:
      category: Core
      points: 15
      essential: a-message-is-accepted-once
      hints:
        a-message-is-accepted-once:
          - The signature fits the second time, too. How can you know that you have seen the message?
          - A3 names what tells a repetition. You need to remember something of each message that you accept.
          - Keep the accepted numbers of each origin, and return REPLAYED if the number is among them.
        the-recorded-farewell:
          - The farewell is genuine and ten seconds old. Is it news?
          - A2 refuses old messages only. A3 is there for those that mallory repeats at once.
          - A fresh message can be a repetition. Remember which numbers you have accepted, whatever their time is.
        a-repetition-may-come-from-another-neighbour:
          - Carol and dave both pass on what bob says. How many messages is that?
          - Look at the key under which you remember numbers. A7 says what the neighbour matters for.
          - Remember numbers by message.origin(), not by from.
        a-forged-copy-is-a-repetition:
          - Does it matter whether the signature fits if the number is known already?
          - "The verdicts have an order: the first rule that applies counts, and A3 comes before A5."
          - Look up the number before you check the signature. A known number is REPLAYED, whatever the message says.
        her-own-message-comes-back:
          - Can news come to alice that alice has sealed herself?
          - A3 begins with the gate's own member, even if this gate has never seen the message.
          - Return REPLAYED if message.origin() equals keys.self().
        a-thousand-messages-later-it-is-still-known:
          - When do you forget a number? Has its window passed by then?
          - A3 forgets by number, for each origin alone, and not by how many messages have come from all.
          - Keep numbers apart by origin. Forget one only if it is window or more below the highest of its origin.
        gates-share-nothing:
          - How can a gate know a message that only another gate has accepted?
          - R2 says that each gate has a memory of its own. Look at what a new gate begins with.
          - Begin with no remembered numbers, and add one only when this gate accepts its message.
        any-repetitions:
          - Has this number of this origin been accepted before?
          - List the accepted numbers of each origin, and apply A3 to the last message.
          - Two origins may use the same number. Keep a set of numbers for each, and add what you accept.

    window:
      category: Core
      points: 15
      essential: messages-overtake-each-other
      hints:
        messages-overtake-each-other:
          - Message 102 comes after 105. Was it accepted before?
          - A3 refuses a lower number only if it was accepted, or if it is too far below the highest.
          - The highest number is not enough. Remember each accepted number within the window.
        the-forgotten-farewell:
          - You have no room for the old number any more. What do you say if it comes again?
          - The last part of A3 is for numbers that you have forgotten.
          - If a number is window or more below the highest accepted one, return REPLAYED without looking it up.
        the-window-has-two-sides:
          - The highest is 1000 and the window is 64. Which is the lowest number that may be new?
          - "Read the last part of A3 again, and count: window or more below."
          - 936 is 64 below 1000 and is refused. 937 is 63 below and may be new. Compare with <=, not with <.
        the-largest-numbers-are-numbers-too:
          - What is the largest long plus one?
          - Look for a sum of a number and the window. A3 holds for all numbers that a message can have.
          - Subtract the window from the highest number instead of adding it to the other. Numbers are never negative.
        any-order:
          - What is the highest number accepted so far, and how far below it is the last message?
          - The window is 4 here. Draw the numbers that you remember after each message, and apply A3.
          - A number is new if it is less than 4 below the highest, and not among those that were accepted.
        any-leaps:
          - How far is the last number below the highest one? And was it accepted before?
          - The window is 64, as long as a long has bits. A3 knows nothing of bits, so look at yours after a leap.
          - In Java, x << 64 is x. Clear all bits if the leap is as long as the window, or use a set of numbers.
        any-history:
          - Look at the last message of the run. How far is its number from the highest accepted one of its origin?
          - A3 holds for any size of the window and any number. Look for a cast to int, a shift by 64 or more, and a sum
            that overflows.
          - For each origin, keep the highest number and those within the window, however many origins there are and
            however long ago it was.

    unpoisoned:
      category: Safety
      points: 10
      essential: the-forgery-comes-first
      hints:
        the-forgery-comes-first:
          - What does your gate remember of a forgery, and what of the true message?
          - Look at when you remember a number. A6 says when it is the right time.
          - Remember the number in the last step, after the signature has been checked, and not before.
        a-forgery-from-far-ahead-silences-nobody:
          - Which is the highest number of bob's that you know? Did bob say it?
          - Mallory can write any number into a forgery. A6 learns from accepted messages only.
          - Remember a number, and move the highest one, exactly when the signature fits.
        what-comes-too-early-may-come-again:
          - The first time, you refused the message. Why do you refuse it now?
          - A6 says that a refused message is accepted when it comes again and the reason is gone.
          - Do not remember the number of a message that you call STALE.
        any-forgeries:
          - Leave out all forged messages of the run. What would you answer to the last one then?
          - By A6, forgeries change no answer. Look for what else they change in your fields.
          - Check everything first, and change fields only where you return ACCEPTED.
        any-history:
          - An earlier message of this run was refused. What has your gate kept of it?
          - Look at all that you change before the verdict is known. A6 allows tokens only.
          - Move the window and note the number only when the verdict is ACCEPTED. A stale message, a forged one, and
            one without a token leave no trace.

    fresh:
      category: Core
      points: 5
      essential: the-newcomer
      hints:
        the-newcomer:
          - Dave has just started and has accepted nothing. What can he still know of the farewell?
          - A2 compares the time of the message with the clock.
          - Return STALE if message.timeMillis() is more than maxAge away from clock.millis().
        clocks-differ:
          - Can a message come from the future? How far ahead may its clock be?
          - A2 speaks of before and after, with the same limit for both.
          - Use the distance between the two times, such as Math.abs of their difference.
        any-age:
          - How old is the message exactly, and how old may it be?
          - "Read A2 again: more than maxAge. Which verdict has a message that is exactly as old as that?"
          - Compare milliseconds with config.maxAge().toMillis(), and refuse only what is greater.
        any-history:
          - Look at the last message of the run. How far is its time from the clock, to the millisecond?
          - A2 comes right after A1, for any maxAge. Look for whole seconds, a cast to int, and a sum that overflows.
          - Subtract the two times as long milliseconds, and compare the distance with maxAge in both directions.
            Exactly maxAge is still fresh.

    limits:
      category: Safety
      points: 25
      essential: each-neighbour-has-its-share
      hints:
        each-neighbour-has-its-share:
          - How many tokens does each neighbour have at first, and who takes them?
          - "Give each address a bucket of its own: L1 says how it works, and L2 how large it is."
          - Keep a bucket for each from in a map. A message takes a token before its signature is checked.
        the-flood:
          - Mallory has no token left and goes on sending. What does that cost the others?
          - L3 takes a token from both buckets or from neither. Look at the order of your two questions.
          - Ask both buckets first, and take only when both have a token. Taking one and then asking the other is too early.
        a-forger-does-not-spend-what-is-bobs:
          - Who has sent the forgeries, and whose tokens have they used up?
          - Look at the key under which you keep your buckets. L2 speaks of the address that brings the message.
          - Use from, not message.origin(). Anybody can write bob's name into a message.
        all-together-have-one-share-too:
          - How many tokens are left for all together when bob has used up his own?
          - L2 has two kinds of buckets. Each message that is checked takes a token from one of each kind.
          - Keep one more bucket, of totalRate, for all messages. If it is empty, the answer is TOO_MUCH for anybody.
        tokens-come-evenly:
          - How many tokens come in half a second? And how many fit into the bucket?
          - L1 says evenly. A counter that starts anew each second gives nothing for half of it.
          - Add rate times the time since the last look, and at most as much as fits. Use long, not int, for the product.
        forgeries-are-paid-for:
          - What does mallory pay for a forgery? When do you find out that it is one?
          - A4 comes before A5, so a message takes its token before its signature is checked.
          - Take the token first. A forgery has cost one then, and without a token nothing is checked, not even the truth.
        what-is-not-checked-is-free:
          - Gossip brings each message several times. Which of them should cost a token?
          - By L3, only what gets as far as A4 costs anything. Look at what you ask before and after the tokens.
          - Ask for strangers, stale messages and repetitions first, and take tokens only after that.
        who-finds-none-for-all-keeps-his-own:
          - Dave was refused since there was no token for all. Does he still have his own?
          - L3 says from neither. Look at what your code has taken when it finds the second bucket empty.
          - Ask both buckets whether they have a token. Only if both say yes, take one from each.
        any-pace:
          - How many tokens were there after the last message, and how many have come since?
          - Only the bucket for all matters in this run. Follow its level through the waits, as L1 says.
          - Fractions of a token count. If you round down at each look and start the clock anew, they are lost.
        any-traffic:
          - Write down both buckets before the last message. Which one is empty?
          - Go through the run with L1, L2 and L3, and mark each message that took a token.
          - Only ACCEPTED and FORGED messages have taken tokens, one from the neighbour's bucket and one from the common one.
        any-history:
          - Count the tokens along the run. What do both buckets hold when the last message comes?
          - A4 follows from L1 to L3, for any rate and any pause. Look for a rounding that adds up, an overflow, and the
            key of a bucket.
          - Keep one bucket for each whole address, however many there are. Add rate x elapsed time without losing
            fractions, up to the rate.

# All must hold for a pass. They need tasks 1 to 6.
guarantees:
  every-true-message-gets-in:
    says: every true message gets in
    hints:
      - Your own class has sealed each of these messages, and each comes once. Why does alice refuse one?
      - Look at the verdict. For FORGED read S2, for REPLAYED read S3 and A3, for STALE read S1, for TOO_MUCH read L1.
      - Give each message the next number and the time of now, and verify the bytes that you sign. Remember numbers for
        each origin, and accept a lower one that is new.
  a-member-is-heard-after-its-restart:
    says: a member is heard after its restart
    hints:
      - Which number does bob's first message after the restart have, and what does alice say of it?
      - If it is REPLAYED, compare its number with those of his first life (S4). If alice refuses those too, begin with
        them.
      - Take the first number of each life from clock.millis(), and accept a true message with a higher number.
  no-forged-message-gets-in:
    says: no forged message gets in
    hints:
      - Look for a forged message that is ACCEPTED. What was changed, or who has signed it?
      - By A5, only the signature of the origin counts. S2 lists the fields that it covers.
      - Sign all five fields. Call keys.verify for each message, with message.origin() and with no other member.
  no-message-gets-in-twice:
    says: no message gets in twice
    hints:
      - Which number is ACCEPTED twice? What has happened between the two times?
      - A3 refuses a repetition whoever brings it, and also after you have forgotten its number.
      - Remember each accepted number by its origin. Refuse it when it comes again, and refuse all that is below the
        window.
  a-forger-silences-nobody:
    says: a forger silences nobody
    hints:
      - A forgery comes first, and then the true message. Why does alice refuse the true one?
      - By A6, a forgery changes nothing but tokens. If the forgery is ACCEPTED, read A5 and S2 first.
      - Verify the signature on all five fields. Only if it fits, remember the number and move the window.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: a number is remembered before the signature is checked
    rule: A6
    symptomIn: [unpoisoned.the-forgery-comes-first, unpoisoned.a-forgery-from-far-ahead-silences-nobody]
  B:
    name: a message that is fresh is taken for new
    rule: A3
    symptomIn: [once.the-recorded-farewell]
  C:
    name: an old signature fits a new message
    rule: S2
    symptomIn: [seal.the-old-signature]
  D:
    name: one neighbour can silence all
    rule: L3
    symptomIn: [limits.the-flood]
