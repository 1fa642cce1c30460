# yaml-language-server: $schema=../../../../../../../grading/schemas/lab.schema.json
# What this lab asks for, what that is worth, and what learners are told of it.
# "grading/kit verify --lab @lab@" compares it with the checks, the instructions and the mutants.

id: @lab@
title: How high was the water?
hours: {pass: 1, all: 1}

# In percent of the points. A pass also needs all guarantees, and none of the classic mistakes.
passMark: 70

# 100 points.
exercise:
  class: @Class@
  implements: gossipkit.@lab@.@Lab@
  # Optional: the methods that only read. A debugger stops in the last call of another method.
  queries: [highest]
  constructor:
    - gossipkit.net.Address
    - gossipkit.@lab@.Group
  rules:
    H1: highest() returns the highest level that the member has heard of, and 0 if there was none yet
    N1: a level that is higher than all before is sent once to each other member except its sender; nothing else is sent
  # Three hints for each demand, from a question to nearly the answer. A rule with several demands has a clause for
  # each, such as "N1.no-repeat", with its own sentence under "says".
  clauses:
    H1:
      hints:
        - What does highest() return before the first level, and after a lower level has followed a higher one?
        - H1 asks for the highest level, not for the last one.
        - Keep a long field that begins with 0, and takes over each level that is higher.
    N1:
      hints:
        - When does your class send a level, and to whom? Is an equal level news?
        - N1 says what news is, and who gets it. It holds also for a level that is only 1 cm higher.
        - Compare long values with >, before you store the level. Send it to all members, except yourself and the sender.
  items:

    highest:
      category: Core
      points: 60
      essential: a-level-is-remembered

    news:
      category: Safety
      points: 40
      essential: only-a-higher-level-is-news

# What the class is for. Each has a check of that name in Guarantees.java.
guarantees:
  all-members-learn-the-highest-level:
    says: all members learn the highest level
    hints:
      - Which level does each member hold at the end, and which levels has it heard of?
      - Read H1 again. Levels come in any order, and the highest need not be the last.
      - Keep the highest level so far, and replace it only by a higher one.

# Any one of them means "not passed".
classicMistakes:
  A:
    name: everything is news
    rule: N1
    checks: [news.only-a-higher-level-is-news]
