# yaml-language-server: $schema=.course.schema.json
# The settings of your course. To change one, delete the "# " before it and edit its value.
# Then check the course: kit course check --course DIR
# The kit's page grading/docs/COURSE-YAML.md explains all keys.

# Reports and handouts show the name.
# name: Distributed Systems

# The Java release of submissions, tests, your checks and your own labs: 17, 21 or 25.
java: 25

# Each lab can have these keys:
#   deadline     a day, or a day and a time. Reports and handouts show it
#   late         what it costs to miss the deadline, such as {grace: 15m, perDay: 10%, maxDays: 3}
#   parts        the parts of the final mark, such as {code: 60, tests: 30, essay: 10}
#   java         another Java release than that of the course
#   passMark     the points that pass, from 0 to 100
#   points       what each task is worth. They must add up to 100. A task with 0 points is dropped
#   dropChecks   faulty checks that are not graded, as [TASK.CHECK]. The task's other checks share its points
#   addedRules   your own rules, as {X1: A sentence.}. Each needs a check, and a change in reference/LAB
#   hints        how many hints a report gives for a failure, from 0 to 3. Without it, learners choose
#   rules        page makes a short lab, marked by its first page alone. A lab that has one shows the setting below.
#                false gives a task all its points if its essential checks pass, and otherwise none
#   guarantees   false lets a submission pass without the lab's guarantees
#   classicMistakes   the letters of those with which nobody passes, such as [A, C]
#   maxIfNotPassed    the most that a score without a pass counts as. By default, one point below the pass mark
#   autograderPoints  what the autograder is worth on Gradescope, without your manual questions
labs:
