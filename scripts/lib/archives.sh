# shellcheck shell=bash
# Functions that create and check the class archives, with which JVMs start faster. node.sh sources this file.

TRAINING_CLASS=io.gramme.process.TrainingRun
COMMAND_TRAINING_CLASS=io.gramme.cli.CommandTraining

# Prints the path of the class archive. It contains the classes of a node as this JVM stores them in memory, so that nodes
# start faster; docs/develop/decisions/0021.
archive() { say "$DIST/node-$JAVA_RELEASE.jsa"; }

# Whether a class archive belongs to the current jars. The JVM compares only their sizes and modification times, and all
# builds set the same modification time. This function compares the times at which the files changed on this disk.
is_current() {
  local changed
  [ -s "$1" ] || return 1
  changed=$(find "$DIST/lib" -cnewer "$1" 2>/dev/null) || return 1
  [ -z "$changed" ]
}

# Prints the size of a class archive, and the options with which this script creates one: archive_label FILE
archive_label() {
  local JVM_FLAGS
  common_flags
  say "$(($(wc -c <"$1"))) ${JVM_FLAGS[*]}"
}

# Whether a complete class archive exists. The JVM ignores an archive of another JVM, but it crashes on an incomplete one,
# for example after a power failure. A file beside the archive therefore contains its label.
has_archive() {
  local archive label
  archive=$(archive)
  is_current "$archive" || return 1
  label=$(cat "${archive%.jsa}.size" 2>/dev/null) && [ "$(archive_label "$archive")" = "$label" ]
}

# Creates the class archive: a separate process runs the first seconds of a node, and for profiles thousands of requests.
# The archive gets its name when it is complete. Callers can ignore a failure, because only the start time depends on it:
# make_archive [COMMAND PREFIX...]
make_archive() {
  local archive unfinished folder code=0
  archive=$(archive)
  unfinished=$archive.$BASHPID
  common_flags
  folder=$(mktemp -d "${TMPDIR:-/tmp}/gramme-training.XXXXXX") || return 1
  say 1 >"$folder/begun"
  find "$DIST" -maxdepth 1 -name 'node-*.jsa.*' -mmin +10 -delete 2>/dev/null || true
  # Other scripts see this file, and do not create the archive too.
  if ! : 2>/dev/null >"$unfinished"; then rm -rf "$folder"; return 1; fi
  "$@" "$JAVA" "${JVM_FLAGS[@]}" -Xmx512m -XX:+UseG1GC "-XX:AOTCacheOutput=$unfinished" \
    -Xlog:disable "-Dlogback.configurationFile=$ROOT/conf/logback.xml" \
    -Dgramme.log.to=file "-Dgramme.log.dir=$folder" "-Djava.io.tmpdir=$folder" \
    -cp "$DIST/lib/*" "$TRAINING_CLASS" "$folder" </dev/null >"$folder/out.log" 2>&1 || code=$?
  if [ "$code" -ne 0 ]; then
    complain "The class archive was not created, so nodes start more slowly. The end of the log:"
    tail -n 12 "$folder/gramme.log" "$folder/out.log" 2>/dev/null | sed 's/^/  /' >&2
  fi
  # If a build has replaced jars since the start, the archive does not contain them.
  if [ "$code" -eq 0 ] && [ -s "$unfinished" ] && is_current "$folder/begun"; then
    # The content must be on disk before the name. Some versions of sync do not accept a file.
    sync "$unfinished" 2>/dev/null || true
    if archive_label "$unfinished" >"${archive%.jsa}.size"; then mv -f "$unfinished" "$archive" || code=1; else code=1; fi
  else
    code=1
  fi
  rm -rf "$unfinished" "$unfinished.config" "$folder"
  return "$code"
}

# Whether a process creates a class archive now.
is_archive_begun() { [ -n "$(find "$DIST" -maxdepth 1 -name '*.jsa.*' -mmin -10 2>/dev/null | head -n 1)" ]; }

# Runs a function that creates archives in the background, unless the distribution is read-only or another process creates
# one: in_background FUNCTION. The file $BACKGROUND exists meanwhile. The work continues only while that file is empty.
in_background() {
  local BACKGROUND=$DIST/background.jsa.$$
  if is_archive_begun || ! : 2>/dev/null >"$BACKGROUND"; then return 0; fi
  (
    trap '' HUP
    "$1" while_wanted || true
    rm -f "$BACKGROUND"
  ) </dev/null >/dev/null 2>&1 &
}

is_wanted() { [ -e "$BACKGROUND" ] && [ ! -s "$BACKGROUND" ]; }

# Runs a JVM of in_background at the lowest priority, and kills it after end_background: while_wanted COMMAND...
while_wanted() {
  local pid
  is_wanted || return 1
  # It gets its own process group, because the JVM writes the archive in a second process.
  set -m
  nice -n 19 "$@" &
  pid=$!
  set +m
  while kill -0 "$pid" 2>/dev/null; do
    if ! is_wanted; then kill -KILL -- "-$pid" || true; break; fi
    sleep 0.2
  done
  wait "$pid"
}

# Ends the work of in_background, and waits for that. The next start begins it again. After a crash, only its file is left.
end_background() {
  local file tries
  for file in "$(distribution)"/background.jsa.*; do
    [ -w "$file" ] || continue
    say stop >"$file"
    for ((tries = 0; tries < 50; tries++)); do if [ -e "$file" ]; then sleep 0.1; fi; done
    rm -f "$file" 2>/dev/null || true
  done
}

# Creates the archives of nodes and of commands, if they are missing: make_archives [COMMAND PREFIX...]
make_archives() {
  has_archive || make_archive "$@" || true
  is_current "$(command_archive)" || make_command_archive "$@"
}

make_archives_in_background() {
  if ! has_archive || ! is_current "$(command_archive)"; then in_background make_archives; fi
}

# The command line runs for less than a second, so a fast start matters more than fast code. -Xlog:disable hides the JVM's
# warning about an outdated class archive, which it ignores.
CLI_FLAGS=(-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xshare:auto -Xlog:disable "${NATIVE_ACCESS[@]}")

# Prints the path of the class archive for the command line.
command_archive() { say "$DIST/cli-$JAVA_RELEASE.jsa"; }

# Creates it: make_command_archive [COMMAND PREFIX...]. One process lists the classes of the usual commands, another one
# writes them. An archive that a process writes at its end would lack those of the parser, whose format is too old.
make_command_archive() {
  local archive unfinished code=0
  archive=$(command_archive)
  unfinished=$archive.$BASHPID
  find "$DIST" -maxdepth 1 -name 'cli-*.jsa.*' -mmin +10 -delete 2>/dev/null || true
  : 2>/dev/null >"$unfinished" || return 1
  {
    "$@" "$JAVA" "${CLI_FLAGS[@]}" "-XX:DumpLoadedClassList=$unfinished.list" -cp "$DIST/lib/*" "$COMMAND_TRAINING_CLASS" \
      && "$@" "$JAVA" "${CLI_FLAGS[@]}" -XX:-UseSerialGC -XX:+UseG1GC -Xshare:dump "-XX:SharedClassListFile=$unfinished.list" \
        "-XX:SharedArchiveFile=$unfinished" -cp "$DIST/lib/*" \
      && [ -s "$unfinished" ] && mv -f "$unfinished" "$archive"
  } </dev/null >/dev/null 2>&1 || code=1
  rm -f "$unfinished" "$unfinished.list"
  return "$code"
}
