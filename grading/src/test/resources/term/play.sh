#!/usr/bin/env bash
# Plays one chapter of the term in the current folder, which is empty: play.sh CHAPTER_FILE RECORD_FOLDER
# KIT is the unpacked zip that plays.
# A failing command outside a step ends the chapter, and fails the test.
set -eu
record=$2
inputs=$(dirname "$0")/inputs

export HOME=$PWD/home LC_ALL=C.UTF-8 TZ=UTC
export XDG_CACHE_HOME=$HOME/cache
# With this option the launchers write no class archives.
export JAVA_TOOL_OPTIONS=-XX:+UseSerialGC

kit() {
  echo "$*" >>"$record/commands"
  "$KIT/kit" "$@"
}

# step NAME EXIT_CODE COMMAND...: records the exit code and the output. EXIT_CODE is what the current kit must give, so
# that a mistake in a step cannot pass for an agreement of both kits.
step() {
  local status=0
  last_step=$record/steps/$1
  mkdir "$last_step" "$last_step/files" "$last_step/notes"
  echo "$2" >"$last_step/expected"
  ("${@:3}") </dev/null >"$last_step/stdout" 2>"$last_step/stderr" || status=$?
  echo "$status" >"$last_step/exit"
}

# keep PATH...: adds files and folders to the last step, to compare their names, fields and marks.
keep() {
  local path
  for path; do
    [ ! -e "$path" ] || cp -R --parents "$path" "$last_step/files"
  done
}

# note NAME VALUE: adds another value to the last step.
note() {
  echo "$2" >"$last_step/notes/$1"
}

# kit_until PATTERN ARGUMENTS...: stops a command that never ends, once it has printed the pattern.
kit_until() {
  local pid output
  echo "${*:2}" >>"$record/commands"
  mkfifo "$HOME/output"
  "$KIT/kit" "${@:2}" >"$HOME/output" 2>&1 &
  pid=$!
  exec {output}<"$HOME/output"
  rm "$HOME/output"
  sed "/$1/q" <&"$output"
  kill "$pid"
  wait "$pid"
}

# edit FILE SED_SCRIPT: fails if nothing changes.
edit() {
  local before
  before=$(cksum "$1")
  sed -i "$2" "$1"
  [ "$(cksum "$1")" != "$before" ]
}

# These write a submission to the lab versions into a folder.
correct() {
  mkdir -p "$1"
  cp "$inputs/VersionedRegister.java" "$1"
}

wrong() {
  correct "$1"
  edit "$1/VersionedRegister.java" '/removeIf(dot -> has(seen/d'
}

uncompilable() {
  correct "$1"
  edit "$1/VersionedRegister.java" 's/this.id = /this.unknown = /'
}

# course FOLDER SETTINGS: writes a course with these settings of the lab versions.
course() {
  mkdir -p "$1"
  echo "labs: {versions: {$2}}" >"$1/course.yaml"
}

mkdir -p "$HOME" "$record/steps"
git config --global user.name Teacher
git config --global user.email teacher@example.org
(umask 077 && echo a-secret-for-the-whole-term >seed.txt)
printf '%s\n' Name,ID 'Marta Keller,7001' 'Jonas Weber,7002' 'Priya Nair,7003' 'Tomas Novak,7004' >roster.csv

# shellcheck source=/dev/null
. "$1"
