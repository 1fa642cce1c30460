# A teacher grades a cohort, and adjusts the marks.
correct in/7001
wrong in/7002
uncompilable in/7003
correct misplaced/Desktop/final
jar cfM in/7004.zip -C misplaced .
course course 'passMark: 60'

batch() {
  kit batch in --lab versions --course course --roster roster.csv --no-mutants --jobs 1 --out grades "$@"
}

step batch 0 batch
keep grades
cp -R grades before

printf '%s\n' name,points,reason 'Priya Nair,15,oral exam' >adjust.csv
printf '%s\n' name,days 'Marta Keller,2' >late.csv
step batch-adjusted 0 batch --adjust adjust.csv --late late.csv
keep grades/{final,gradebook}.csv
step batch-remembers 0 batch
keep grades/{final,gradebook}.csv

printf '%s\n' name,days 'Marta Kelelr,0' >misspelt.csv
step batch-misspelt-name 2 batch --adjust misspelt.csv
printf '%s\n' name,days 'Xavier Dubois,0' >left.csv
step batch-learner-who-left 0 batch --adjust left.csv
step batch-misplaced 2 kit batch missing --lab versions

step compare 1 kit compare before grades
step compare-misplaced 2 kit compare before in
