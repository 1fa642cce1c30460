# The card of this lab: what it asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: sketch
place: 6
title: A Bloom filter and a HyperLogLog that gossip can merge
hours: {pass: 4, all: 5}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
exercise:
  class: SetSketch
  implements: gossipkit.sketch.Sketch
  queries: [mightContain, filter, registers]
  determinism:
    rule: R2
    check: digest.equal-calls-give-equal-digests-and-answers
  constructor:
    - gossipkit.sketch.SketchSettings
    - gossipkit.sketch.Hasher
  rules:
    F1: an item's positions are (start + i * step) mod m, with start = first mod m and step = 1 + (second mod (m - 1));
      first and second are unsigned
    F2: filter() has the shape and salt of the settings; it is clear at first, add sets the item's positions, and only
      add and merge change it
    F3: mightContain is true if and only if all positions of the item are set
    S1: bits = -n ln(rate) / (ln 2)^2, rounded up, but at most MAX_BITS; n is at least 1, and the settings play no part
    S2: hashes = (bits / n) ln 2, with the bits of S1, rounded to the nearest whole number, but at least 1
    H1: the highest p bits of first, hashed with the salt of the settings, are the number of an item's register
    H2: an item's rank is 1 + the number of zeros with which the other 64 - p bits of first begin
    H3: registers are 0 at first, and every add raises the item's register to its rank, if that is higher
    M1: after a merge, a bit is set if it was set here or in the given filter
    M2: after a merge, each register holds the higher of its own rank and the given one
    M3: a merge gives true if shape, salt and precision are those of the settings; otherwise it gives false and
      changes nothing
    E1: the raw estimate is alpha * r^2 / (the sum of 2^-rank over all registers)
    E2: if the raw estimate is at most 2.5 r, and z > 0 registers hold 0, then r ln(r / z) takes its place
    E3: estimate() is that number for the registers as they are now, rounded to the nearest long, with no other
      correction
    D1: a digest is a new filter of the shape that shapeFor gives, in which exactly the positions of the given items are
      set
    D2: the salt of a digest differs from that of every earlier digest of this sketch
    D3: lacking returns the items that have a clear position in the digest, by the digest's own shape and salt
    D4: digest and lacking change neither the sketch's filter and registers, nor the set that they are given
    R1: no call throws for well-formed arguments; a null argument throws NullPointerException and changes nothing
    R2: sketches that are made and called alike answer alike, salts included; they share nothing, and an answer does not
      change later
  items:

    filter:
      category: Basic
      points: 20
      essential: it-might-contain-what-was-added-and-nothing-else
      hints:
        it-might-contain-what-was-added-and-nothing-else:
          - Do add and mightContain look at the same positions? Can one of them be negative?
          - F1 gives the positions, and F3 says what to do with them. The two halves of a hash are unsigned.
          - Compute the positions in one method, with Long.remainderUnsigned. Set them in add, and test them all in
            mightContain.
        the-example-of-the-instructions:
          - Which positions does your code give cake? Task 1 shows each step.
          - Compare your start and step with F1, and the bytes of your filter with the table of the vocabulary.
          - The step is 1 + second mod (m - 1), and i begins at 0. The content has exactly shape.bytes() bytes, also if
            the last ones are 0.
        any-history:
          - What is special about the hash in the report, or about the number of bits?
          - Follow F1 with the numbers in the report. Then look at F2 and F3, and at anything that you cache.
          - Use all 64 bits of both halves, unsigned, and reduce them before you add or multiply. Positions may coincide.
        large-filters-and-long-lives:
          - Which positions does your code give the item in the report? If only this check fails, does your code have a
            limit?
          - F1 holds for 2^20 bits and 32 hashes, and F2 after any number of items. Both halves of a hash are unsigned.
          - Follow F1 with Long.remainderUnsigned. A position needs an int. Never clear or resize the filter, however
            many items come.
        null-is-refused-and-changes-nothing:
          - What does your code do with null if it can answer without the hash?
          - R1 wants a NullPointerException, also from an empty filter or a full one.
          - The hasher throws it for you. If you take a shortcut, call Objects.requireNonNull before it.
        sketches-are-alike-and-share-nothing:
          - Where do the bits of a second sketch live?
          - R2 says that the answers follow from the settings, the hasher and the calls alone.
          - Keep the bits in a field of the object, not in a static one, and use only the hasher for hashes.

    size:
      category: Basic
      points: 10
      essential: a-thousand-items-at-one-percent
      hints:
        a-thousand-items-at-one-percent:
          - Which logarithm does your code use, and which way does it round?
          - S1 rounds up, and S2 to the nearest number. Both use the natural logarithm.
          - Math.log is ln. Use Math.ceil for the bits, and Math.round for the hashes, with a division of doubles.
        the-examples-of-the-instructions:
          - What does your code give for no items, and for more items than the largest filter suits?
          - Read the line above S1, and the limits in S1 and S2.
          - Take 1 for 0 items. Limit the bits first, and compute the hashes from the limited bits.
        any-items-at-any-rate:
          - Does your result depend on anything but the two arguments?
          - S2 uses the bits as S1 gives them, after rounding. The settings and earlier calls play no part.
          - Divide bits by n as doubles, and use Math.log(2) in place of a constant with few digits. Change no field.
        borders-and-limits:
          - Does your code get the number in the report, before rounding? What does a cast to int or float make of it?
          - S1 holds for every long. Look at the order of rounding, limit and cast, and at the least value in S2.
          - Stay in double until you have applied MAX_BITS, and cast only then. Round the bits up, and the hashes to the
            nearest.

    registers:
      category: Core
      points: 15
      essential: an-item-puts-its-rank-into-its-register
      hints:
        an-item-puts-its-rank-into-its-register:
          - The hash begins with 0101 0010. Which bits number the register, and how many zeros follow them?
          - H1 takes the highest p bits. H2 counts in the bits after them, and adds 1.
          - The register is first >>> (64 - p). Shift left by p before you count the leading zeros.
        the-rank-begins-after-the-bits-of-the-register:
          - At which bit does your count of zeros begin?
          - H2 counts only in the 64 - p bits that do not number the register.
          - Long.numberOfLeadingZeros counts from bit 63. Shift the register's bits out to the left, and do not just
            mask them.
        nothing-but-zeros-gives-the-highest-rank:
          - What does Long.numberOfLeadingZeros return for 0?
          - H2 counts only 64 - p bits. A shift to the left brings in further zeros.
          - Count at most 64 - p zeros, so that the rank is at most 65 - p.
        any-history:
          - Does every add reach the registers? Can a register ever go down?
          - H3 says every add, and only if the rank is higher. H1 uses the salt of the settings.
          - Keep the maximum of the old rank and the new one, also for an item that the filter seems to contain.
        every-precision:
          - Which register and rank does your code give the bits in the report? Is its p always that of the settings?
          - H1 reads the highest bits as unsigned, for p up to 16. H2 looks at all the other bits.
          - Take the register with >>>, not with >>. Count the zeros of first << p with Long.numberOfLeadingZeros.
        every-rank-and-a-long-life:
          - Does every add reach its register, with a rank from all 64 bits? Also after many items?
          - H2 allows ranks far above 32, and H3 holds for every add, whatever the filter says.
          - Keep the maximum, and count with Long.numberOfLeadingZeros on a long. An int is too short, and a logarithm
            is not exact.

    merge:
      category: Core
      points: 20
      essential: two-sketches-merge-into-that-of-the-union
      hints:
        two-sketches-merge-into-that-of-the-union:
          - Both sketches hold soup. What must become of its bits and its register?
          - M1 is about the bits, M2 about the registers, and M3 about the result. Records are compared with equals.
          - Combine the bits with OR, take the maximum in each register, and return true.
        ranks-are-not-summed:
          - What would a register hold if one sketch had been given both items?
          - A register holds a rank, not a count. Read H3, and then M2.
          - Keep the higher of the two ranks. Then a sketch that arrives twice does no harm.
        the-highest-ranks-are-kept:
          - What does your merge make of two high ranks, or of two equal ones?
          - M2 holds for ranks up to 65 - p, even if the filter brings nothing new.
          - Take Math.max of the two bytes in each register. A rank needs six bits.
        null-is-refused-and-changes-nothing:
          - What has your merge done, or returned, by the time it touches its second argument?
          - R1 wants the exception for either argument, even if the other one does not fit.
          - Call Objects.requireNonNull for both arguments at the beginning.
        any-history:
          - Where do the rows of the report differ? After a merge, does every method see the result?
          - M1 and M2 say what the sketch holds afterwards, and M3 what is returned. Look at caches and shortcuts.
          - Use OR and the maximum, on the same fields that add and mightContain use. Return true whenever the settings
            fit.
        any-bits-and-ranks:
          - Does your merge reach every byte and every register? What if only one of the two parts brings news?
          - M1 holds for every bit, and M2 for every register, each whatever the other does. M3 accepts old news too.
          - Always merge both parts in full, with OR and the maximum. A byte above 127 is negative, so mask it with 0xff
            before you widen it.
        what-does-not-fit-is-refused:
          - Do the given settings equal your own? If not, has your merge changed something before it noticed?
          - M3 names shape, salt and precision. A shape is two numbers, and a salt has 64 bits.
          - Compare all three before you change anything, and merge in full if they fit. An empty sketch is no
            exception.
        large-sketches-and-many-merges:
          - Where do the rows of the report differ? If only this check fails, does your merge have a limit?
          - M1 and M2 hold for 65,536 registers, for large filters, and for any number of merges.
          - Use OR and the maximum, up to the length that the settings give. Do not remember what you have merged.

    estimate:
      category: Core
      points: 15
      essential: equal-registers-give-the-raw-estimate
      hints:
        equal-registers-give-the-raw-estimate:
          - Does your merge take in the registers? If so, what is your sum of 2^-3 over 1,024 registers?
          - E1 gives 5902.67 here, and E3 says how to round it.
          - Compute in double. The sum is 128, and alpha is 0.7213 / (1 + 1.079 / 1024). End with Math.round.
        a-few-items-are-counted-by-the-empty-registers:
          - What is the raw estimate of a sketch without any item?
          - E2 says when another formula takes the place of E1.
          - Count the registers that hold 0. If there are any, and the raw estimate is at most 2.5 r, use r ln(r / z).
        every-precision:
          - Which of the numbers in the report does your code get differently? Does r * r fit into an int?
          - E1 has three special values of alpha. In E2, r / z is a fraction. E3 is about the registers as they are now.
          - Make r a double before you multiply or divide, copy each digit of the constants, and compute anew in each
            call.
        both-sides-of-the-small-range:
          - Is your raw estimate that of the report? Do you compare it with 2.5 r, and what if no register holds 0?
          - E2 has two conditions, and both must hold. Outside them, E3 allows no correction.
          - Compute the raw estimate anew in each call, and compare it, not rounded, with 2.5 * r. If z is 0, keep it.
        the-highest-ranks:
          - Is your sum that of the report? Does a number pass through an int or a float, as in 1 << 40?
          - E1 holds for ranks up to 61. E3 has no correction for large counts, and ends at Long.MAX_VALUE.
          - Sum Math.pow(2, -rank) anew in each call, as a double. Math.round of a double gives a long that does not
            overflow.
        any-history:
          - Which of the numbers in the report does your code get differently? Would a new sketch with these registers
            too?
          - E3 is about the registers as they are now. Look for a value that you keep, and for anything that estimate
            changes.
          - Follow E1 and E2 from the registers in each call, in double, and leave the registers as they are.

    digest:
      category: Safety
      points: 20
      essential: what-is-not-in-the-digest-is-lacking
      hints:
        what-is-not-in-the-digest-is-lacking:
          - Whose shape and whose bits does lacking use? Does it try to change the set that it is given?
          - D1 makes a filter of the given items. D3 returns those that are certainly not in it.
          - Build a second filter from the digest, and collect in a new set each item that it does not contain.
        the-next-digest-has-another-salt:
          - An item was a false positive in one digest. Why should it not be one in the next?
          - D2 wants a new salt, also for the same items. R2 forbids real randomness.
          - Count your digests in a field, and use the count as the salt.
        no-salt-ever-comes-back:
          - After how many digests does your salt repeat?
          - D2 speaks of every earlier digest, not only of the last one.
          - A long that only goes up never repeats. Do not reduce it, and never reset it.
        a-hidden-item-shows-in-a-later-digest:
          - Does the new salt change the positions of the items?
          - D2 helps only if digest and lacking both hash with the salt of the digest, as F1 says.
          - Pass the digest's salt to the hasher in both methods, and take a new one for each digest.
        null-is-refused-and-changes-nothing:
          - Has your code used up a salt, or returned early, before it notices the null?
          - R1 wants the exception for each argument, also if the set is empty, and then no trace of the call.
          - Call Objects.requireNonNull for each argument at the beginning. Do not skip a null in a set.
        equal-calls-give-equal-digests-and-answers:
          - Where do your salts come from? Is the set that lacking returns a new one?
          - R2 rules out hash codes of objects and the order of a set as a source of salts.
          - Take the salt from a counter in a field of the object, and make a new set for each answer.
        any-history-of-digests:
          - Does the digest depend on anything but the given items, the rate and a new salt?
          - D1 says exactly these items, D2 forbids every earlier salt, and D4 protects the sketch's own fields.
          - Make a new filter for each digest, and hash with the salt that you put into it. Let nothing else touch the
            counter.
        any-history-of-answers:
          - Does your answer depend on the settings, on what was added, or on an earlier digest?
          - D3 takes bits, hashes and salt from the digest. D4 leaves the sketch as it is.
          - An item is lacking if at least one of its positions is clear. Compute them anew for each digest.
        large-sets:
          - Whose shape and salt does your code use here? If only this check fails, does it have a limit?
          - D1 and D3 hold for thousands of items, and for digests of up to 2^20 bits.
          - Take every item, with the digest's own shape and salt. Read the digest's bytes once, not once for each item.

