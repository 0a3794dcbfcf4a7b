# shellcheck shell=bash
# Functions that the scripts share. They find Java and the distribution, and start and watch the process of a node.
#
# The run directory of a node contains:
#   pid       process id of the JVM
#   address   host:port of the HTTP server; the node writes it after it has checked its settings
#   tls-dir   folder with its certificate, if it has one;  data-dir  its data directory; the node writes them
#   warning   warnings for the operator, one per line; the node writes it
#   error     the reason why the node did not start, in one line; the node writes it
#   options   options of scripts/gramme start, which the next start repeats
#   out.log   output of the JVM;  gramme.log  log of the node

NO_REASON='gives no reason'
MAIN_CLASS=io.gramme.http.app.Main
ADMIN_CLASS=io.gramme.cli.Gramme
TRAINING_CLASS=io.gramme.http.app.TrainingRun
COMMAND_TRAINING_CLASS=io.gramme.cli.CommandTraining

say() { printf '%s\n' "$*"; }
complain() { printf '%s\n' "$*" >&2; }
die() { complain "$1"; exit "${2:-1}"; }

# Root of the distribution or source tree that contains this script.
ROOT=$(CDPATH='' cd "${BASH_SOURCE[0]%/*}/../.." && pwd -P)

# shellcheck source=scripts/lib/text.sh
. "$ROOT/scripts/lib/text.sh"
# shellcheck source=scripts/lib/memory.sh
. "$ROOT/scripts/lib/memory.sh"

absolute() { case $1 in /*) say "$1" ;; *) say "$PWD/$1" ;; esac; }

is_source_tree() { [ -f "$ROOT/pom.xml" ] && [ ! -d "$ROOT/lib" ]; }

# Prints the directory that contains lib/: this distribution, or the one that the build created, if it exists.
distribution() {
  if ! is_source_tree; then say "$ROOT"; return; fi
  local dir
  for dir in "$ROOT"/api-http/target/gramme-*/; do
    if [ -d "$dir/lib" ]; then say "${dir%/}"; return; fi
  done
}

require_distribution() {
  DIST=$(distribution)
  [ -n "$DIST" ] || die "This source tree is not built. Run in $ROOT: mvn -DskipTests package" 2
  [ -d "$DIST/lib" ] || die "$DIST contains no lib/. Unpack the distribution again." 2
  # Java separates the entries of a class path by colons, and has no way to quote one.
  case $DIST in *:*) die "Java cannot load classes from $DIST: the path contains a colon. Move the directory." 2 ;; esac
}

