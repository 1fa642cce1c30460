# The bugs that kit hunt deals out. Each has the id of a mutant, a text that occurs once in the variant, and what
# stands there instead.
variant: keeps-all
bugs:
  @lab@-everything-is-news:
    right: "highest() != before"
    wrong: "highest() >= before"
  @lab@-the-last-level-counts:
    right: "Collections.max(levels)"
    wrong: "levels.get(levels.size() - 1)"
