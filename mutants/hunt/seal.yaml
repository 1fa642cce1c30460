# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: signature-first
bugs:
  a-bucket-begins-empty:
    right: "{rate, clock.millis()}"
    wrong: "{0, clock.millis()}"
  a-bucket-has-no-rim:
    right: "Math.min(rate,"
    wrong: "Math.max(0,"
  a-flood-empties-the-common-bucket:
    right: "return Verdict.TOO_MUCH;"
    wrong: "common[0] = Math.max(0, common[0] - 1);\n            return Verdict.TOO_MUCH;"
  as-old-as-allowed-is-stale:
    right: "compareTo(config.maxAge()) > 0"
    wrong: "compareTo(config.maxAge()) >= 0"
  asks-for-the-signature-first:
    right: "return Verdict.REPLAYED;"
    wrong: "return genuine ? Verdict.REPLAYED : Verdict.FORGED;"
  begins-at-one:
    right: "next == null ? now : next"
    wrong: "next == null ? 1 : next"
  forgeries-are-free:
    right: "own[0]--;"
    wrong: "if (!genuine) {\n            return Verdict.FORGED;\n        }\n        own[0]--;"
  fractions-are-lost:
    right: "(clock.millis() - level[1]) / SECOND_MILLIS * rate"
    wrong: "Math.floor((clock.millis() - level[1]) / SECOND_MILLIS * rate)"
  fresh-is-enough:
    right: "numbers.getOrDefault(message.origin(),"
    wrong: "numbers.getOrDefault(keys.self(),"
  its-own-messages-are-news:
    right: "message.origin().equals(keys.self())"
    wrong: "message.origin().equals(config.cluster())"
  leaves-the-cluster-out:
    right: "Bytes.utf8(config.cluster())"
    wrong: "Bytes.of()"
  lengths-of-one-byte:
    right: "field.size(), 4"
    wrong: "field.size(), 1"
  no-limit-for-all:
    right: "own[0] < 1 || common[0] < 1"
    wrong: "own[0] < 1"
  null-is-a-neighbour:
    right: "Objects.requireNonNull(from);"
    wrong: "Objects.requireNonNull(message);"
  one-limit-for-all:
    right: "own[0] < 1 || common[0] < 1"
    wrong: "common[0] < 1"
  only-rising-numbers:
    right: ">= config.window()"
    wrong: ">= 0"
  refuses-clocks-ahead:
    right: "if (Duration.between(sealed"
    wrong: "if (sealed.isAfter(clock.instant()) || Duration.between(sealed"
  remembers-forgeries:
    right: "if (genuine) {"
    wrong: "if (!accepted.contains(message.number())) {"
  strangers-are-forgers:
    right: "Verdict.STRANGER"
    wrong: "Verdict.FORGED"
  the-future-is-fresh:
    right: ".abs().compareTo"
    wrong: ".compareTo"
  the-time-is-not-signed:
    right: "message.timeMillis(), 8"
    wrong: "message.number(), 8"
  time-as-number:
    right: "next == null ? now : next"
    wrong: "next == null ? now : Math.max(now, next - 1)"
  whole-seconds:
    right: ".abs().compareTo"
    wrong: ".abs().withNanos(0).compareTo"
  window-too-long:
    right: ">= config.window()"
    wrong: "> config.window()"
  window-too-short:
    right: ">= config.window()"
    wrong: ">= config.window() - 1"
