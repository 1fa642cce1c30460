#!/usr/bin/env bash
# Grades one submission, a folder, zip or .java file, and writes the reports to a folder:
#   grade.sh SUBMISSION OUT [OPTIONS OF KIT GRADE]
# It needs a JDK, @java@ or newer, and neither Maven nor a network. Exit status: as of kit grade (0 passed, 1 not passed,
# 3 not gradable, 2 wrong usage, 4 the grader or the machine failed).
set -uo pipefail

fail() {
  echo "grade.sh: $1" >&2
  exit 4
}

# Others can read the environment that a process began with: this script begins again, with the secret in a pipe.
if [ -n "${GOSSIPKIT_HIDDEN_SEED+set}" ]; then
  export -n GOSSIPKIT_HIDDEN_SEED
  exec 9< <(printf '%s' "$GOSSIPKIT_HIDDEN_SEED") || fail "the hidden seed cannot be passed on"
  GOSSIPKIT_SEED_PIPE=/dev/fd/9 exec "$BASH" "${BASH_SOURCE[0]}" "$@"
fi
export -n GOSSIPKIT_SEED_PIPE

if [ $# -lt 2 ]; then
  echo "usage: grade.sh SUBMISSION OUT [OPTIONS OF KIT GRADE]" >&2
  exit 2
fi
submission=$1
out=$2
shift 2

here=$(CDPATH='' cd "$(dirname "${BASH_SOURCE[0]}")" && pwd -P) || fail "its own folder cannot be read"
get_jdk="install a JDK, @java@ or newer, from https://adoptium.net, and put its bin folder first in PATH"
command -v java >/dev/null || fail "no java found: $get_jdk"

# In the locale C, which containers have, or in one that is not installed, Java cannot open a path with an umlaut.
if [ "$(LC_ALL=C.UTF-8 locale charmap 2>&1)" = UTF-8 ] || [ "$(locale charmap 2>&1)" != UTF-8 ]; then
  { export LC_ALL=C.UTF-8; } 2>/dev/null
fi

flags=("@$here/grading/jvm/common.args")
case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
  *-X* | *@*) ;; # The platform's own tuning may clash with these.
  *) flags+=("@$here/grading/jvm/memory.args") ;;
esac
if [ -e "$here/hidden-seed" ]; then
  flags+=("-Dgossipkit.hiddenSeed=$here/hidden-seed")
elif [ -n "${GOSSIPKIT_SEED_PIPE:-}" ]; then
  flags+=("-Dgossipkit.hiddenSeed=$GOSSIPKIT_SEED_PIPE")
fi
if [[ "${TMPDIR:-}" == /* && "$TMPDIR" != *:* && -d "$TMPDIR" && -w "$TMPDIR" ]]; then
  flags+=("-Djava.io.tmpdir=$TMPDIR")
fi

# The scripts for platforms ask for the course's mark beside the code's score.
command=grade
[ -z "${GOSSIPKIT_MARK:-}" ] || command=mark

# A JVM that cannot start, or that dies, ends with status 1 too. So the kit adds 100 to its own statuses but 0.
java "${flags[@]}" -Dgossipkit.statusOffset=100 \
  -Dfile.encoding=UTF-8 -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8 \
  "-Dgossipkit.home=$here" -cp "$here/grading/lib/*" gossipkit.grading.cli.Kit \
  "$command" "$submission" --isolation process --out "$out" "$@"
status=$?
case "$status" in
  0 | 129 | 130 | 143) exit "$status" ;;
  10[1-4]) exit $((status - 100)) ;;
  *) fail "Java ended with exit code $status before the kit had a result. It may lack memory. If it is too old, $get_jdk" ;;
esac
