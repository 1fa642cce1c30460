#!/usr/bin/env bash
# Moodle's VPL runs this for "Evaluate", and then the vpl_execution that it leaves: the report as a comment, and the
# grade. A line of the report begins with ">", so that nothing in it is taken for a grade.

# VPL stores the printed grade as it is, so the score is scaled to the range of the activity, which this file has.
# shellcheck source=/dev/null
[ ! -f vpl_environment.sh ] || . ./vpl_environment.sh
printf '#!/usr/bin/env bash\nlowest=%q\nhighest=%q\n' "${VPL_GRADEMIN:-0}" "${VPL_GRADEMAX:-}" >vpl_execution || exit 4

cat >>vpl_execution <<'END' || exit 4
@submission@

comment() {
  printf '<|--\n%b' "$1"
  sed 's/^/>/' "$2"
  echo '--|>'
}

fail() {
  comment '-The grader itself failed. That is not your fault: tell your teacher.\n' "$out/log"
  exit 4
}

field() {
  sed -n "s/^  \"$1\" *: *\"\{0,1\}\([A-Z_0-9.]*\).*/\1/p" "$report"
}

# The jail server may still have the kit of a release that writes no mark.
mark() {
  cat "$out/grade/mark.txt" 2>/dev/null || field score
}

scaled() {
  LC_ALL=C awk -v score="$(mark)" -v full="$(field maxScore)" -v low="${lowest//,/}" -v high="${highest//,/}" '
    BEGIN {
      if (high == "") high = full
      if (score == "" || full + 0 <= 0 || high + 0 <= low + 0) exit 1
      grade = sprintf("%.5f", low + (high - low) * score / full)
      sub(/0+$/, "", grade)
      sub(/\.$/, ".0", grade)
      print grade
    }'
}

GOSSIPKIT_MARK=yes "$kit/grade.sh" "$out/submission" "$out/grade" --unsafe >"$out/log" 2>&1
status=$?
report=$out/grade/report.json
# The grade of a lab in which learners write only tests.
[ ! -f "$out/grade/tests.json" ] || report=$out/grade/tests.json
case $status in
  0 | 1 | 3) [ -f "$report" ] || fail ;;
  *) fail ;;
esac

case "$(field verdict)" in
  GRADED | NOT_COMPILED | NOT_FOUND | FORBIDDEN) ;;
  *)
    comment '-There is no grade for this submission.\n' "$out/grade/report.txt"
    exit 0
    ;;
esac

if ! grade=$(scaled); then
  echo "The score cannot be scaled to the grades of this activity, which go from $lowest to $highest." >"$out/log"
  fail
fi
comment 'This grade is before lateness.\n' "$out/grade/report.txt"
echo "Grade :=>> $grade"
END
chmod +x vpl_execution || exit 4
