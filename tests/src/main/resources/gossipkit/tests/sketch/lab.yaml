# What this lab asks for, what that is worth, and what learners are told of it. The build compares it
# with the checks, the instructions and the mutants.

id: sketch
place: 6
title: A Bloom filter and a HyperLogLog that gossip can merge
hours: {pass: 4, all: 5}

# In percent of the points. Nobody passes with a broken guarantee or a classic mistake.
passMark: 70

# 100 points. Each clause has three hints, from a question to nearly the answer. A scene may add one.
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
  clauses:
    F1.start:
      says: an item's first position is hash.first() mod m, with hash.first() as an unsigned number
      hints:
        - The bit at the position start (F1) is 0. Do you hash the unchanged item with the right salt, take the unsigned remainder of
          all 64 bits of hash.first(), and begin with i = 0?
        - Look for %, floorMod or Math.abs on a negative hash.first(), for a cast to a smaller type, and at where filter() puts
          a bit.
        - Use Long.remainderUnsigned(hash.first(), m), with the salt of the settings. Position 0 is start itself.
    F1.step:
      says: each further position is one step on, with step = 1 + (second mod (m - 1))
      hints:
        - The bit at the position start (F1) is set, but other positions are wrong. Are your hash and your step those of the report, and
          can start + i * step overflow?
        - Compare your numbers with those in the report. Look for the 1 +, for m - 1, and for a signed remainder.
        - The step is 1 + Long.remainderUnsigned(hash.second(), m - 1). Compute (start + i * step) % m with long.
    F1.k-positions:
      says: an item has the k positions for i from 0 to k - 1
      hints:
        - The bit at the position start (F1) is set, but your item sets too few bits or too many. What are the bounds of your loop, and is
          your step that of the report?
        - Look for <= in place of <, for a step that can be 0, and for a filter() that drops the last byte.
        - Loop with i from 0 to shape.hashes() - 1. The step is 1 + Long.remainderUnsigned(hash.second(), m - 1).
    F2.shape-and-salt:
      says: filter() has the shape and the salt of the settings
      hints:
        - filter() does not have the shape and the salt of the settings. Which arguments do you give to new Filter(...)?
        - Look for a constant, and for a salt that digest changes.
        - Return new Filter(settings.shape(), settings.salt(), content).
    F2.add-sets-the-positions:
      says: add sets the item's positions, and leaves all other bits as they are
      hints:
        - After add, filter() has other bits than it should. Does add set each bit with OR, always, and does filter()
          show the current bits?
        - Look for = or ^= in place of |=, for an early return in add, and for a Filter that you keep.
        - Set every position in each add. Build the result of filter() from the bits in each call.
    F2.only-add-and-merge:
      says: the filter is clear at first, and only add and merge change it
      hints:
        - filter() has other bits than add and merge have set. Does mightContain change a bit, or do sketches share
          their bits?
        - Look for a static field, and for code that add and mightContain share.
        - Keep the bits in a field of the object, and only read them outside add and merge.
    F3.finds-what-was-added:
      says: mightContain is true for an item that was added
      hints:
        - The item was added, and mightContain says false. Do add and mightContain use the same positions and the same
          bits?
        - Look at the salt and the loop in both methods, and at the result after the loop.
        - Compute the positions in one method. Set them in add, and return true if all are set.
    F3.true-if-all-are-set:
      says: mightContain is true if all positions of the item are set
      hints:
        - All positions of this item are set, and mightContain says false. Does it test the same positions as add, and
          only the bits?
        - Look for a set of added items, for a kept answer, and for a test such as == 1 on a masked byte.
        - Return true if each position is set, also for an item that was never added (a false positive).
    F3.false-if-one-is-clear:
      says: mightContain is false if at least one position of the item is clear
      hints:
        - A position of this item is clear, and mightContain says true. Does it demand all k positions, or is one set
          bit enough?
        - Look for anyMatch, for a return true inside the loop, and for a loop that ends early.
        - Return false at the first clear position, and true only after the loop.
    S1:
      says: the bits are -n ln(rate) / (ln 2)^2, rounded up
      hints:
        - Your number of bits is not that of the formula. Do you use the natural logarithm, square ln 2, and compute
          with double?
        - Compare your value before rounding with that in the report. The settings and earlier calls play no part.
        - Compute Math.ceil(-n * Math.log(rate) / (Math.log(2) * Math.log(2))).
    S1.rounded-up:
      says: the bits are rounded up
      hints:
        - Your result is one bit too low. How do you round the bits?
        - A cast rounds down, and Math.round to the nearest number. A float or a short constant for ln 2 is not exact
          enough.
        - Use Math.ceil on a double before the cast.
    S1.at-most-max-bits:
      says: the bits are at most MAX_BITS
      hints:
        - The formula gives more than MAX_BITS here. Do you apply the limit, and before or after you cast to int?
        - Look for a cast or a product that overflows before the limit.
        - Take Math.min(Shape.MAX_BITS, bits) as a double, and cast only then.
    S1.no-items:
      says: for 0 items, the shape is that for 1 item
      hints:
        - Your shape for 0 items is not that of the formula for 1 item. Which n do you use?
        - Look at the line above S1 in the instructions.
        - Begin with n = Math.max(items, 1).
    S1.changes-nothing:
      says: shapeFor changes nothing
      hints:
        - This is right without the calls of shapeFor. Does shapeFor change a field?
        - shapeFor only answers a question. The sketch keeps the shape of its settings.
        - Use only local variables in shapeFor.
    S2:
      hints:
        - The bits are right, but the hashes are not. Do you divide the final bits by n as doubles, round to the nearest
          number, and return at least 1?
        - Compare your value before rounding with that in the report. Use the bits after rounding and after the limit.
        - Compute Math.max(1, Math.round((double) bits / n * Math.log(2))).
    H1:
      hints:
        - A register other than the item's has changed. Do you take the highest p bits of first, unsigned, from the hash with the
          salt of the settings?
        - Look for the lowest bits, for >> in place of >>>, and for second in place of first.
        - The register is (int) (hash.first() >>> (64 - p)).
    H2:
      hints:
        - The item's register does not hold its rank. In which bits of first do you count the zeros, and from which end?
        - The report shows the bits. Count from the highest bit after the p bits of the register, in all 64 bits of a
          long.
        - The rank is 1 + Math.min(Long.numberOfLeadingZeros(first << p), 64 - p).
    H2.one-more-than-the-zeros:
      says: the rank is the number of zeros plus 1
      hints:
        - Your rank is 1 too low. Do you add 1 to the number of zeros, also after a limit, and do you count the zeros
          exactly?
        - If the first of the other bits is 1, the rank is 1. Only an empty register holds 0.
        - The rank is 1 + Math.min(Long.numberOfLeadingZeros(first << p), 64 - p).
    H2.after-the-register-bits:
      says: the zeros are counted after the p bits of the register
      hints:
        - Your rank is p too high. At which bit does your count of zeros begin?
        - Long.numberOfLeadingZeros counts from bit 63. Masking the register's bits turns them into zeros that count.
        - Shift the register's bits out with first << p before you count.
    H2.only-zeros:
      says: if the other 64 - p bits are all zero, the rank is 65 - p
      hints:
        - Your rank is too high for a hash with only zeros. What does Long.numberOfLeadingZeros return for 0?
        - A shift to the left brings in p further zeros, which must not count.
        - Count at most 64 - p zeros, with Math.min.
    H3.the-higher-rank-stays:
      says: after each add, the item's register holds the higher of its old rank and the item's rank
      hints:
        - After add, a register is wrong. Does every add reach the registers, and does it keep the higher of the two
          ranks?
        - Look for a plain assignment, for an early return if the filter has the item, and for Registers that you keep.
        - In each add, set the register to Math.max(old, rank). Build the result of registers() in each call.
    H3.zero-at-first:
      says: there are 2^p registers, all 0 until add or merge raises them
      hints:
        - How many registers do you make, and does anything but add and merge write to them?
        - Look at the size and the first values of your array, and for a static field.
        - Keep a new byte[1 << settings.precision()] in a field of the object.
    H3.the-filter-stays-right:
      says: reading the registers does not change the filter
      hints:
        - The filter is right without the calls of registers(). Does registers() change a field?
        - Look for an array or a list of items that the filter and the registers share.
        - Let registers() only return a copy of the ranks.
    M1.no-bit-is-lost:
      says: after a merge, each bit is set that was set here or in the given filter
      hints:
        - A bit is missing after the merge. Do you combine the two filters with OR, up to the last byte, in every case?
        - Look for XOR, AND or an assignment, and for an early return when the registers bring nothing new.
        - For each byte, set own = own | given.
    M1.no-bit-is-added:
      says: a merge sets no bit that was clear in both filters
      hints:
        - Does the merged filter have something that neither filter had? How do you combine the bytes?
        - Look for + in place of |, and for a negative byte that is widened to an int or a long.
        - Combine with |, and mask each byte with 0xff before you shift it.
    M1.later-calls-see-it:
      says: after a merge, all methods use the merged filter
      hints:
        - Does merge change the same bits that add, mightContain and filter() use?
        - Look for a kept answer or count that merge does not renew, and for a second copy of the bits.
        - Keep the bits in one field, and let merge change that field.
    M2:
      hints:
        - A register is wrong after the merge. Do you keep the higher of the two ranks, in every register and in every
          case?
        - Look for a sum, an OR or an assignment, at the bounds of the loop, and for an early return when the filter
          brings nothing new.
        - For each register, set own = Math.max(own, given).
    M2.later-calls-see-it:
      says: after a merge, all methods use the merged registers
      hints:
        - Does merge change the same registers that add and registers() use?
        - Look for a kept value that merge does not renew, and for a second copy of the ranks.
        - Keep the ranks in one field, and let merge change that field.
    M3.true-if-it-fits:
      says: the result of a merge is true if shape, salt and precision are those of the settings
      hints:
        - The settings are equal, and merge returned false. Do you compare with equals, and does the result depend on
          anything else?
        - The result does not say whether the merge brought something new.
        - Return false only if shape, salt or precision differs. Otherwise merge and return true.
    M3.false-if-it-does-not-fit:
      says: a merge returns false if shape, salt or precision differs
      hints:
        - "The given sketch has other settings, and merge returned true. Compare the two lines: which part does your
          test leave out?"
        - A shape is two numbers, and a salt has 64 bits. An empty sketch is no exception.
        - Compare shape, salt and precision before anything else.
    M3.a-refusal-changes-nothing:
      says: a merge with other settings changes neither the filter nor the registers
      hints:
        - The given sketch does not fit, and yours has changed. Do you merge one part before you have tested the other?
        - Look at the order of tests and changes in merge.
        - Compare shape, salt and precision first. Change something only if all three fit.
    E1:
      hints:
        - Your estimate does not follow the formula. Is your alpha right for this r, and do you compute r * r and
          2^-rank with double?
        - Compare your numbers with those in the report. Look for integer division, for 1 << rank, and for registers
          that you leave out.
        - Sum Math.pow(2, -rank) over all registers, also those that hold 0. The raw estimate is alpha * r * r / sum.
    E2.used-for-small-counts:
      says: if the raw estimate is at most 2.5 r and a register holds 0, the estimate is r ln(r / z)
      hints:
        - The count is small, but your result is near the raw estimate. Do you have the correction, and is its limit
          exactly 2.5 * r?
        - Look at both conditions, and at how you count z. Compare the raw estimate before rounding.
        - If raw <= 2.5 * r and z > 0, use r * Math.log((double) r / z).
    E2.formula:
      says: for small counts, the estimate is r ln(r / z)
      hints:
        - The count is small, and your estimate is not r ln(r / z). Do you divide as doubles, use the natural logarithm,
          and count z right?
        - z is the number of registers that hold 0 now. r / z with two ints loses the fraction.
        - Compute r * Math.log((double) r / z).
    E2.only-for-small-counts:
      says: r ln(r / z) is used only if the raw estimate is at most 2.5 r and a register holds 0
      hints:
        - The raw estimate is the answer here, but yours is another number. Do you test both conditions before you use r
          ln(r / z)?
        - Look at the limit 2.5 * r, and at what happens if no register holds 0.
        - Keep the raw estimate unless raw <= 2.5 * r and z > 0.
    E3.rounded:
      says: the estimate is rounded to the nearest long
      hints:
        - Your estimate is off by 1. How do you round it?
        - A cast rounds down. Round only once, at the end.
        - Keep the estimate as a double, and return Math.round of it.
    E3.the-registers-of-now:
      says: the estimate follows from the registers as they are now
      hints:
        - A new sketch of your class with the same registers gives the right estimate. Which value do you keep that add
          or merge does not renew?
        - Look for a stored estimate, sum or count of zeros.
        - Compute the sum and z from the registers in each call.
    E3.large-counts:
      says: a large estimate gets no correction, and is at most Long.MAX_VALUE
      hints:
        - The count is large, and your estimate is wrong. Do you correct large counts, or does a number pass through an
          int, a float or 1 << rank?
        - The correction in the paper is for hashes of 32 bits. These have 64. A sum that you update step by step loses
          digits.
        - Use Math.pow(2, -rank) and double throughout, and end with Math.round.
    E3.changes-nothing:
      says: estimate changes nothing
      hints:
        - This is right without the calls of estimate. Does estimate change a field?
        - Look for a sort or an assignment on the array of the registers.
        - Only read the registers, and use local variables.
    D1.shape:
      says: a digest has the shape that shapeFor gives for the number of items and the rate
      hints:
        - Your digest does not have the shape that your shapeFor gives. Which arguments do you pass to it?
        - The shape of the settings plays no part.
        - Use shapeFor(items.size(), rate).
    D1.positions:
      says: exactly the positions of the given items are set in a digest, hashed with its own salt
      hints:
        - Your digest has other bits than its items give. Do you hash with the salt and the shape that you put into it,
          and begin with clear bits?
        - Look for the salt of the settings, for a counter that changes in between, and for bits of an earlier digest.
        - Take the new salt once. Make a new, empty filter with it, and add each given item.
    D2:
      hints:
        - Two digests have the same salt. Where does the salt come from, and what changes it between two digests?
        - Look for the salt of the settings, for a salt that follows from the items, and for a counter that is reset or
          wraps around.
        - Count your digests in a long field, and use the count as the salt.
    D2.the-salt-moves-the-bits:
      says: a new salt gives the items new positions
      hints:
        - One item stays a false positive in every digest. Does each digest get a new salt, and does the hasher get that
          salt?
        - Both digest and lacking must hash with the salt of the digest.
        - Take a new salt for each digest, and pass it to the hasher in both methods.
    D3.a-clear-position-means-lacking:
      says: lacking returns each item that has a clear position in the digest
      hints:
        - An item that the digest does not have is missing in your answer. Is one clear position enough for you, and do
          you test the digest, with its shape and salt?
        - Look for a reversed test, for the sketch's own bits or settings, and for a limit on the answer.
        - Return each item for which at least one position is clear in the digest.
    D3.not-lacking-if-all-are-set:
      says: lacking returns no item whose positions are all set in the digest
      hints:
        - Your answer has an item that it should not have. Is your test reversed, or do digest and lacking use different
          shapes or salts?
        - Both methods must use the shape and the salt that are in the digest, not those of the settings.
        - Compute the positions with digest.shape() and digest.salt(). Return an item only if one of them is clear.
    D3.only-given-items:
      says: lacking returns a set of items that it was given
      hints:
        - Your answer is null, or has an item that this call was not given. Where does the set come from?
        - Look for a set that is a field, and for items that were added to the sketch.
        - Make a new set in each call, and add only items of the argument.
    D4:
      hints:
        - This is right without the calls of digest and lacking. Do they write to the sketch's own bits, registers or
          salt?
        - Look for a call of add, and for a field that holds the filter under construction.
        - Build each digest in a new object, and only read in lacking.
    R1:
      hints:
        - Which method goes on after a null argument, returns early, or changes a field before it throws?
        - Look at the first lines of the method that got null, and for a shortcut before the argument is used.
        - Begin each public method with Objects.requireNonNull for each argument. Do not skip a null in a set.
    R2:
      hints:
        - "What in your class does not follow from its own calls alone: a static field, a random number, or a set that
          you return and use again?"
        - Salts must not come from chance, from the clock, or from the order of a set.
        - Keep all state in fields of the object. Count the digests for their salts, and return a new set from each
          call.
  items:

    filter:
      category: Basic
      points: 20
      essential: it-might-contain-what-was-added-and-nothing-else

    size:
      category: Basic
      points: 10
      essential: a-thousand-items-at-one-percent

    registers:
      category: Core
      points: 15
      essential: an-item-puts-its-rank-into-its-register

    merge:
      category: Core
      points: 20
      essential: two-sketches-merge-into-that-of-the-union
      hints:
        ranks-are-not-summed: A register holds a rank, not a count.

    estimate:
      category: Core
      points: 15
      essential: equal-registers-give-the-raw-estimate

    digest:
      category: Safety
      points: 20
      essential: what-is-not-in-the-digest-is-lacking
      hints:
        no-salt-ever-comes-back: This check asks one sketch for 1,030 digests.