find_java() {
  if [ -n "${JAVA_HOME:-}" ]; then
    JAVA=$JAVA_HOME/bin/java
    JAVA=$(absolute "$JAVA")
    [ -x "$JAVA" ] || die "JAVA_HOME is $JAVA_HOME, which contains no bin/java. Set it to a JDK or JRE, 17 or newer." 2
  else
    JAVA=$(command -v java || true)
    [ -n "$JAVA" ] || die "Java is not installed. Install a JDK or JRE, 17 or newer, or set JAVA_HOME." 2
  fi
  # The file "release" of a JDK contains its version. "java -version" would start a JVM. Each command of an operator needs
  # the version, so this function starts as few processes as possible.
  local quoted='' release line
  release=$(readlink -f "$JAVA" 2>/dev/null || say "$JAVA")
  release=${release%/*}/../release
  if [ -r "$release" ]; then
    while [ -z "$quoted" ] && IFS= read -r line; do
      case $line in JAVA_VERSION=\"*\"*) quoted=${line#*\"}; quoted=${quoted%%\"*} ;; esac
    done <"$release"
  fi
  [ -n "$quoted" ] || quoted=$("$JAVA" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p' | head -n 1)
  JAVA_RELEASE=${quoted:-unknown}
  JAVA_VERSION=${quoted#1.}
  JAVA_VERSION=${JAVA_VERSION%%[!0-9]*}
  [ "${JAVA_VERSION:-0}" -ge 17 ] || die "$JAVA is Java ${quoted:-unknown}. Gramme needs 17 or newer: install it or set JAVA_HOME." 2
}

# Whether the JVM stores profiles of the code in the class archive, and so compiles the code earlier.
stores_profiles() { [ "$JAVA_VERSION" -ge 25 ]; }

# Sets JVM_FLAGS to the options of every JVM that runs code of a node.
common_flags() {
  # With two cores or fewer, Java 17 otherwise starts a thread for each callback of a future.
  JVM_FLAGS=(-Djava.util.concurrent.ForkJoinPool.common.parallelism=4)
  if [ "$JAVA_VERSION" -ge 24 ]; then
    # Pekko and LevelDB call methods about which newer JDKs print warnings.
    JVM_FLAGS+=(--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)
  fi
  # An archive is only valid for JVMs with the same object headers.
  if stores_profiles; then JVM_FLAGS+=(-XX:+UseCompactObjectHeaders); fi
}

# Less than half of the defaults. The code of a request lies in many small methods. By default the optimizing compiler puts
# hundreds of them into one, which costs more than half of its time and makes requests no faster.
INLINING=(-XX:MaxInlineLevel=6 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000)

# Sets JVM_FLAGS to the options of every node.
launcher_flags() {
  common_flags
  # Twice the defaults of the JVM. Its optimizing compiler then compiles the code that serves requests, but not the
  # code that only starts the node; docs/decisions/0021.
  JVM_FLAGS+=(-XX:Tier4InvocationThreshold=10000 -XX:Tier4MinInvocationThreshold=1200
    -XX:Tier4CompileThreshold=30000 -XX:Tier4BackEdgeThreshold=80000)
  JVM_FLAGS+=("${INLINING[@]}")
  if [ "$JAVA_VERSION" -ge 21 ] && ! stores_profiles; then
    JVM_FLAGS+=(-XX:+UseZGC)
    # Since Java 24, ZGC is always generational, and the option does not exist.
    [ "$JAVA_VERSION" -ge 24 ] || JVM_FLAGS+=(-XX:+ZGenerational)
  else
    # By default, a small heap has regions of 1 MiB. A value of 1 MiB then takes two whole regions.
    JVM_FLAGS+=(-XX:G1HeapRegionSize=4m)
    # The processor then translates fewer addresses; docs/decisions/0026.
    if grep -qsE '\[(always|madvise)\]' /sys/kernel/mm/transparent_hugepage/enabled; then
      JVM_FLAGS+=(-XX:+UseTransparentHugePages)
    fi
  fi
}

# Prints the path of the class archive. It contains the classes of a node as this JVM stores them in memory, so that nodes
# start faster; docs/decisions/0021.
archive() { say "$DIST/node-$JAVA_RELEASE.jsa"; }

# Whether a class archive belongs to the current jars. The JVM compares only their sizes and modification times, and all
# builds set the same modification time. This function compares the times at which the files changed on this disk.
is_current() {
  local changed
  [ -s "$1" ] || return 1
  changed=$(find "$DIST/lib" -cnewer "$1" 2>/dev/null) || return 1
  [ -z "$changed" ]
}

# Whether a complete class archive exists. The JVM ignores an archive of another JVM, but it crashes on an incomplete one,
# for example after a power failure. A file beside the archive therefore contains its size.
has_archive() {
  local archive size
  archive=$(archive)
  is_current "$archive" || return 1
  size=$(cat "${archive%.jsa}.size" 2>/dev/null) && [ "$(($(wc -c <"$archive")))" = "$size" ]
}

# Creates the class archive: a separate process runs the first seconds of a node, and for profiles thousands of requests.
# The archive gets its name when it is complete. Callers can ignore a failure, because only the start time depends on it:
# make_archive [COMMAND PREFIX...]
make_archive() {
  local archive unfinished folder recording requests=0 code=0
  archive=$(archive)
  unfinished=$archive.$BASHPID
  common_flags
  folder=$(mktemp -d "${TMPDIR:-/tmp}/gramme-training.XXXXXX") || return 1
  say 1 >"$folder/begun"
  find "$DIST" -maxdepth 1 -name 'node-*.jsa.*' -mmin +10 -delete 2>/dev/null || true
  # Other scripts see this file, and do not create the archive too.
  if ! : 2>/dev/null >"$unfinished"; then rm -rf "$folder"; return 1; fi
  recording=(-Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 "-XX:ArchiveClassesAtExit=$unfinished")
  if stores_profiles; then recording=(-Xmx512m -XX:+UseG1GC "-XX:AOTCacheOutput=$unfinished") requests=10000; fi
  "$@" "$JAVA" "${JVM_FLAGS[@]}" "${recording[@]}" -Xlog:disable "-Dlogback.configurationFile=$ROOT/conf/logback.xml" \
    -Dgramme.log.to=file "-Dgramme.log.dir=$folder" "-Djava.io.tmpdir=$folder" \
    -cp "$DIST/lib/*" "$TRAINING_CLASS" "$folder" "$requests" </dev/null >"$folder/out.log" 2>&1 || code=$?
  if [ "$code" -ne 0 ]; then
    complain "The class archive was not created, so nodes start more slowly. The end of the log:"
    tail -n 12 "$folder/gramme.log" "$folder/out.log" 2>/dev/null | sed 's/^/  /' >&2
  fi
  # If a build has replaced jars since the start, the archive does not contain them.
  if [ "$code" -eq 0 ] && [ -s "$unfinished" ] && is_current "$folder/begun"; then
    # The content must be on disk before the name. Some versions of sync do not accept a file.
    sync "$unfinished" 2>/dev/null || true
    if say "$(($(wc -c <"$unfinished")))" >"${archive%.jsa}.size"; then mv -f "$unfinished" "$archive" || code=1; else code=1; fi
  else
    code=1
  fi
  rm -rf "$unfinished" "$folder"
  return "$code"
}

# Whether a process creates a class archive now.
is_archive_begun() { [ -n "$(find "$DIST" -maxdepth 1 -name '*.jsa.*' -mmin -10 2>/dev/null | head -n 1)" ]; }

# Creates the missing class archives in the background: those of nodes and of commands. Does nothing if the distribution is
# read-only, or if another process creates an archive.
make_archives_in_background() {
  [ -w "$DIST" ] || return 0
  if has_archive && is_current "$(command_archive)"; then return 0; fi
  ! is_archive_begun || return 0
  (
    trap '' HUP
    has_archive || make_archive nice -n 19 || true
    is_current "$(command_archive)" || make_command_archive nice -n 19
  ) </dev/null >/dev/null 2>&1 &
}

# The command line runs for less than a second, so a fast start matters more than fast code. -Xlog:disable hides the JVM's
# warning about an outdated class archive, which it ignores.
CLI_FLAGS=(-Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xshare:auto -Xlog:disable)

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

require_curl() {
  command -v curl >/dev/null 2>&1 || die "curl is not installed. This script needs it to query nodes." 2
}

# Sends a GET request and prints the body, for any status: ask_node HOST:PORT PATH. Fails if the node does not respond.
# Without -g, curl reads the brackets of an IPv6 address as a list.
ask_node() { curl -gsS --max-time 3 "http://$1$2" 2>/dev/null; }

# Sends a request to the node of a run directory as its operator, and prints the body: ask_operator RUN_DIR PATH [CURL_OPTION...]
# A node with a certificate receives it over https, with the secret in its data directory.
ask_operator() { local run=$1 path=$2; shift 2; ask_operator_at "$run" "$(operator_address "$run")" "$path" "$@"; }

# The same, at one of the addresses of the node: ask_operator_at RUN_DIR ADDRESS PATH [CURL_OPTION...]
ask_operator_at() {
  local run=$1 address=$2 path=$3 port=${2##*:} folder
  shift 3
  folder=$(cat "$run/tls-dir" 2>/dev/null) || folder=''
  if [ -z "$folder" ]; then
    curl -gsS --max-time 3 "$@" "http://$address$path" 2>/dev/null
    return
  fi
  # The certificate of every node is valid for localhost. Other users can read the arguments of curl, but not its input.
  operator_login "$run" | curl -gsS --max-time 3 -K - --cacert <(text_of "$folder/ca.pem") --connect-to "localhost:$port:$address" \
    "$@" "https://localhost:$port$path" 2>/dev/null
}

# Prints the credentials of the operator as an option of curl, if this user can read them: operator_login RUN_DIR
operator_login() {
  local secret
  secret=$(cat "$(cat "$1/data-dir" 2>/dev/null)/access/operator" 2>/dev/null) || return 0
  say "user = \"operator:$secret\""
}

# Prints the address for requests under /admin and /internal, which has another port if gramme.operators.port is set:
# operator_address RUN_DIR
operator_address() {
  local address port
  address=$(node_address "$1")
  port=$(ask_operator_at "$1" "$address" /internal/self | json_field operator_port) || port=0
  case ${port:-0} in 0) say "$address" ;; *) say "${address%:*}:$port" ;; esac
}

is_ready() { curl -gsf --max-time 3 -o /dev/null "http://$1/health/ready" 2>/dev/null; }

# Prints the reasons that a node gives for not being ready.
reasons() {
  local body list='"reasons"[[:space:]]*:[[:space:]]*\[([^]]*)\]'
  if ! body=$(ask_node "$1" /health/ready); then say "does not respond yet"; return; fi
  if [[ $body =~ $list ]]; then body=${BASH_REMATCH[1]//\",\"/; }; else body=''; fi
  body=${body//\"/}
  say "${body:-$NO_REASON}"
}

# Prints why a node cannot serve all requests although it accepts them, one reason per line: limitations HOST:PORT
limitations() {
  local body list='"warnings":\["(.*)"\]'
  body=$(ask_node "$1" /health/ready) || { say "The node does not respond."; return; }
  [[ $body =~ $list ]] || return 0
  body=${BASH_REMATCH[1]//\",\"/$'\n'}
  say "$body" | sed 's/\\\(["\\]\)/\1/g'
}

# Prints the state of a running node: "ready", or "in part" or "not ready" with the reasons: readiness HOST:PORT
readiness() {
  local limits
  if ! is_ready "$1"; then say "not ready: $(reasons "$1")"; return; fi
  limits=$(limitations "$1")
  if [ -z "$limits" ]; then say ready; else say "in part: ${limits//$'\n'/ }"; fi
}

# Health checks need no credentials, so they name a setting in place of the folder of the certificate. Prints their text
# with the folder: with_folder RUN_DIR TEXT
with_folder() {
  local folder text=$2 setting="\${gramme.tls.dir}"
  folder=$(cat "$1/tls-dir" 2>/dev/null) || folder=$setting
  while [[ $text == *"$setting"* ]]; do
    printf '%s%s' "${text%%"$setting"*}" "$folder"
    text=${text#*"$setting"}
  done
  say "$text"
}

# Prints the first value of a field in JSON, which must be a word or a number.
json_field() {
  grep -o "\"$1\"[[:space:]]*:[[:space:]]*\"\{0,1\}[^\",}]*" | head -n 1 \
    | sed 's/^"[^"]*"[[:space:]]*:[[:space:]]*"\{0,1\}//'
}

# Prints the pid of the node of a run directory, and fails if it does not run. Another process can have the pid by now, so
# its option gramme.run-dir must name the same directory, by any path.
node_pid() {
  local pid run
  [ -f "$1/pid" ] || return 1
  pid=$(cat "$1/pid")
  case $pid in '' | *[!0-9]*) return 1 ;; esac
  run=$(property_of "$pid" gramme.run-dir)
  [ -n "$run" ] || return 1
  [ "$run" = "$1" ] || [ "$run" -ef "$1" ] || return 1
  say "$pid"
}

# Deletes the pid file if its process has ended: forget_pid RUN_DIR. A supervisor can have started the next node by now.
# That process is a script at first, which node_pid does not recognize.
forget_pid() { kill -0 "$(cat "$1/pid" 2>/dev/null)" 2>/dev/null || rm -f "$1/pid"; }

# Prints the value of a JVM's option -DNAME=VALUE, or nothing: property_of PID NAME
property_of() {
  local argument value=''
  while IFS= read -r argument; do case $argument in "-D$2="*) value=${argument#*=} ;; esac; done < <(arguments_of "$1")
  [ -z "$value" ] || say "$value"
}

# Prints the arguments of a process, one per line. Without /proc, a new line begins only at a dash.
arguments_of() {
  local argument
  if [ -r "/proc/$1/cmdline" ]; then while IFS= read -r -d '' argument; do say "$argument"; done 2>/dev/null <"/proc/$1/cmdline" || true
  else ps -ww -o command= -p "$1" 2>/dev/null | awk '{ gsub(/ -/, "\n-"); print }' || true; fi
}

# Whether SIGSTOP has paused a process.
is_paused() { case $(ps -o stat= -p "$1" 2>/dev/null) in T*) return 0 ;; *) return 1 ;; esac; }

# Prints the URL of the node of a run directory: node_url RUN_DIR
node_url() { if [ -s "$1/tls-dir" ]; then say "https://$(node_address "$1")"; else say "http://$(node_address "$1")"; fi; }

# Prints the run directory of commands without --run.
default_run() { if [ -n "${GRAMME_RUN:-}" ]; then say "$GRAMME_RUN"; elif is_source_tree; then say "$ROOT/target/run"; else say "$ROOT/run"; fi; }

# Prints the first word of commands for operators: "gramme" if the PATH finds this installation by that name.
command_name() {
  local command
  command=$(command -v gramme) || command=''
  if [ -n "$command" ] && [ "$command" -ef "$ROOT/scripts/gramme" ]; then say gramme; else say scripts/gramme; fi
}

node_address() { cat "$1/address" 2>/dev/null || true; }

# Deletes what an earlier node wrote for the scripts: forget_node RUN_DIR
forget_node() { rm -f "$1/address" "$1/error" "$1/warning" "$1/tls-dir" "$1/data-dir"; }

# Sets NODE_COMMAND to the command of a node's JVM, from JAVA, DIST and JVM_FLAGS: node_command CONFIG_FILE [-Dkey=value...]
node_command() {
  local config=$1
  shift
  local logging=("-Dlogback.configurationFile=$ROOT/conf/logback.xml")
  [ ! -f "${config%/*}/logback.xml" ] || logging=("-Dlogback.configurationFile=${config%/*}/logback.xml")
  add_memory_flags "$$" "$config" "$@"
  limit_allocator
  # The options of the operator can select another collector. The JVM refuses two.
  if ! [[ " ${JVM_FLAGS[*]} " =~ \ -XX:\+Use[A-Za-z0-9]+GC\  ]]; then JVM_FLAGS+=(-XX:+UseG1GC); fi
  # The JVM ignores an archive that it cannot use. The last option hides its warning.
  if has_archive; then
    if stores_profiles; then JVM_FLAGS+=("-XX:AOTCache=$(archive)" '-Xlog:aot*=off' '-Xlog:cds*=off')
    else JVM_FLAGS+=("-XX:SharedArchiveFile=$(archive)" -Xshare:auto '-Xlog:cds*=off'); fi
  fi
  # In Linux's batch policy, a thread that wakes up does not interrupt another one; docs/decisions/0024.
  local policy=()
  if chrt -b 0 true 2>/dev/null; then policy=(chrt -b 0); fi
  # The node shows commands that work when an operator copies them.
  local launcher=("-Dgramme.launcher.program=$(command_name)" "-Dgramme.launcher.default-run=$(absolute "$(default_run)")")
  NODE_COMMAND=(${policy[@]+"${policy[@]}"} "$JAVA" "${JVM_FLAGS[@]}" "${logging[@]}" "-Dconfig.file=$config" "${launcher[@]}" "$@" \
    -cp "$DIST/lib/*" "$MAIN_CLASS")
}

# Starts the JVM of a node with JAVA, DIST and JVM_FLAGS, and does not wait: launch RUN_DIR CONFIG_FILE [-Dkey=value...]
launch() {
  local run=$1 config=$2
  shift 2
  # Logback cannot escape a percent sign in the name of a log. The node runs in $ROOT, so a relative path avoids one there.
  local logs=${run#"$ROOT"/}
  case $logs in *%*) die "Logback cannot write to $run, because the path contains a percent sign. Use another run directory." 2 ;; esac
  node_command "$config" -Dgramme.log.to=file "-Dgramme.log.dir=$logs" "-Dgramme.run-dir=$run" "$@"
  forget_node "$run"
  use_utf8
  # Logs may contain keys.
  chmod go= "$run"/out.log "$run"/gramme*.log* 2>/dev/null || true
  (
    cd "$ROOT" || exit
    umask 077
    exec nohup "${NODE_COMMAND[@]}" </dev/null >"$run/out.log" 2>&1 7>&-
  ) &
  say "$!" >"$run/pid"
}

# Waits until a node has checked its settings, and fails if it ends: await_address RUN_DIR SECONDS
await_address() {
  local until=$((SECONDS + $2)) pid
  [ ! -s "$1/address" ] || return 0
  pid=$(cat "$1/pid" 2>/dev/null) || return 1
  while [ ! -s "$1/address" ]; do
    if ! kill -0 "$pid" 2>/dev/null; then explain_end "$1"; return 1; fi
    [ "$SECONDS" -lt "$until" ] || die "The node has not read its settings after $2 s; its log is $1/gramme.log"
    sleep 0.05
  done
  # Other users of this host can query the node too.
  chmod go+r "$1/address" "$1/tls-dir" 2>/dev/null || true
}

# Prints why a node ended during its start: the reason that it wrote, or the end of its log.
explain_end() {
  if [ -s "$1/error" ]; then complain "$(cat "$1/error")"; return; fi
  if [ ! -e "$1/address" ] && [ -s "$1/out.log" ]; then
    complain "Java did not start the node: $(tail -n 12 "$1/out.log")"
    return
  fi
  complain "The node ended during its start. The end of its log:"
  show_log "$1"
}

# Waits until a node responds, and creates a ring of the nodes at these addresses: create_ring RUN_DIR SECONDS ADDRESS...
# Does nothing if the node already has a ring. Fails if the node ends, because the next one may have to join another ring.
create_ring() {
  local run=$1 until=$((SECONDS + $2)) pid address members status answer code
  await_address "$run" "$2" || return 1
  pid=$(cat "$run/pid" 2>/dev/null) || return 1
  shift 2
  address=$(node_address "$run")
  members=$(printf ',"%s"' "$@")
  while :; do
    code=0
    answer=$(ask_operator "$run" /admin/ring/create --max-time 20 -w '\n%{http_code}' -H 'Content-Type: application/json' \
      -d "{\"members\":[${members#,}]}") || { code=$?; answer=''; }
    # curl rejects the certificate, and would reject it again.
    if [ "$code" = 60 ]; then
      complain "The node at $address runs, but its certificate is not valid: $(cat "$run/tls-dir")/node.pem. No ring was created."
      return 1
    fi
    status=${answer##*$'\n'}
    answer=${answer%$'\n'*}
    case $status in
      200) return 0 ;;
      409) if ask_operator "$run" /internal/self | grep -q '"ring_epoch":[1-9]'; then return 0; fi ;;
    esac
    if [ "$(node_pid "$run")" != "$pid" ]; then
      explain_end "$run"
      return 1
    fi
    if [ "$SECONDS" -ge "$until" ]; then
      complain "The node at $address did not create the ring: ${answer:-it does not respond}"
      return 1
    fi
    sleep 0.3
  done
}

# Waits until a node responds, even if it is not ready: await_answer RUN_DIR SECONDS
await_answer() {
  local run=$1 until=$((SECONDS + $2)) address
  await_address "$run" "$2" || return 1
  address=$(node_address "$run")
  while ! ask_node "$address" /health/live >/dev/null; do
    if ! node_pid "$run" >/dev/null; then explain_end "$run"; return 1; fi
    if [ "$SECONDS" -ge "$until" ]; then
      complain "The node at $address does not respond after $2 s. The end of its log:"
      show_log "$run"
      return 1
    fi
    sleep 0.3
  done
}

# Waits until a node is ready, and prints its reasons when they change: await_ready RUN_DIR SECONDS
# Fails if the node ends, or after this time.
await_ready() {
  local run=$1 until=$((SECONDS + $2)) address why='' now
  await_address "$run" "$2" || return 1
  address=$(node_address "$run")
  # The nodes that start need the processor, so each round sends one request.
  while :; do
    now=$(with_folder "$run" "$(reasons "$address")")
    if [ "$now" = "$NO_REASON" ]; then
      if is_ready "$address"; then return 0; fi
    elif [ "$now" != "$why" ]; then say "  $address: $now"; fi
    why=$now
    if ! node_pid "$run" >/dev/null; then
      explain_end "$run"
      return 1
    fi
    if [ "$SECONDS" -ge "$until" ]; then
      complain "The node at $address is not ready after $2 s: $now. It continues to start; its log is $run/gramme.log"
      return 1
    fi
    sleep 0.3
  done
}

# Waits until a node that accepts requests can serve all of them: await_serving RUN_DIR SECONDS
# Otherwise prints the reasons and fails.
await_serving() {
  local until=$((SECONDS + $2)) address limits
  address=$(node_address "$1")
  while limits=$(limitations "$address"); [ -n "$limits" ]; do
    if [ "$SECONDS" -ge "$until" ]; then
      complain "The node at $address runs, but it cannot serve all requests:"
      with_folder "$1" "$limits" | sed 's/^/  /' >&2
      return 1
    fi
    sleep 0.3
  done
}

show_log() {
  local file
  for file in "$1/gramme.log" "$1/out.log"; do
    if [ -s "$file" ]; then tail -n 12 "$file" | sed 's/^/  /' >&2; fi
  done
  complain "Logs: $1/gramme.log, $1/out.log"
}

# Waits until the node of a run directory has ended: await_end RUN_DIR SECONDS
await_end() {
  local until=$((SECONDS + $2))
  while node_pid "$1" >/dev/null; do
    [ "$SECONDS" -lt "$until" ] || return 1
    sleep 0.1
  done
}
