# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: repair
place: 7
title: Replicas that repair their differences, with hash trees
hours: {pass: 4, all: 6}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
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
  clauses:
    M1.every-key-is-held:
      says: entries() has each key that was put, and no other
      hints:
        - entries() lacks a key that was put, or has one that was not. Under which condition does put store a new key,
          and where?
        - Look at what put does if it holds nothing for the key, at changes to the key, and for a static map.
        - If there is no entry for the key, store the new one, whatever its version. Use the key as it is.
    M1.the-winner-is-held:
      says: of two entries for a key, the one that supersedes the other is held
      hints:
        - Your replica does not hold the entry that should win. How does put decide whether to replace an entry?
        - Look at the direction of supersedes. Comparing versions alone is not enough, because they may be equal.
        - Store the new entry only if there is none yet, or if entry.supersedes(held) is true.
    M2.a-deletion-is-kept:
      says: a deletion is stored and shown like any other entry, also for an unknown key
      hints:
        - The key should be held as deleted, but entries() does not have it. Does put or a sync remove or ignore it, or
          does entries() leave it out?
        - Look for a remove, and for a test of whether an entry has a value. Other replicas must learn of the deletion.
        - Store a deletion (a tombstone) like a value, and return it from entries().
    M2.a-deletion-competes:
      says: a deletion replaces what it supersedes, and nothing older replaces it
      hints:
        - The deletion should have won, but your replica holds another entry. How does put decide whether to replace an
          entry?
        - Look for a special case for deletions, and for a comparison of versions alone. With equal versions, a deletion
          wins.
        - Store every entry, deletion or not, if there is none yet or if entry.supersedes(held) is true.
    M3:
      hints:
        - The keys of entries() are in another order. Which type of map do you return, and with which comparator?
        - HashMap and Map.copyOf have no order. The order of UTF-8 bytes is not that of String.compareTo.
        - Return new TreeMap<>(entries), without a comparator of your own.
    T1:
      hints:
        - The hash of a node does not follow the keys that lie below it. How do you compute the path of a key, and do
          you renew the hashes on that path?
        - Compare your path for a key with what sha256sum prints for it. Look at the charset, at leading zeros, and at
          negative bytes.
        - The path is the first depth digits of the SHA-256 of the key in UTF-8, in lower-case hexadecimal.
    T2.same-entries-same-hash:
      says: equal entries give equal hashes, in whatever order they came
      hints:
        - The entries should be the same, but the roots differ. Does put store each one? Does your hash depend on the
          order of the puts, on a replaced entry, or on a hash that you kept?
        - Look at the order in which you go through a bucket, and for toString or hashCode of an array.
        - Hash the entries that you hold now, in the order of their keys, with a new MessageDigest.
    T2.the-version-counts:
      says: entries that differ only in their version give different hashes
      hints:
        - Only a version differs, and the hash is the same. Does the version go into your hash, with all 64 bits?
        - Look for a missing field, and for a cast to int or byte.
        - Hash all 8 bytes of the version, for example with ByteBuffer.putLong.
    T2.the-value-counts:
      says: entries that differ only in their value give different hashes
      hints:
        - Only a value differs, and the hash is the same. Does each byte of the value go into your hash?
        - Look for a missing field, and for hashCode, toString or new String, which lose bytes.
        - Hash the length of the value, and then all of value.toArray().
    T2.the-key-counts:
      says: entries that differ only in their key give different hashes
      hints:
        - Only the key differs, and the hash is the same. Does the whole key go into your hash, unchanged?
        - Look for a missing field, for hashCode, and for a charset other than UTF-8.
        - Hash the length of the key's UTF-8 bytes, and then these bytes.
    T2.a-deletion-is-no-value:
      says: a deletion has another hash than any value, also the empty one
      hints:
        - A deletion and a value have the same hash. Which bytes do you hash for an entry without a value?
        - A value can be empty, or spell any word such as "deleted".
        - Hash a mark for a deletion that no value can give, such as a length of -1.
    T2.fields-stay-apart:
      says: the hash shows where each key, version and value ends
      hints:
        - The two contents have one root. Their fields can give the same bytes when they are joined. Can you tell from
          your bytes where each field ends?
        - Write down the bytes for both replicas. A separator does not help, because a key or a value can contain it.
        - Hash the length of each key and each value before its bytes, and the version as 8 bytes.
    T2.other-entries-other-hash:
      says: different entries give different hashes
      hints:
        - The two contents differ, and the hash is the same. Does it take in key, version and value of every entry, and
          show where each field ends?
        - Look for a field or an entry that is left out, for separators, and for XOR or sums of hashes.
        - "Feed all entries into one SHA-256, in the order of their keys: key, version and value, each with its length."
    T3:
      hints:
        - A node's hash is not the SHA-256 of its 16 children's hashes. Which bytes do you join, in which order, and
          could a hash that you keep be old?
        - All children from 0 to f count, also empty ones. Join their bytes, not their text.
        - Join the 32 bytes of each child, which makes 512, and take their SHA-256. After a change, renew each hash up
          to the root.
    T4.after-a-put:
      says: after a put, each hash is that of the new entries
      hints:
        - A new replica with these entries has another root. Do you keep a hash that put does not renew?
        - "Look at the hashes that you keep: the bucket's, and that of each node above it, the root too."
        - Whenever you store an entry, forget all kept hashes on the path from its bucket to the root.
    T4.after-a-message:
      says: after a message has brought entries, each hash is that of the new entries
      hints:
        - After a message, root() is not that of the entries that the replica should hold. Do messages store entries
          without renewing the hashes that you keep?
        - Compare what put does with what Buckets and Entries do.
        - Store entries in one method, for put and for messages, and forget the kept hashes there.
    S1:
      hints:
        - sync did not send exactly one Hashes with the current root to the peer. Does it depend on anything but root(),
          such as an earlier sync?
        - Look for an early return in sync, for example when the replica is empty, and at the path of the root.
        - Always return one Send to the peer, with new Hashes(Map.of("", root())).
    S2.all-that-differs:
      says: each node above the buckets that differs is answered with the hashes of its children
      hints:
        - A node differs, and your answer is not one Hashes with its children. Does a return or a limit end your loop
          too early? At which path length do you switch to Buckets?
        - Look for a return inside the loop, for a skipped empty node, and at how you compare hashes. A bucket has depth
          digits.
        - For each path shorter than depth whose hash is not yours, add its 16 children. Send all in one Hashes.
    S2.only-what-differs:
      says: the answer has only the children of nodes that differ
      hints:
        - Your answer goes into a node that is equal at both replicas, or that the message does not name. Which hashes
          do you compare, and how?
        - "Compare with equals, and only the nodes of the message. If that is right, look at T2: equal entries need
          equal hashes."
        - Go through the paths of the message, and keep those whose hash is not your own hash of the same path.
    S2.all-16-children:
      says: the answer has all 16 children of a node that differs
      hints:
        - Your answer does not have exactly the 16 children of each node. What are the bounds of your loop, and does it
          skip empty children?
        - The children of a path are that path plus one of the digits 0 to f, in lower case.
        - Add all 16 children, also those without entries.
    S2.own-hashes:
      says: the hashes in an answer are those of what the replica holds now in these nodes
      hints:
        - A hash in your answer does not fit the entries below its node. Is it a hash that you kept from before a
          change, or one of another node?
        - Look at which hashes you forget when you store an entry (T4), and at what goes into a bucket's hash (T2).
        - Whenever you store an entry, forget the kept hash of its bucket and of each node above it.
    S3.all-that-differs:
      says: hashes of buckets are answered by one Buckets that names each bucket that differs
      hints:
        - A bucket differs, and your answer is not one Buckets that names it. Does a return or a limit end your loop too
          early? Do you answer with Buckets when a path has depth digits?
        - Look for a return inside the loop, and at how you compare the length of a path with the depth.
        - Collect all buckets whose hash is not yours, and send one Buckets with their names and entries.
    S3.empty-buckets-too:
      says: a Buckets names a bucket that differs even if it is empty here
      hints:
        - A bucket differs and is empty at this replica, and your answer is not one Buckets that names it. Do you take
          the names from your entries, or stop if you have none to send?
        - The other replica sends its entries only for the buckets that you name.
        - Take the names from the hashes that differ, and send the Buckets even without entries.
    S3.only-what-differs:
      says: a Buckets names only buckets that differ
      hints:
        - Your Buckets names a bucket that is equal at both replicas, or that the message does not name. Which hashes do
          you compare, and how?
        - "Compare with equals, and only the buckets of the message. If that is right, look at T2: equal entries need
          equal hashes."
        - Keep only the paths of the message whose hash is not your own hash of the same path.
    S3.all-entries-of-the-buckets:
      says: a Buckets has all entries of the buckets that it names, and no others
      hints:
        - Your Buckets has other entries than you hold in the buckets that it names. How do you collect the entries of a
          bucket?
        - Deletions are entries too. Look also for a limit, for an old copy of a bucket, and for entries of other
          buckets.
        - Add each entry whose key lies in one of the named buckets.
    S4.at-most-max-branches:
      says: one answer goes into at most maxBranches nodes
      hints:
        - Your answer goes into more nodes than maxBranches. Where do you limit them, both above the buckets and at the
          buckets?
        - Compare your limit with config.maxBranches(). Look for <= in place of <.
        - Take the first config.maxBranches() nodes that differ, and leave the rest for a later sync.
    S4.no-fewer-than-allowed:
      says: if more than maxBranches nodes differ, the answer goes into exactly that many
      hints:
        - Your answer should be one message that goes into maxBranches nodes. Do you apply the limit before you compare
          the hashes, or count something else than nodes that differ?
        - Look at the order of comparing and limiting, and at the number that you use as the limit.
        - First find all nodes that differ. Then keep exactly config.maxBranches() of them.
    S5.merged:
      says: the entries of a Buckets are stored as put would store them
      hints:
        - After a Buckets, your replica holds the wrong entries. Does that branch store each entry of the message, and
          only if it wins?
        - Look for a missing merge, for an early return before it, and for putAll, which overwrites newer entries.
        - Pass each entry of the message, deletions too, to the method that put uses.
    S5.all-that-is-lacking:
      says: a Buckets is answered by one Entries with all that it lacks or has older
      hints:
        - Your answer is not one Entries with all that the Buckets lacks or has older. Which entries do you choose, and
          do you keep the key in the right bucket (T1)?
        - Go through your own entries of each named bucket, not through those of the message. Deletions count too.
        - Send your entry if the message has none for its key, or if yours supersedes the one in the message.
    S5.only-what-is-lacking:
      says: the answer to a Buckets has only entries that it lacks or has older
      hints:
        - Your Entries has an entry that S5 does not ask for. Do you compare each entry with the one in the message?
        - Look at the condition that chooses the entries. An equal entry is not sent.
        - Send an entry of a named bucket only if the message has none for its key, or if yours supersedes that one.
    S5.both-sides:
      says: a sync repairs both replicas, one by Buckets and the other by Entries
      hints:
        - Only one replica was repaired. Does a message bring the other one its missing entry, and does it store that?
        - Buckets brings entries in one direction (S3). Its answer, Entries, brings them in the other (S5, S6).
        - Store the entries of both messages. Answer a Buckets with all that it lacks or has older, deletions too.
    S6.merged:
      says: the entries of an Entries are stored as put would store them
      hints:
        - After an Entries, your replica holds the wrong entries. Does that branch store each entry of the message, and
          only if it wins?
        - Look for a missing merge, and for putAll, which overwrites newer entries.
        - Pass each entry of the message, deletions too, to the method that put uses.
    S6.no-answer:
      says: an Entries gets no answer
      hints:
        - Your replica answered an Entries. What does that branch return?
        - Entries is the last message of a sync.
        - Store the entries, and return an empty list.
    S7.to-the-sender:
      says: an answer goes to the address that the message came from
      hints:
        - Your answer goes to another address. Do you take the receiver from a field, or change the address?
        - Several syncs may run at once, and two replicas may share a host.
        - Send each answer to from, the first argument of handleMessage.
    S7.silent-if-equal:
      says: if no hash of a message differs, it gets no answer
      hints:
        - The nodes of this message are equal at both replicas, and you still answered. Do you send an empty answer, or
          take equal hashes for different?
        - Look at what you return if no node differs. Compare hashes with equals. Equal entries need equal hashes (T2,
          T4).
        - If no hash of the message differs from yours, return an empty list.
    S7.silent-if-nothing-lacks:
      says: if a message lacks nothing, it gets no answer
      hints:
        - The sender needs nothing from you, and you still answered. Do you send an empty message, or entries that the
          sender has already?
        - Look at which entries you choose (S5), and at the condition around the Send.
        - Choose only entries that the message lacks or has older. If there are none, return an empty list.
    S8:
      hints:
        - An answer may depend only on the message and your entries. Does a field remember an earlier message, a sender
          or an open sync?
        - A message may come twice, or from a replica with which you began no sync.
        - Keep only the entries and their hashes. Compute each answer anew.
    C1:
      hints:
        - The syncs have ended, and the two replicas do not both hold the winners. After which message does the key that
          differs drop out?
        - A sync needs the root from sync (S1), hashes that differ (T2, T4), then Buckets (S3) and Entries (S5).
        - Begin each sync with the current root, and answer each message from what you hold now.
    C2:
      hints:
        - The sync has another number of messages than expected. Which message in the diagram is missing, or needless?
        - A sync has one Hashes for each level, one Buckets and one Entries. Equal roots get no answer.
        - Send one message from sync and at most one in each answer. Never answer Entries.
    C3:
      hints:
        - A replica does not hold what it should. Do you store each entry that wins, or still wait for a message of an
          earlier sync?
        - Look for a field that remembers a sync. If there is none, look at whether sync sends the current root (S1).
        - Keep only the entries and their hashes. Then a lost message leaves nothing behind.
    R1:
      hints:
        - Which method or constructor goes on after a null argument, or changes a field before it throws?
        - Look at the first lines of the method that got null.
        - Begin the constructor and each public method with Objects.requireNonNull for each argument.
    R2:
      hints:
        - Does entries(), sync or handleMessage return a collection that your class goes on using?
        - Collections.unmodifiableMap is a view of your own map, not a copy.
        - Return new TreeMap<>(entries), and make a new list of actions in each call.
    D1:
      hints:
        - Two runs with the same calls sent different messages. Where does your class choose by chance, or by an order
          that changes?
        - Look for a random generator, for static fields, and for the order of Set.of and Map.of.
        - If more nodes differ than an answer may go into, take the first ones in the order of their paths.
  items:

    store:
      category: Basic
      points: 10
      essential: the-newest-of-several-puts-is-held

    roots:
      category: Core
      points: 25
      essential: equal-contents-have-equal-roots-and-others-do-not
      hints:
        a-key-may-hold-what-looks-like-an-entry: In this check, one key contains the text of two entries, with
          separators.
        every-entry-counts-in-its-place: In this check, the same keys, versions and values come in other places, or
          twice.

    descent:
      category: Core
      points: 20
      essential: another-root-is-answered-by-the-hashes-of-its-children
      hints:
        a-key-lies-where-its-hash-says: In this check, the same Hashes comes before and after each put.

    exchange:
      category: Core
      points: 20
      essential: both-hold-the-winners-after-one-sync

    economy:
      category: Core
      points: 10
      essential: one-difference-among-many-costs-one-bucket

    faults:
      category: Safety
      points: 15
      essential: a-sync-makes-up-for-a-lost-message
      hints:
        several-syncs-run-at-once: In this check, four syncs begin before any message arrives.

