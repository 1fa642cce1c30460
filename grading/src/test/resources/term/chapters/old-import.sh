# A teacher goes on with a lab that 1.3.0 imported.
"$OLDEST/kit" course new course
"$OLDEST/kit" lab import shelf "$inputs/shelf" --course course

grade_with() {
  cp "$inputs/shelf/Shelf.java" .
  edit Shelf.java "$1" || return 127
  kit grade Shelf.java --course course --json
}

step old-import-throws 0 grade_with 's/put(String title)/& throws Exception/'
step old-import-list 0 grade_with 's/public ArrayList/public List/'
step old-import-wrong 0 grade_with 's/return 3/return 4/'
step old-import-report 0 kit report --lab shelf --course course --out report
keep report