# All must hold for a pass.
guarantees:
  added-items-are-found:
    says: an item that was added is always found
    with: [digest]
    dependsOn: [F2.add-sets-the-positions, F3.finds-what-was-added, F3.true-if-all-are-set, M1.no-bit-is-lost,
      M1.later-calls-see-it, D3.not-lacking-if-all-are-set]
    hints:
      - Does the member that added an item find it? Does it still find it after a merge, and do the others?
      - add and mightContain must use the same positions (F1, F3). filter() must tell every bit (F2), and a merge must
        clear none (M1). lacking must use the digest's shape and salt (D3).
      - Compute the positions in one method. Combine the bits of two filters with "or", up to the last byte.
  false-positives-are-rare:
    says: false positives are about as rare as requested
    with: [digest]
    dependsOn: [F3.false-if-one-is-clear, M1.no-bit-is-added, D2.the-salt-moves-the-bits,
      D3.a-clear-position-means-lacking]
    hints:
      - Is your filter too small, is it too full, or do mightContain and lacking find an item too easily?
      - Compare shapeFor(100, 0.01) with S1 and S2. Then look at the positions (F1), and at how many must be set (F3).
      - 100 items need 959 bits and 7 hashes. Each item sets 7 positions, and mightContain is true only if all 7 are set.
  the-estimate-is-near:
    says: the estimate is near the true count
    with: [digest]
    dependsOn: [D4, H1, H2, H3.the-higher-rank-stays, E1, E2, E3.the-registers-of-now, E3.large-counts,
      M2, M3.false-if-it-does-not-fit]
    hints:
      - Are the registers wrong, or the number that you compute from them? Try the examples of tasks 3 and 5.
      - H1 to H3 and M2 say what the registers hold. E1 is the formula for many items, and E2 that for few. By D4, a digest
        changes no register.
      - Each register keeps the highest rank, counted after its own p bits. Compute with double, and use the empty
        registers while the raw estimate is small.
  gossip-keeps-the-count:
    says: merging sketches does not change the count
    dependsOn: [M2, M3.false-if-it-does-not-fit, E3.the-registers-of-now]
    hints:
      - The members have heard of the same items as the sketch that was given them all. What else differs?
      - add and merge must treat a register alike (H3, M2), and estimate() must use the registers as they are now (E3).
      - Both add and merge keep the higher of two ranks, even if no bit is new. Refuse a sketch with other settings (M3).
        Compute the estimate anew in each call.

# No classic mistake shows only because another task was skipped.
needs: {}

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
    symptomIn: [digest.the-next-digest-has-another-salt, digest.no-salt-ever-comes-back]
