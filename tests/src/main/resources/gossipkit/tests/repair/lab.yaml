# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: repair
place: 7
title: Replicas that repair their differences, with hash trees
hours: {pass: 4, all: 6}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
exercise:
  class: MerkleReplica
  implements: gossipkit.repair.Replica
  queries: [entries, root]
  # Checks call it after most other calls, so its result comes along with them. It changes nothing.
  view: entries
  determinism:
    rule: D1
    check: faults.equal-calls-have-equal-results
  constructor:
    - gossipkit.repair.RepairConfig
  rules:
    M1: an entry that is put, or that a message brings, is stored if its key is unknown or if it supersedes what is held,
      and else not
    M2: "nothing is ever removed: a deletion is an entry like any other, stored for an unknown key too, hashed and sent"
    M3: entries() is sorted by key, as String compares
    T1: "a node is named by its path from the root; a key lies in the bucket whose path is the beginning of the SHA-256 of
      the key in UTF-8"
    T2: two replicas have the same hash for a bucket if and only if they hold the same entries in it, however these came
    T3: the hash of every node above the buckets is the SHA-256 of the hashes of its 16 children, 0 to f, joined
    T4: a hash is always that of what is held now
    S1: sync sends the peer one Hashes with the hash of the root only, every time
    S2: "Hashes from above the buckets are answered by one Hashes: the 16 children of each node that differs, and no
      others"
    S3: "Hashes of buckets are answered by one Buckets: it names those that differ, empty ones too, with all entries that
      are held in them, and no others"
    S4: one answer goes into at most maxBranches nodes; if more differ, it goes into exactly that many of them
    S5: "the entries of a Buckets are merged; the answer is one Entries: all that is held in these buckets and that the
      message lacks or has older, and nothing else"
    S6: the entries of an Entries are merged, and never answered
    S7: an answer goes to where the message came from; where nothing differs or is lacking, there is none
    S8: but for the choice in S4, an answer depends on the message and on what is held, and on nothing else
    C1: two replicas that differ in d buckets hold the same after d / maxBranches syncs that nothing disturbs, rounded up
    C2: a sync takes at most depth + 3 messages, and between equal replicas one
    C3: whatever is lost, repeated or late, M1 holds all the time, and C1 as soon as nothing disturbs a sync
    R1: no call throws for well-formed arguments; a null argument throws NullPointerException and changes nothing
    R2: "what a call returns does not change later, and whoever changes it does not change the replica"
    D1: the same constructor arguments and the same calls give equal answers
  items:

    store:
      category: Basic
      points: 10
      essential: the-newest-of-several-puts-is-held
      hints:
        the-newest-of-several-puts-is-held:
          - Three entries came for one key, the newest not as the last one. Which of them should be there?
          - Look at what put does if the key is there already. M1 says who wins.
          - Store the new entry only if there is none yet, or if entry.supersedes(held) is true.
        a-deletion-is-kept:
          - How will another replica learn that this key was deleted?
          - Look for a remove, or for something that leaves deletions out. M2 allows neither.
          - Store the deletion like any other entry, in place of the value. entries() returns it too.
        the-deletion-of-an-unknown-key-is-kept:
          - The deletion came before the value that it deletes. What happens when the old value arrives?
          - Look for a shortcut for keys that are not there. M2 speaks of unknown keys too.
          - A deletion is stored whether or not the key is known. So the old value finds it there, and loses.
        entries-are-sorted-by-key:
          - In which order does your map return its keys?
          - M3 asks for the order of String.compareTo. Look at the type of the map that you return.
          - A TreeMap without a comparator of its own has that order. HashMap and Map.copyOf have none.
        null-is-refused-and-changes-nothing:
          - Is there a call with null that your class accepts, or that leaves something behind?
          - Rule R1 wants a NullPointerException for each argument, and everything as it was before.
          - Call Objects.requireNonNull for each argument at the beginning, in the constructor too.
        what-was-returned-leads-a-life-of-its-own:
          - Somebody keeps the map that you returned, or clears it. What does that do to your replica?
          - R2 separates what you return from what you hold. Do you return your own map?
          - "Return a copy: new TreeMap<>(entries)."
        any-puts:
          - Look at the last put. Which entry was there, and which of the two should be there now?
          - "M1 names two conditions, and M2 no exception for deletions: apply them to the last put by hand."
          - Ask supersedes of the new entry. In one version, a deletion wins, and then the greater value.

    roots:
      category: Core
      points: 25
      essential: equal-contents-have-equal-roots-and-others-do-not
      hints:
        equal-contents-have-equal-roots-and-others-do-not:
          - What goes into your hash, and in which order?
          - T2 demands the same hash for the same entries, and another one for others. Which half is broken here?
          - Hash the entries in the order of their keys, each with its key, its version and its value.
        a-new-value-changes-the-root:
          - The two hold the same keys. Does your hash know more of an entry than its key?
          - Look at what you feed into SHA-256 for each entry. T2 speaks of entries, not of keys.
          - Key, version and value all belong in the hash, and whether there is a value.
        the-end-of-a-field-counts:
          - Can you tell from the bytes that you hash where the key ends and the next field begins?
          - Write down the bytes for both replicas, field after field. T2 wants them to differ.
          - Put its length before each field, or hash each field alone and then the hashes, which are all equally long.
        a-deletion-is-no-empty-value:
          - Which bytes do you hash for an entry without a value, and which for an empty one?
          - "Bytes.of() is a value like any other. T2 wants another hash for it than for a deletion."
          - Hash a mark for deletions that no value can have, such as a length of -1.
        every-part-of-an-entry-counts:
          - Which part of the entry is different here, and what becomes of it on the way into your hash?
          - "Look for what is lost before you hash (T2): numbers made smaller, texts in ASCII, hashCode in place of bytes."
          - Use all 8 bytes of the version, the key in UTF-8, and each byte of the value, with a length before each field.
        every-entry-counts-in-its-place:
          - The same keys, versions and values, or each of them twice. Does your hash know which belong together?
          - Look at how you join the entries of a bucket. Sums and XOR lose too much for T2.
          - Do not add hashes. Feed the entries into one SHA-256, one after another, in the order of their keys.
        a-key-may-hold-what-looks-like-an-entry:
          - What if a key contains the character that you write between two fields?
          - Keys may hold any character. Does your text still have one meaning only, as T2 needs it?
          - No separator is safe. Write the length of each field before it.
        any-puts-at-two-replicas:
          - "Look at the last line: should the root be another one now, or the same?"
          - If something is new, T4 wants another root at once. If both hold the same, T2 wants one root.
          - If you keep hashes, forget those of the bucket and of every node above it when an entry is stored.

    descent:
      category: Core
      points: 20
      essential: another-root-is-answered-by-the-hashes-of-its-children
      hints:
        another-root-is-answered-by-the-hashes-of-its-children:
          - The two roots differ. What does the other replica have to know to find out where?
          - "Read S1 for sync and S2 for its answer: which nodes are in each of the two messages?"
          - "sync sends {\"\": root()}. If that is not your own root, answer with your hashes of 0, 1, … f."
        every-sync-begins-with-the-root:
          - The host asks for a sync again. Is there a reason to send nothing, or something else?
          - Look for a state in which your sync does more or less than S1 says.
          - Each call sends one Hashes to the peer, with the path "" and the root's hash of now.
        a-hash-is-that-of-the-childrens-hashes:
          - From which bytes do you compute the hash of a node that is no bucket?
          - T3 prescribes them, down to the order. An empty child has a hash as well.
          - Join the 32 bytes of each child from 0 to f, which makes 512, and take their SHA-256.
        a-key-lies-where-its-hash-says:
          - One key is new. Which child of the root should have another hash now?
          - T1 says where a key lies. Compare your path for a key with what sha256sum prints for it.
          - The path is the beginning of the SHA-256 of the key in UTF-8, in small hexadecimal digits.
        all-nodes-that-differ-are-gone-into:
          - Several nodes differ. How many of them are in your answer?
          - Look for a return inside your loop. S2 wants the children of each node that differs.
          - Collect the children of all nodes that differ, and send them in one Hashes.
        any-history:
          - Look at the last message. Which nodes does it name, and which of them differ?
          - S2 compares the nodes that a message names, and no others. T1 and T3 say what is below each node, at any
            depth.
          - For each hash in the message that is not yours, answer with the 16 children of that node. If you keep
            hashes, forget all on the path of a new entry.

    exchange:
      category: Core
      points: 20
      essential: both-hold-the-winners-after-one-sync
      hints:
        both-hold-the-winners-after-one-sync:
          - Follow the messages of the sync. Which step is missing?
          - After the hashes of the buckets come Buckets (S3) and Entries (S5). C1 needs both.
          - Answer hashes of buckets with what you hold there. Merge what comes in a Buckets, and send back what it lacks.
        a-bucket-that-differs-is-shown-whole:
          - How does the other one find out what you lack, if it does not see all that you have?
          - Compare your Buckets with S3. Which buckets does it name, and which entries does it bring?
          - It names the buckets whose hashes differ, and brings every entry that you hold in them.
        an-empty-bucket-is-named-too:
          - You hold nothing in this bucket, and the other one does. How does it learn that you lack it?
          - Look at how you collect the names for Buckets. S3 names empty buckets too.
          - Take the names from the hashes that differ, and not from the entries that you hold.
        the-other-one-is-repaired-too:
          - One of the two has everything now. What does the other one still lack, and who could tell it?
          - Read S5 to its end. Merging is the first half.
          - Answer a Buckets with one Entries, of what you hold in these buckets and the message does not have.
        only-what-is-lacking-comes-back:
          - Which of these entries does the sender of the Buckets hold already?
          - Compare your answer with S5, entry by entry.
          - Send an entry only if the message has none for its key, or if yours supersedes the one in the message.
        entries-are-taken-and-not-answered:
          - Who would answer the answer to your answer?
          - Look at what S6 says of a message with Entries.
          - Merge them and return an empty list.
        what-is-older-replaces-nothing:
          - A message brings an old value for a key that was deleted here. What should be there afterwards?
          - Do you merge what comes in messages by the same rule as what is put? S5 and S6 say merged, as in M1.
          - Use the same method for put and for messages. putAll would overwrite newer entries.
        any-history:
          - Look at the last message that arrived. What is in its buckets at both replicas?
          - Go through S3, S5 and S6 by hand for that bucket. Each demands something of one message.
          - The first one shows its whole bucket, the second merges it and sends back what is lacking, the first merges
            that.

    economy:
      category: Core
      points: 10
      essential: one-difference-among-many-costs-one-bucket
      hints:
        one-difference-among-many-costs-one-bucket:
          - 500 keys, and one of them differs. Which buckets have to travel?
          - Count the messages and what they carry. C2 and S4 bound both.
          - At depth 1, two Hashes travel, with the root and with its children. Then one bucket, then one entry.
        equal-replicas-send-one-message:
          - Both hold the same. Who sends the second message, and what for?
          - C2 allows one message here. Does an equal root get an answer?
          - If no hash differs, return an empty list.
        an-answer-goes-into-no-more-than-max-branches:
          - More nodes differ than maxBranches allows. What does your answer do with the rest?
          - S4 bounds every answer to Hashes, above the buckets and at the buckets.
          - Take the first maxBranches nodes that differ, and go on with these alone. The next sync finds the others.
        only-what-differs-counts:
          - Which nodes do you count, those in the message or those that differ?
          - Look at the order of your two steps, comparing and cutting off. S4 speaks of nodes that differ.
          - Compare all hashes first. Then take no more than maxBranches of those that differ.
        each-sync-repairs-its-share:
          - How many buckets does each of these syncs repair, and how many could it?
          - S4 says exactly maxBranches if more differ, and C1 counts the syncs.
          - Do not take fewer nodes than allowed. Then each sync repairs maxBranches buckets, until none is left.
        any-history:
          - How many nodes of the last message differ, and into how many does your answer go?
          - S4 counts the nodes that differ, at each level and for any maxBranches.
          - First find all nodes that differ. Then keep exactly maxBranches of them, or all if there are fewer.

    faults:
      category: Safety
      points: 15
      essential: a-sync-makes-up-for-a-lost-message
      hints:
        a-sync-makes-up-for-a-lost-message:
          - One message got lost. What does your replica wait for now?
          - Look for fields that remember a sync. C3 wants the next one to work as if nothing had happened.
          - Remember nothing but the entries. Then a lost message leaves nothing behind.
        where-nothing-differs-nothing-is-answered:
          - What is there to say if the other one has all that you have?
          - Look at what you return if no node differs, and if nothing is lacking (S7).
          - Return an empty list. An empty Hashes, Buckets or Entries is a message too.
        a-repair-changes-the-root:
          - An entry arrived in a message, not by put. Which hashes have to change?
          - Look for hashes that you keep, and for each place that stores an entry (T4).
          - Store entries in one method, for put and for messages alike, and forget the kept hashes there.
        several-syncs-run-at-once:
          - Another sync begins while one is under way. Does your replica answer both?
          - Look for a field that says that a sync is open. S8 allows no such thing.
          - Answer each message from what is held now, whoever sends it.
        the-same-message-gets-the-same-answer:
          - The same message comes twice, or from somebody else. Why is your answer another one?
          - S8 names the two things that an answer depends on. What else does yours depend on?
          - Do not remember messages or senders. Compute each answer anew.
        whatever-comes-nothing-is-thrown:
          - What does your class do with a message without any content, and with null?
          - R1 holds for all three kinds of messages. An empty one is well-formed.
          - Refuse null at the beginning of sync and handleMessage. Answer an empty message with an empty list.
        an-answer-leads-a-life-of-its-own:
          - Do two calls return the same list object?
          - Look for a list that is a field of your class. R2 wants what was returned to stay as it was.
          - Make a new list in each call, or return List.of(...).
        equal-calls-have-equal-results:
          - Where does your class make a choice that is another one in the next run?
          - D1 forbids luck. Look for identity hash codes, and for the order of Set.of and Map.of.
          - If more nodes differ than an answer may go into, take the first ones in the order of their paths.
        any-history:
          - Look at the last message that arrived. Who sent it, and what did it change?
          - By S7 it is answered to the whole address of its sender, or not at all. By T4 the hashes follow what it
            brought.
          - Let each answer follow from the message and from what is held. Store the entries of a message as put does.
        any-careless-caller:
          - Your class passes this run with a careful caller. This caller also passes null, and keeps or empties the
            collections that it gets. What does that change?
          - For R1, look at what each method does before it has looked at all its arguments. For R2, look for a
            collection that you return and also keep.
          - Begin each public method with Objects.requireNonNull for each argument. Return a new collection, or an
            unmodifiable copy, from each call.

