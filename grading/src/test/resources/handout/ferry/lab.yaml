# The classified tests are those of last year's exam.
id: ferry
title: Fares & tickets
passMark: 50
exercise:
  class: Fare
  imported:
    files:
      learner: [solution/src/ferry/Fare.java]
      given: [solution/src/ferry/Prices.java, task.html]
      tests: [tests]
      private: [tests/ferry/ClassifiedTest.java, tests/data/classified.txt]
    hidden: ['ferry.Fares#classifiedAge']
    resources: [tests/data]
    leftOut: [fares.disputed, seniors.classified-draft]
  items:
    fares:
      class: ferry.Fares
      category: Core
      points: 40
      weights: {adult: 1, child: 1, classified-age: 1}
      byRow: {classified-age: 1}
      hints:
        child: [Who pays half?]
        classified-age: [A classified hint.]
    seniors:
      class: ferry.ClassifiedTest
      category: Core
      points: 60
      essential: classified-senior
