# shellcheck shell=bash
# Measures the cleanup of a saturated ring, for scripts/bench --expiry and --handoff. Source the files of that script first.
# shellcheck disable=SC2154 # require_running_nodes sets targets, and scripts/bench its arguments.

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
