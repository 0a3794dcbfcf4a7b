# shellcheck shell=bash
# Measures the cleanup of a ring, for scripts/bench --expiry, --lifetime and --handoff. Source the files of that script first.
# shellcheck disable=SC2154 # require_running_nodes sets targets, and scripts/bench its arguments.

# shellcheck disable=SC2034 # scripts/bench passes it to the nodes.
SHORT_DELAYS="-Dgramme.expiry.margin=2s -Dgramme.expiry.scan-every=5s -Dgramme.tombstones.grace=10s \
-Dgramme.tombstones.reap-delay=5s -Dgramme.tombstones.scan-every=5s"

# Prints the sum of the samples of all nodes whose name and labels match: metric_sum PATTERN
metric_sum() {
  local target
  for target in "${targets[@]}"; do curl -gsf --max-time 60 --retry 5 "http://${target%@*}/metrics"; done \
    | awk -v pattern="^gramme_$1" '$1 ~ pattern { sum += $2 } END { printf "%.0f\n", sum }'
}

# Writes new keys to some nodes until the load ends: write_new_keys SCENARIO NODE...
write_new_keys() {
  local scenario=$1
  shift
  generate_load bench "${@/#/--node=}" ${options[@]+"${options[@]}"} --set keys=1 --set length=1s "$scenario" >/dev/null
  exec_load bench "${@/#/--node=}" ${options[@]+"${options[@]}"} --stored "$scenario" >&2 &
  loads=("$!")
}

end_load() {
  kill "${loads[@]}" || die "The load has ended early."
  wait "${loads[@]}" || true
  loads=()
}

# Prints the time and the totals of all nodes: writes, expired values, reaped tombstones, and KiB of memory and disk.
cleanup_totals() {
  local target memory
  memory=$(for target in "${targets[@]}"; do cat "/proc/${target#*@}/status"; done | awk '/^RssAnon/ { sum += $2 } END { print sum }')
  say "$(date +%s.%N) $(metric_sum vnode_writes_total) $(metric_sum 'data_discarded_total.*versions_expired')" \
    "$(metric_sum 'data_discarded_total.*tombstones_reaped') $memory $(du -sck "$STATE"/n*/data 2>/dev/null | tail -1 | cut -f1)"
}

# Prints a row for each minute. The command stands for scripts/dev-cluster: expiry_run NAME COMMAND...
expiry_run() {
  local scenario minute begin
  for scenario in "${names[@]}"; do
    "${@:2}" start "$nodes"
    require_running_nodes
    write_new_keys "$scenario" "${targets[@]}"
    say "| $1, $scenario: minute | keys written a second | expired | reaped | stored keys | memory, MiB | disk, MiB |"
    say "|---|---|---|---|---|---|---|"
    begin=$SECONDS
    for ((minute = 0; minute <= minutes; minute++)); do
      while ((SECONDS < begin + 60 * minute)); do sleep 1; done
      cleanup_totals
    done | tee "$STATE/totals" | awk -v replicas="$((nodes < 3 ? nodes : 3))" '
      NR > 1 {
        each = replicas * ($1 - time)
        printf "| %d | %d | %d | %d | %d | %d | %d |\n", NR - 1, ($2 - written) / each, ($3 - expired) / each,
          ($4 - reaped) / each, ($2 - $4) / replicas, $5 / 1024, $6 / 1024
      }
      { time = $1; written = $2; expired = $3; reaped = $4 }'
    say
    end_load
    "${@:2}" wipe
  done
}

# Prints the time, and the CPU time and the writes of all nodes.
cpu_totals() { say "$(date +%s.%N) $(cpu_seconds) $(metric_sum vnode_writes_total)"; }

# Runs a scenario of new keys to its end: write_keys SCENARIO OPTION...
write_keys() { generate_load bench "${targets[@]/#/--node=}" ${options[@]+"${options[@]}"} "${@:2}" "$1" >&2; }

# Waits until the ring has reaped as many records as it has written, except this number: await_reaping WRITES
await_reaping() {
  local begin=$SECONDS goal=$(($(metric_sum vnode_writes_total) - $1))
  sleep 15
  # A key that is written twice is reaped once.
  while (($(metric_sum 'data_discarded_total.*tombstones_reaped') < goal - goal / 200)); do
    ((SECONDS < begin + 120)) || die "The ring has not reaped its tombstones within two minutes."
    sleep 2
  done
}

# Prints the CPU time of the life of a key, less that of the idle ring: lifetime_run NAME COMMAND...
lifetime_run() {
  local staying
  "${@:2}" start "$nodes"
  require_running_nodes
  write_keys staying-keys --set keys=1 --set length=2s
  write_keys "${names[0]}" --set keys=1 --set length=2s
  staying=$(metric_sum vnode_writes_total)
  # At the scenario's own rate, the nodes would compile their code during the measurement.
  write_keys "${names[0]}" --stored --set rate=0 --set length=100s
  await_reaping "$staying"
  {
    cpu_totals
    write_keys "${names[0]}" --stored
    await_reaping "$staying"
    cpu_totals
    sleep 15
    cpu_totals
    write_keys staying-keys --stored
    cpu_totals
  } >"$STATE/totals"
  say "| tree | keys | idle ring, CPU ms a second | key that stays, µs | key that expires and is reaped, µs | ratio |"
  say "|---|---|---|---|---|---|"
  awk -v name="$1" -v replicas="$((nodes < 3 ? nodes : 3))" '
    { seconds[NR] = $1 - time; cpu[NR] = $2 - used; keys[NR] = ($3 - written) / replicas; time = $1; used = $2; written = $3 }
    function micros(row) { return 1e6 * (cpu[row] - idle * seconds[row]) / keys[row] }
    END {
      idle = cpu[3] / seconds[3]
      printf "| %s | %d | %d | %d | %d | %.2f |\n", name, keys[2], 1000 * idle, micros(4), micros(2), micros(2) / micros(4)
    }' "$STATE/totals"
  say
}

# Stops the last node for some minutes, and waits for its hints while the load continues: handoff_run NAME COMMAND...
handoff_run() {
  local hints left begin
  "${@:2}" start "$nodes"
  "${@:2}" kill "$nodes"
  require_running_nodes
  write_new_keys "${names[0]}" "${targets[@]}"
  sleep $((60 * minutes))
  "${@:2}" restart "$nodes"
  begin=$SECONDS hints=$(metric_sum hints_kept_total) left=$hints
  while ((left > 0 && SECONDS < begin + 120 * minutes)); do
    sleep 3
    left=$(metric_sum 'hints[{]')
    complain "$left hints are left."
  done
  say "$1: $left of $hints hints are left $((SECONDS - begin)) s after the member has become ready."
  end_load
}
