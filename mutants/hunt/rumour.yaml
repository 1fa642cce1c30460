# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: takes-turns
bugs:
  a-known-cools-everything:
    right: "known.ids().contains(news.rumour.id())"
    wrong: "!known.ids().isEmpty()"
  a-late-copy-is-news:
    right: "isPresent() || clock.instant().isAfter(rumour.expires())"
    wrong: "isPresent()"
  alone-nothing-is-forgotten:
    right: "all.removeIf(news -> clock"
    wrong: "all.removeIf(news -> !peers.isEmpty() && clock"
  always-the-first-peers:
    right: "turns.remove()"
    wrong: "peers.get(next.size())"
  an-empty-answer:
    right: "rest.isEmpty() ?"
    wrong: "all.isEmpty() ?"
  an-empty-known:
    right: "!known.isEmpty()"
    wrong: "!rumours.isEmpty()"
  an-empty-push:
    right: "hot.isEmpty() ?"
    wrong: "peers.isEmpty() ?"
  answers-a-pull-with-everything:
    right: "!pull.held().contains(news.rumour.id())"
    wrong: "!pull.held().contains(news.rumour.text())"
  answers-with-the-hot-only:
    right: "news -> !pull.held()"
    wrong: "news -> news.answersLeft > 0 && !pull.held()"
  asks-only-when-nothing-is-hot:
    right: "ticksUntilPull == 0"
    wrong: "ticksUntilPull <= 0 && hot().isEmpty()"
  asks-several-at-once:
    right: "next(peers, 1)"
    wrong: "next(peers, Math.min(settings.fanout(), peers.size()))"
  asks-with-the-hot-only:
    right: "new Pull(held())"
    wrong: "new Pull(hot())"
  delivers-whatever-comes:
    right: "isPresent() || clock"
    wrong: "isPresent() && clock"
  forgets-what-has-cooled:
    right: ".forEach(news -> news.answersLeft--);"
    wrong: ".forEach(news -> news.answersLeft--);\n            all.removeIf(news -> news.answersLeft == 0);"
  hearing-it-again-heats-it:
    right: "known.add(rumour.id());"
    wrong: "known.add(rumour.id());\n                find(rumour.id()).forEach(news -> news.answersLeft = Math.max(1, news.answersLeft));"
  ignores-max-rumours:
    right: "some.limit(settings.maxRumours())"
    wrong: "some.limit(all.size())"
  known-names-all-that-is-held:
    right: "new Known(known)"
    wrong: "new Known(held())"
  learns-before-it-answers:
    right: "if (find(rumour.id()).findAny().isPresent()) {"
    wrong: "if (clock.instant().isBefore(rumour.expires())) {"
  limits-before-it-filters:
    right: "all.stream().filter(news -> !pull"
    wrong: "all.stream().limit(settings.maxRumours()).filter(news -> !pull"
  never-stops-telling:
    right: "news.answersLeft--"
    wrong: "news.answersLeft++"
  only-hot-rumours-are-known:
    right: "if (find(rumour.id()).findAny().isPresent()) {"
    wrong: "if (hot().contains(rumour.id())) {"
  only-the-first-of-a-push:
    right: "learn(rumour).forEach(actions::add);"
    wrong: "if (actions.isEmpty()) {\n                learn(rumour).forEach(actions::add);\n            }"
  own-news-is-no-news:
    right: "learn(rumour).toList()"
    wrong: "learn(rumour).skip(1).toList()"
  tells-everybody:
    right: "Math.min(settings.fanout(), peers.size())"
    wrong: "peers.size()"
  the-first-known-ends-it:
    right: "news.answersLeft--"
    wrong: "news.answersLeft = 0"
