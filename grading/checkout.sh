# Builds a checkout whose sources have changed. The script kit reads this file, and provides the other variables and
# functions that it uses. The zip and the handouts come built, and do not have it.
# shellcheck shell=bash disable=SC2034,SC2154

stamp="$target/kit.stamp"
lock="$target/kit.lock"
log="$target/kit-build.log"
lock_seconds_max=600
get_maven="install Maven, 3.10 or newer, from https://maven.apache.org/download.cgi, and add its bin folder to PATH"

# Not by gossipkit.grading.start.UpToDate, since each command would wait for one more JVM.
sources_newer_than_stamp() {
  local line place places=() tests=(-newer "$stamp" -print)
  while read -r line; do
    case "$line" in
      '' | '#'*) ;;
      '!'*) tests=(-path "$root/${line#!}" -prune -o "${tests[@]}") ;;
      *) for place in "$root"/$line; do [ ! -e "$place" ] || places+=("$place"); done ;;
    esac
  done <"$here/build-inputs.txt"
  [ -n "$(find "${places[@]}" "${tests[@]}")" ]
}

up_to_date() {
  [ -f "$jar" ] && [ -f "$stamp" ] && ! sources_newer_than_stamp
}

check_tools() {
  check_java_once
  command -v mvn >/dev/null || fail "no mvn found: $get_maven"
}

# Its maker died. Moved away before it is deleted: only one of several who wait succeeds. And it may be a newer lock by
# now, which is put back.
break_lock() {
  mv "$lock" "$lock.$$" 2>/dev/null || return 0
  if [ "$(cat "$lock.$$")" = "$1" ]; then rm -f "$lock.$$"; else mv "$lock.$$" "$lock"; fi
}

# Without clobbering, a file is made by one process only; in it is who made it.
acquire_lock() {
  local holder waited=0
  until (set -o noclobber && echo "$$" >"$lock") 2>/dev/null; do
    holder=$(cat "$lock" 2>/dev/null || true)
    if [ -n "$holder" ] && ! kill -0 "$holder" 2>/dev/null; then
      break_lock "$holder"
      continue
    fi
    [ "$waited" -lt "$lock_seconds_max" ] || fail "another build has been running for long; if it is not, delete $lock"
    sleep 1
    waited=$((waited + 1))
  done
  own_lock=$lock
}

# Otherwise a full or read-only disk would look like a lock that another build holds.
require_writable_target() {
  local why probe="$target/kit.probe.$$"
  if ! why=$({ mkdir -p "$target" && echo "$$" >"$probe"; } 2>&1); then
    rm -f "$probe" 2>/dev/null || true
    fail "the kit must be built first, but cannot write to $target: ${why##*: }"
  fi
  rm -f "$probe"
}

# Maven chooses a collector of its own, in .mvn/jvm.config. Other options, such as a proxy, stay.
maven() (
  for variable in $tuning; do
    export "$variable=$(sed -E 's/-XX:\+Use[A-Za-z0-9]*GC//g' <<<"${!variable}")"
  done
  [ -z "$limit" ] || export MAVEN_OPTS="${bare_java[*]:1} ${MAVEN_OPTS:-}"
  if [ -z "$tuning${MAVEN_OPTS:-}" ]; then
    # A larger heap from the start saves collections while javac runs.
    export MAVEN_OPTS="-XX:InitialRAMPercentage=5 -XX:MetaspaceSize=128m"
    ! has_huge_pages || MAVEN_OPTS+=" -XX:+UseTransparentHugePages"
  fi
  cd "$root" && mvn -q -B -Dmaven.test.skip=true -Dspotless.check.skip=true -Dzip.skip=true \
    "-Dstarter.excluded=gossipkit/exercise/**" -pl grading -am package
)

# Compiles only the labs that were edited, into the kit's jars. It declines if anything else has changed.
build_labs() {
  local status=0
  [ -f "$jar" ] && [ -f "$stamp" ] || return 1
  "${kit_java[@]}" -cp "$jar" gossipkit.grading.start.LabBuild "$root" </dev/null >"$log" 2>&1 || status=$?
  if [ "$status" = 2 ]; then
    cat "$log" >&2
    fail "a lab does not compile: see above"
  fi
  [ "$status" = 0 ] && touch "$lab_edited"
}

build_all() {
  echo "Building the kit (the first time: about a minute)..." >&2 || true
  if ! maven >"$log" 2>&1; then
    cat "$log" >&2
    require_writable_target
    fail "the kit itself does not build: see above$(with_settings)"
  fi
}

build() {
  check_tools
  require_writable_target
  acquire_lock
  if ! up_to_date; then
    # Before the build: what is edited while it runs is newer.
    touch "$stamp.next"
    build_labs || build_all
    mv "$stamp.next" "$stamp"
  fi
  rm -f "$lock"
  own_lock=
}

libraries="$target/lib"
up_to_date || build