# All must hold for a pass. They need tasks 1 to 4.
guarantees:
  every-write-reaches-all-replicas:
    says: every write reaches all replicas
    hints:
      - One replica lacks the newest value of a key. At which message of the last syncs does that key drop out?
      - If the hashes do not differ, read T2 and T4. If the entry does not travel or is not stored, read S3, S5 and M1.
      - Hash key, version and value of each entry. Answer each message from what you hold now, send back what a Buckets
        lacks, and store an entry if it supersedes yours.
  a-lost-message-only-delays-a-write:
    says: a lost message only delays a write
    hints:
      - The first sync loses a message. Where does the next sync end, and why does b not store the new value?
      - Look for fields that remember a sync or a message. S1 to S3 and S5 hold whatever happened before.
      - Answer each message from what you hold now. Hash version and value, and send back an entry that is newer.
  a-deleted-key-stays-deleted:
    says: a deleted key stays deleted
    hints:
      - Replica b still had the old values. How does it learn of the deletions, and why does a not take the values back?
      - Follow the deletions through put, the hashes and the messages. By M2, a deletion is an entry like any other.
      - Store a deletion, for an unknown key too. Hash it and send it, and let no older entry replace it (M1).
  a-new-replica-gets-all-keys:
    says: a new replica gets all keys
    hints:
      - Replica b begins with nothing. Which keys does it still lack, and in which buckets do they lie?
      - Look at buckets that are empty at one replica and hold several keys at the other. S3 and S5 cover both.
      - Name each bucket that differs, an empty one too. Send all its entries that the other one lacks, and store each
        entry that arrives.
  a-sync-does-not-send-the-whole-store:
    says: a sync does not send the whole store
    hints:
      - The two replicas differ in one key. Why does the last sync send the entries of other buckets, or the same ones
        again?
      - Equal buckets need equal hashes, however the entries came (T2, T4). S3, S5 and S6 say which entries travel.
      - Hash the entries that you hold now, in the order of their keys. Send only the buckets that differ, and never
        answer Entries.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: only keys are hashed
    rule: T2
    symptomIn: [roots.a-new-value-changes-the-root]
  B:
    name: fields run together in the hash
    rule: T2
    symptomIn: [roots.the-end-of-a-field-counts, roots.every-part-of-an-entry-counts]
  C:
    name: only one side is repaired
    rule: S5
    symptomIn: [exchange.the-other-one-is-repaired-too]
  D:
    name: a deletion takes the key away
    rule: M2
    symptomIn: [store.a-deletion-is-kept]
