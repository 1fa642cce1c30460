# A part has the name of a column of the marks. Each way to a mark must refuse this course.
course clash 'parts: {code: 80, comments: 20}'
uncompilable in/marta
step guard-batch 2 kit batch in --lab versions --no-mutants --course clash
step guard-course-check 2 kit course check --course clash
step guard-package 2 kit package shell --lab versions --course clash --out package
