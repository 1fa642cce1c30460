# The card of this lab: what it asks for, what that is worth, and what learners are told of it.
# "grading/kit verify --lab @lab@" compares it with the checks, the instructions and the mutants.

id: @lab@
title: How high was the water?
hours: {pass: 1, all: 1}

# In percent of the points. A pass also needs all guarantees, and none of the classic mistakes.
passMark: 70

# 100 points. Each check has three hints, from a question to nearly the answer.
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
  items:

    highest:
      category: Core
      points: 60
      essential: a-level-is-remembered
      hints:
        a-level-is-remembered:
          - What does a member know after the first level, and what before it?
          - Read H1 again. It speaks of the time before the first level, too.
          - A field that begins with 0, and takes over a level that is higher.
        any-history:
          - Does a lower level that comes later change anything?
          - H1 asks for the highest level, not for the last one.
          - Compare each new level with the highest one so far, and keep the higher one.

    news:
      category: Safety
      points: 40
      essential: only-a-higher-level-is-news
      hints:
        only-a-higher-level-is-news:
          - Would the others learn anything from this level?
          - N1 says what news is. Is a level that comes again higher than all before?
          - Compare the level with the highest one before you remember it.
        any-history:
          - Which of the levels in this run was higher than all before it?
          - N1 holds for every level, also for one that is only 1 cm higher.
          - Compare long values, and use > and not >=. A double or an int loses digits.
        news-reaches-the-whole-group:
          - Who has not heard of the level yet, and when does the group stop talking?
          - N1 says who gets the news, and H1 what they know afterwards.
          - Send news to all members of the group, except yourself and the sender.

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