# All must hold for a pass.
guarantees:
  added-items-are-found:
    says: an item that was added is always found
    hints:
      - Does the member that added an item find it? Does it still find it after a merge, and do the others?
      - add and mightContain must use the same positions (F1, F3). filter() must tell every bit (F2), and a merge must
        clear none (M1).
      - Compute the positions in one method. Combine the bits of two filters with "or", up to the last byte.
  false-positives-are-rare:
    says: most items that were never added are not found
    hints:
      - Is your filter too small, is it too full, or does mightContain say true too easily?
      - Compare shapeFor(50, 0.01) with S1 and S2. Then look at the positions (F1), and at how many must be set (F3).
      - 50 items need 480 bits and 7 hashes. Each item sets 7 positions, and mightContain is true only if all 7 are set.
  the-estimate-is-near:
    says: the estimate is near the true count
    hints:
      - Are the registers wrong, or the number that you compute from them? Try the examples of tasks 3 and 5.
      - H1 to H3 say what the registers hold. E1 is the formula for many items, and E2 that for few.
      - Each register keeps the highest rank, counted after its own p bits. Compute with double, and use the empty
        registers while the raw estimate is small.
  gossip-keeps-the-count:
    says: merging sketches does not change the count
    hints:
      - The members have heard of the same items as the sketch that was given them all. What else differs?
      - add and merge must treat a register alike (H3, M2), and estimate() must use the registers as they are now (E3).
      - Both add and merge keep the higher of two ranks. Compute the estimate anew in each call.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: the rank counts the register's bits
    rule: H2
    symptomIn: [registers.the-rank-begins-after-the-bits-of-the-register]
  B:
    name: merging adds registers up
    rule: M2
    symptomIn: [merge.ranks-are-not-summed]
  C:
    name: no correction for small counts
    rule: E2
    symptomIn: [estimate.a-few-items-are-counted-by-the-empty-registers]
  D:
    name: the same salt again
    rule: D2
    symptomIn: [digest.the-next-digest-has-another-salt]