# All must hold for a pass. They need tasks 1 to 4.
guarantees:
  every-write-reaches-all-replicas:
    says: every write reaches all replicas
    with: [economy, faults]
    dependsOn: [M1, T2, T4, S1, S2.all-that-differs, S3.all-that-differs, S3.empty-buckets-too,
      S3.all-entries-of-the-buckets, S5.both-sides, S5.merged, S5.all-that-is-lacking, S6.merged,
      S7.to-the-sender, C1, C3]
    hints:
      - One replica lacks the newest entry of a key. At which message of the last syncs does that key drop out?
      - If the hashes do not differ, read T2 and T4. If the entry does not travel or is not stored, read S3, S5 and M1.
      - Hash key, version and value. Answer each sender from what you hold now, go into each node that differs, send
        back what a Buckets lacks, and store an entry if it supersedes yours.
  a-lost-message-only-delays-a-write:
    says: a lost message only delays a write
    dependsOn: [S8, C3]
    hints:
      - The first sync loses a message. Where does the next sync end, and why does b not store the new value?
      - Look for fields that remember a sync or a message. S1 to S3 and S5 hold whatever happened before.
      - Answer each message from what you hold now. Hash version and value, and send back an entry that is newer.
  a-deleted-key-stays-deleted:
    says: a deleted key stays deleted
    dependsOn: [M2, T2.a-deletion-is-no-value, S5.merged, S6.merged]
    hints:
      - One replica has a value for a deleted key. How does it learn of the deletion, and does the other take the value
        back?
      - Follow the deletions through put, the hashes and the messages. By M2, a deletion is an entry like any other.
      - Store a deletion, for an unknown key too. Hash it unlike an empty value, send it, and let no older entry replace
        it (M1).
  a-new-replica-gets-all-keys:
    says: a new replica gets all keys
    dependsOn: [C1, M1.every-key-is-held, S1, S3.empty-buckets-too, S5.all-that-is-lacking,
      S2.all-that-differs, S3.all-that-differs]
    hints:
      - One replica begins with nothing. Which keys does it still lack, and in which buckets do they lie?
      - Look at buckets that are empty at one replica and hold several keys at the other. S3 and S5 cover both.
      - Name each bucket that differs, an empty one too. Send all its entries that the other one lacks, and store each
        entry that arrives.
  a-sync-does-not-send-the-whole-store:
    says: a sync does not send the whole store
    dependsOn: [T2.same-entries-same-hash, S3.only-what-differs]
    hints:
      - The two replicas differ in one key. Why does the last sync send the entries of other buckets, or the same ones
        again?
      - Equal buckets need equal hashes, however the entries came (T2, T4). S3, S5 and S6 say which entries travel.
      - Hash the entries that you hold now, in the order of their keys. Send only the buckets that differ, and never
        answer Entries.

# No classic mistake shows only because another task was skipped.
needs: {}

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
