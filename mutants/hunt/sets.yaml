# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: one-map-of-stages
bugs:
  a-counter-stops-at-zero:
    right: "return total;"
    wrong: "return Math.max(0, total);"
  a-delta-is-the-whole-state:
    right: "next.without(known).toState()"
    wrong: "next.toState()"
  a-merge-always-brings-news:
    right: "!next.equals(known)"
    wrong: "next != known"
  a-removal-is-no-news:
    right: "!next.equals(known)"
    wrong: "next.dots.size() > known.dots.size() || !next.counts.equals(known.counts)"
  a-removal-returns-nothing:
    right: "return change(killed(element));"
    wrong: "known = killed(element);\n        return change(known);"
  an-add-changes-nothing-if-it-is-there:
    right: "Known next = killed(element);"
    wrong: "if (elements().contains(element)) {\n            return SetState.empty();\n        }\n        Known next = killed(element);"
  an-add-hides-what-it-replaced:
    right: "Known next = killed(element);"
    wrong: "known = killed(element);\n        Known next = known.copy();"
  an-add-leaves-the-old-dots:
    right: "Known next = killed(element);"
    wrong: "Known next = known.copy();"
  an-early-removal-is-forgotten:
    right: "next.dots.merge(dot, there,"
    wrong: "if (there.isEmpty() && !next.dots.containsKey(dot)) {\n            return;\n        }\n        next.dots.merge(dot, there,"
  an-empty-text-is-no-element:
    right: "last + 1), Optional.of(element))"
    wrong: "last + 1), Optional.of(element).filter(text -> !text.isEmpty()))"
  an-equal-clock-is-no-news:
    right: "other.clock().forEach("
    wrong: "if (other.clock().equals(state().clock())) {\n            return false;\n        }\n        other.clock().forEach("
  an-old-state-brings-back-the-removed:
    right: "here.isPresent() ? its : here"
    wrong: "here.equals(its) ? here : its"
  counts-are-no-news:
    right: "!next.equals(known)"
    wrong: "!next.dots.equals(known.dots)"
  merge-adds-the-counts:
    right: "\"+\" + replica, count, Math::max"
    wrong: "\"+\" + replica, count, Long::sum"
  merge-is-a-union:
    right: "here.isPresent() ? its : here"
    wrong: "here.isPresent() && its.isPresent() ? its : here"
  news-is-what-users-see:
    right: "boolean news = !next.equals(known);\n        known = next;\n        return news;"
    wrong: "Set<String> before = elements();\n        known = next;\n        return !elements().equals(before);"
  null-is-no-element:
    right: "wanted = Optional.of(element)"
    wrong: "wanted = Optional.ofNullable(element)"
  numbers-of-the-dead-are-free:
    right: "dot.replica().equals(name)"
    wrong: "dot.replica().equals(name) && known.dots.get(dot).isPresent()"
  remove-takes-only-its-own:
    right: "its.equals(wanted)"
    wrong: "its.equals(wanted) && dot.replica().equals(name)"
  replicas-share-one-count:
    right: "sign + name"
    wrong: "sign + \"total\""
  the-cloud-is-never-folded:
    right: "if (last > 0) {"
    wrong: "if (last > dots.size()) {"
  the-cloud-is-not-counted:
    right: "dot.replica().equals(name)"
    wrong: "dot.replica().equals(name) && !state().cloud().contains(dot)"
  the-dead-are-not-mentioned:
    right: "return known.toState();"
    wrong: "Known shown = known.copy();\n        shown.dots.values().removeIf(Optional::isEmpty);\n        return shown.toState();"
  the-own-count-is-not-merged:
    right: "boolean news ="
    wrong: "next.counts.compute(\"+\" + name, (key, count) -> known.counts.get(key));\n        boolean news ="
