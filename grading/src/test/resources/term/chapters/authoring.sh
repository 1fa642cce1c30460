# A teacher makes labs.
kit course new course
step import 0 kit lab import shelf "$inputs/shelf" --course course
step import-misplaced 2 kit lab import other missing --course course
step import-grade 0 kit grade "$inputs/shelf/Shelf.java" --course course --json
step grade-tests 0 kit grade-tests "$inputs/shelf/ShelfTest.java" --lab shelf --course course --out tests
keep tests
step verify 0 kit verify --lab shelf --course course --quick
step pack 0 kit pack --lab shelf --course course
step report 0 kit report --lab shelf --course course --out report
keep report
step report-unknown-lab 2 kit report --lab nothing --out nothing
step mutants 0 kit mutants --lab versions --only a-merge-never-removes --json
for command in verify pack mutants; do
  step $command-unknown-lab 2 kit $command --lab nothing
done

kit course new second
step import-two-packages 0 kit lab import trip "$inputs/trip" --course second
note 'mutated classes' "$(grep -rhos '\(Booth\|Route\)\.java' second/labs/trip/mutants | sort -u | xargs)"

step lab-new-in-the-zip 2 kit lab new counters --class Counter --kind data
