# A teacher sets the exams.
step viva 0 kit viva "$KIT/mutants/variants/rumour/asks-first"
uncompilable in/7001
step viva-wrong-lab 2 kit viva --class in --lab versions --hidden-seed seed.txt --out viva

head -n 2 roster.csv >one.csv
step hunt 0 kit hunt exam --lab versions --roster one.csv --hidden-seed seed.txt
keep exam/private/bugs.csv
step hunt-mark 0 kit hunt exam --roster one.csv --hidden-seed seed.txt --mark in
keep exam/*.csv
step hunt-misplaced-roster 2 kit hunt other --lab versions --roster missing.csv --hidden-seed seed.txt
