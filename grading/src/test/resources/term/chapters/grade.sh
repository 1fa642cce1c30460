# A learner solves a lab.
correct marta
wrong jonas
uncompilable priya
mkdir empty

step grade-correct 0 kit grade marta --out correct
keep correct
step grade-wrong 1 kit grade jonas --json
step grade-uncompilable 3 kit grade priya --json
step grade-empty 3 kit grade empty
step grade-unknown-task 2 kit grade marta --task nothing
step replay 0 kit replay answer.an-answer-has-no-gap marta --html run.html
keep run.html
step replay-unknown 2 kit replay answer.nothing marta
step grade-tests-misplaced 3 kit grade-tests marta --lab versions
