# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: compares-first
bugs:
  a-delete-answers-nothing-new:
    right: "return next(seen, Map.of());"
    wrong: "next(seen, Map.of());\n        return seen;"
  a-merge-never-removes:
    right: "now = other;"
    wrong: "Map<Dot, Bytes> values = unknownTo(now.context(), other.values());\n            values.putAll(now.values());\n            now = new RegisterState(other.context(), values);"
  a-null-state-is-no-news:
    right: "compare(now.context(), other.context())"
    wrong: "other == null ? Order.EQUAL : compare(now.context(), other.context())"
  absent-is-not-zero:
    right: "both.equals(right)"
    wrong: "both.equals(right) && left.vector().size() == right.vector().size()"
  an-empty-value-is-a-deletion:
    right: "Map.of(name, Objects.requireNonNull(value))"
    wrong: "value.size() == 0 ? Map.of() : Map.of(name, value)"
  an-equal-write-changes-nothing:
    right: "return next(seen, Map.of(name,"
    wrong: "if (now.values().containsValue(value)) {\n            return Objects.requireNonNull(seen);\n        }\n        return next(seen, Map.of(name,"
  answer-leaps-over-a-gap:
    right: "seen.upTo(name) == number - 1"
    wrong: "seen.upTo(name) <= number - 1"
  answers-with-all-it-knows:
    right: "? both(seen, event) : seen"
    wrong: "? both(seen, event) : now.context()"
  blind-write-overwrites:
    right: "unknownTo(seen, now.values())"
    wrong: "unknownTo(seen.vector().isEmpty() ? now.context() : seen, now.values())"
  delete-forgets-the-context:
    right: "both(both(now.context(), seen), event)"
    wrong: "values.isEmpty() ? Context.empty() : both(both(now.context(), seen), event)"
  delete-is-no-event:
    right: "return next(seen, Map.of());"
    wrong: "now = new RegisterState(both(now.context(), seen), unknownTo(seen, now.values()));\n        return seen;"
  delete-removes-everything:
    right: "unknownTo(seen, now.values())"
    wrong: "unknownTo(written.isEmpty() ? now.context() : seen, now.values())"
  equal-values-are-one:
    right: "List.copyOf(now.values().values())"
    wrong: "List.copyOf(new HashSet<>(now.values().values()))"
  last-writer-wins:
    right: "unknownTo(seen, now.values())"
    wrong: "unknownTo(now.context(), now.values())"
  merge-drops-what-both-hold:
    right: "values.keySet().retainAll(other.values().keySet());"
    wrong: "values.keySet().removeIf(dot -> dot.number() <= other.context().upTo(dot.replica()));"
  merge-keeps-everything:
    right: "values.keySet().retainAll(other.values().keySet());"
    wrong: "values.putAll(other.values());"
  nothing-is-ever-replaced:
    right: "unknownTo(seen, now.values())"
    wrong: "new HashMap<>(now.values())"
  nothing-to-delete-is-no-event:
    right: "return next(seen, Map.of());"
    wrong: "return now.values().isEmpty() ? Objects.requireNonNull(seen) : next(seen, Map.of());"
  number-from-the-client:
    right: "Math.max(now.context().upTo(name), seen.upTo(name))"
    wrong: "seen.upTo(name)"
  old-states-revive-the-dead:
    right: "unknownTo(now.context(), other.values())"
    wrong: "other.values()"
  one-clock-for-all:
    right: "unknownTo(seen, now.values())"
    wrong: "unknownTo(both(seen, now.context()).equals(seen) ? seen : Context.empty(), now.values())"
  seen-is-not-learnt:
    right: "both(both(now.context(), seen), event)"
    wrong: "both(now.context(), event)"
  the-answer-is-the-event-alone:
    right: "? both(seen, event) : seen"
    wrong: "? event : seen"
  the-answer-is-what-was-seen:
    right: "== number - 1"
    wrong: "== number"
