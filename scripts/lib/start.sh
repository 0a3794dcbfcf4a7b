# shellcheck shell=bash
# Functions that start the process of a node, and wait for it. node.sh sources this file.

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
  if has_archive; then JVM_FLAGS+=("-XX:AOTCache=$(archive)" '-Xlog:aot*=off' '-Xlog:cds*=off'); fi
  # In Linux's batch policy, a thread that wakes up does not interrupt another one; docs/develop/decisions/0024.
  local policy=()
  if chrt -b 0 true 2>/dev/null; then policy=(chrt -b 0); fi
  # The node shows commands that work when an operator copies them.
  local launcher=("-Dgramme.launcher.program=$(command_name)" "-Dgramme.launcher.default-run=$(absolute "$(default_run)")")
  launcher+=("-Dgramme.launcher.host-name=$HOSTNAME")
  NODE_COMMAND=(${policy[@]+"${policy[@]}"} "$JAVA" "${logging[@]}" "${JVM_FLAGS[@]}" "-Dconfig.file=$config" "${launcher[@]}" "$@" \
    -cp "$DIST/lib/*" "$MAIN_CLASS")
}

# Starts the JVM of a node with JAVA, DIST and JVM_FLAGS, and does not wait: launch RUN_DIR CONFIG_FILE [-Dkey=value...]
launch() {
  local run=$1 config=$2
  shift 2
  # Logback cannot escape a percent sign in the name of a log. The node runs in $ROOT, so a relative path avoids one there.
  local logs=${run#"$ROOT"/}
  case $logs in *%*) die "Logback cannot write to $run, because the path contains a percent sign. Use another run directory." 2 ;; esac
  # These are defaults. They precede the options of the operator, and the node prefers its configuration file.
  JVM_FLAGS=(-Dgramme.log.to=file "-Dgramme.log.dir=$logs" "-Dgramme.launcher.log-dir=$logs" "${JVM_FLAGS[@]}")
  node_command "$config" "-Dgramme.run-dir=$run" "$@"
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
  chmod go+r "$1/address" "$1"/tls-{dir,ca,certificate} 2>/dev/null || true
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
      complain "The node at $address runs, but its certificate is not valid: $(cat "$run/tls-dir")/$(cat "$run/tls-certificate"). No ring was created."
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
      complain "It still runs, and may need more time on a busy machine. Its log is $run/gramme.log"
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

# Waits until a node is ready, and prints its reasons when they change: await_ready RUN_DIR SECONDS [TEXT]
# Fails if the node ends, or after this time. Returns 3 at once if a reason contains TEXT.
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
    if [[ -n ${3:-} && $now == *"$3"* ]]; then return 3; fi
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
