# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: words-and-counts
bugs:
  answers-with-its-own-salt:
    right: "hasher.hash(digest.salt(), item)"
    wrong: "hasher.hash(settings.salt(), item)"
  any-salt-fits:
    right: "fits &= filter.salt() == settings.salt();\n        fits &="
    wrong: "fits &="
  counts-only-what-looks-new:
    right: "int p = settings.precision();"
    wrong: "if (mightContain(item)) {\n            return;\n        }\n        int p = settings.precision();"
  digest-adds-its-items:
    right: "hasher.hash(salt, item)));"
    wrong: "hasher.hash(salt, item)));\n            add(item);"
  divides-by-no-zeros:
    right: "z > 0 && perRegister"
    wrong: "z >= 0 && perRegister"
  equal-bytes-fit:
    right: "filter.shape().equals(settings.shape())"
    wrong: "filter.shape().bytes() == settings.shape().bytes()\n                && filter.shape().hashes() == settings.shape().hashes()"
  estimate-is-cut-off:
    right: "(long) Math.rint(count())"
    wrong: "(long) count()"
  half-a-hash:
    right: "Long.remainderUnsigned(hash.first(), shape.bits())"
    wrong: "(hash.first() & Integer.MAX_VALUE) % shape.bits()"
  hashes-rounded-up:
    right: "Math.rint(best)"
    wrong: "Math.ceil(best)"
  int-shift:
    right: "1.0 / (1L << rank)"
    wrong: "1.0 / (1 << rank)"
  merge-adds-up:
    right: "raise(register++, given);"
    wrong: "raise(register, given + raised.getOrDefault(register++, 0));"
  merge-ors-the-ranks:
    right: "raise(register++, given);"
    wrong: "raise(register, given | raised.getOrDefault(register++, 0));"
  merge-xors:
    right: "words[word] |= theirs[word];"
    wrong: "words[word] ^= theirs[word];"
  no-items-no-bits:
    right: "items == 0 ? 1 : items"
    wrong: "Math.abs(items)"
  no-small-range:
    right: "z > 0 && perRegister <= 2.5"
    wrong: "z > 0 && perRegister * r <= 2.5"
  one-alpha:
    right: "r == 16 ? 0.673 : r == 32 ? 0.697 : r == 64 ? 0.709 : 0.7213"
    wrong: "0.7213"
  one-bit-is-enough:
    right: "item))) == 0;"
    wrong: "item))) < settings.shape().hashes();"
  positions-are-chars:
    right: "stops[stop] = (int) at;"
    wrong: "stops[stop] = (char) at;"
  rank-counts-the-register-bits:
    right: "int rank = 1;"
    wrong: "int rank = p + 1;"
  same-salt:
    right: "nextSalt = salt * 6364136223846793005L + 1442695040888963407L;"
    wrong: "nextSalt = settings.salt() * 6364136223846793005L - 42;"
  signed-remainder:
    right: "Long.remainderUnsigned(hash.first(), shape.bits())"
    wrong: "Math.floorMod(hash.first(), shape.bits())"
  signed-shift:
    right: "hash.first() >>> (64 - p)"
    wrong: "hash.first() >> (64 - p)"
  size-overflows:
    right: "Math.min((long) Math.ceil"
    wrong: "Math.min((int) (long) Math.ceil"
  stale-estimate:
    right: "}\n            estimated = null;"
    wrong: "}"
  step-may-be-zero:
    right: "shape.bits() - 1) + 1"
    wrong: "shape.bits())"
  whole-bits-per-item:
    right: "Math.log(2) * m / n"
    wrong: "m / n * Math.log(2)"
