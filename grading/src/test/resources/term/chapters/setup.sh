# A teacher sets up the kit and a course.
step help 0 kit -h
step help-lab 0 kit lab -h
step help-course 0 kit course -h
step unknown-command 2 kit garde
step doctor 0 kit doctor
step completion 0 kit completion
step labs 0 kit labs

step hidden-seed 0 kit hidden-seed --out new-seed.txt
keep new-seed.txt
step hidden-seed-twice 2 kit hidden-seed --out new-seed.txt

step course-new 0 kit course new course
keep course
step course-check 0 kit course check --course course
cp roster.csv course
step course-misplaced-roster 2 kit course check --course course
course misspelt 'pasMark: 50'
step course-misspelt-key 2 kit course check --course misspelt

step worker-wrong-queue 2 kit worker --queue not-a-url
