set -uo pipefail
# VPL starts this in a jail without other submissions, where no further sandbox works: hence --unsafe below.
kit=${GOSSIP_KIT:-/opt/gossip-kit}
out=$(mktemp -d) || exit 4
trap 'rm -rf "$out"' EXIT
# The learner's files lie among those of VPL, and may be in folders.
mkdir "$out/submission" &&
  find . -samefile "$out" -prune -o -type f \( -iname '*.java' -o -iname '*.java.txt' -o -iname '*.csv' \) \
    -exec cp --parents -t "$out/submission" -- {} + || exit 4
