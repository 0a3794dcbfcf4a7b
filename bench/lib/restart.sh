# shellcheck shell=bash
# Measures the first minute of a restarted ring, for scripts/bench --restart. Source node.sh, cluster.sh, load.sh and goals.sh
# first.

SETTLE_SECONDS=300

# Waits until all running nodes report that they have settled.
await_settled() {
  local target end=$((SECONDS + SETTLE_SECONDS))
  for target in "${targets[@]}"; do
    until curl -gsf --max-time 3 -o /dev/null "http://${target%@*}/health/settled"; do
      [ "$SECONDS" -lt "$end" ] || die "${target%@*} has not settled within $SETTLE_SECONDS s."
      sleep 0.2
    done
  done
}

# Prints the CPU time of all running nodes since their start, in seconds.
cpu_seconds() {
  local target
  for target in "${targets[@]}"; do sed 's/.*) //' "/proc/${target#*@}/stat"; done \
    | awk -v ticks="$(getconf CLK_TCK)" '{ sum += $12 + $13 } END { printf "%.1f\n", sum / ticks }'
}

# Runs a scenario on the running nodes, and keeps its table: load_to FILE SCENARIO OPTION...
load_to() {
  local table=$1 scenario=$2
  shift 2
  generate_load bench "${targets[@]/#/--node=}" ${options[@]+"${options[@]}"} "$@" "$scenario" >"$table" || die "$scenario failed; see $table"
}

restart_heading() {
  say "| tree | until settled, s | until settled, CPU s | first minute, µs/op | warm, µs/op | excess, µs/op | first minute : warm | p99 ms, first minute; warm |"
  say "|---|---|---|---|---|---|---|---|"
}

# Prints the row of the cluster in $STATE, which a command controls like scripts/dev-cluster. It reads the variables nodes,
# warm_up and options of scripts/bench: restart_row NAME COMMAND...
restart_row() {
  local name=$1 begin seconds cpu cold warm
  shift
  "$@" start "$nodes"
  require_running_nodes
  load_to "$STATE/stored.md" first-minute --set length=1s
  "$@" stop
  begin=$SECONDS
  "$@" start
  find_running_nodes
  await_settled
  seconds=$((SECONDS - begin)) cpu=$(cpu_seconds)
  load_to "$STATE/cold.md" first-minute --stored
  [ "$warm_up" = none ] || load_to "$STATE/warm-up.md" "$warm_up"
  load_to "$STATE/warm.md" later-minute --stored
  cold=$(cell "$STATE/cold.md" first-minute 'server µs/op')
  warm=$(cell "$STATE/warm.md" later-minute 'server µs/op')
  printf '| %s | %s | %s | %s | %s | %s | %s | %s; %s |\n' "$name" "$seconds" "$cpu" "$cold" "$warm" "$((cold - warm))" \
    "$(quotient "$cold" "$warm")" "$(cell "$STATE/cold.md" first-minute 'p99 ms')" "$(cell "$STATE/warm.md" later-minute 'p99 ms')"
  "$@" wipe
}
