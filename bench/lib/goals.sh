# shellcheck shell=bash
# Measures this store alone, for scripts/compare. Source node.sh and cluster.sh first. Each function starts its own cluster,
# and adds lines to the file $GOALS: the goal, its limit, the result, and "missed" or nothing.

# Adds a result: add_goal WHAT at-most|at-least LIMIT UNIT RESULT. The function that found no result has printed why.
add_goal() {
  if [ -z "$3" ] || [ -z "$5" ]; then die "Not measured: $1"; fi
  awk -v what="$1" -v side="$2" -v limit="$3" -v unit="$4" -v result="$5" 'BEGIN {
    missed = side == "at-most" ? result + 0 > limit : result + 0 < limit
    printf "%s\t%s %s %s\t%s %s\t%s\n", what, side == "at-most" ? "at most" : "at least", limit, unit, result, unit,
      missed ? "missed" : ""
  }' >>"$GOALS"
}

# Prints the first number in a column of a Markdown table: cell FILE ROW COLUMN
cell() {
  awk -F' *[|] *' -v row="$2" -v column="$3" '
    $2 == "scenario" { for (i = 2; i <= NF; i++) if (index($i, column) == 1) found = i }
    $2 == row && found { split($found, words, " "); value = words[1] }
    END { if (value == "") exit 1; print value }' "$1" || die "$1 has no $3 of $2"
}

# Runs scripts/bench with a new cluster, and keeps its table: bench_to FILE OPTION... SCENARIO...
bench_to() {
  local table=$1
  shift
  "$ROOT/scripts/bench" "$@" >"$table" || die "scripts/bench $* failed; see $table"
}

# Prints a ratio, or nothing if a number is missing: quotient ONE OTHER
quotient() { awk -v one="$1" -v other="$2" 'BEGIN { if (one != "" && other + 0 > 0) printf "%.2f\n", one / other }'; }

# Prints the mean time of a command in seconds: seconds_of TIMES COMMAND...
seconds_of() {
  local times=$1 begin i
  shift
  begin=$(date +%s%N)
  for ((i = 0; i < times; i++)); do "$@" >/dev/null || die "$* failed"; done
  awk -v nanos=$(($(date +%s%N) - begin)) -v times="$times" 'BEGIN { printf "%.2f\n", nanos / times / 1e9 }'
}

# Prints the memory of all nodes together in MiB: memory_of FIELD, as in /proc/PID/status
memory_of() {
  local target files=()
  for target in "${targets[@]}"; do files+=("/proc/${target#*@}/status"); done
  awk -v field="$1:" '$1 == field { sum += $2 } END { printf "%.0f\n", sum / 1024 }' "${files[@]}"
}

# The start of three nodes, their memory, and a command.
measure_start() {
  local first
  "$ROOT/scripts/gramme" prepare >&2
  add_goal "start of three nodes" at-most 5 s "$(seconds_of 1 "$ROOT/scripts/dev-cluster" start 3)"
  find_running_nodes
  add_goal "resident memory of a node" at-most 450 MiB $(($(memory_of VmRSS) / 3))
  first=${runs[0]}
  as_operator "$first" put notes/first "buy bread" >&2
  add_goal "scripts/gramme get" at-most 0.4 s "$(seconds_of 5 as_operator "$first" get notes/first)"
  "$ROOT/scripts/dev-cluster" wipe >&2
}

# The throughput of a new ring 20 s after its first request, and a minute later.
measure_cold() {
  local table=$DIR/cold.md
  bench_to "$table" --warm-up none after-20s after-80s
  add_goal "throughput 20 s after a cold start, of that a minute later" at-least 0.8 times \
    "$(quotient "$(cell "$table" after-20s ops/s)" "$(cell "$table" after-80s ops/s)")"
}

# CPU time and the slowest requests.
measure_load() {
  local table=$DIR/load.md one=$DIR/one-node.md slowest limit=30
  bench_to "$table" get-32 put-32 mixed-32 open-4000
  add_goal "CPU time of a read" at-most 110 µs "$(cell "$table" get-32 'server µs/op')"
  add_goal "CPU time of a write" at-most 185 µs "$(cell "$table" put-32 'server µs/op')"
  add_goal "CPU time of a request, half reads, half writes" at-most 190 µs "$(cell "$table" mixed-32 'server µs/op')"
  slowest=$(cell "$table" open-4000 'p99.9 ms')
  if [ "${slowest%.*}" -ge "$limit" ]; then
    # A slow machine delays a single node too.
    bench_to "$one" --nodes 1 open-4000
    limit=$(awk -v one="$(cell "$one" open-4000 'p99.9 ms')" 'BEGIN { print (one > 20 ? one * 1.5 : 30) }')
  fi
  add_goal "p99.9 at 4,000 requests a second" at-most "$limit" ms "$slowest"
}

# A ring with ten times the keys, in turns with another one. The speed of a machine changes within minutes, and the memory of
# a node rises and falls with its write buffer. The goals below judge the result, so --within allows any.
measure_keys() {
  local table=$DIR/keys.md
  bench_to "$table" --beside "$ROOT" --set-this keys=1000000 --within 10000 --warm-up warm-up-and-read turn-get turn-mixed
  add_goal "CPU time of a read with ten times the keys" at-most 1.3 times "$(cell "$table" turn-get 'server µs/op')"
  add_goal "CPU time of a request with ten times the keys" at-most 1.3 times "$(cell "$table" turn-mixed 'server µs/op')"
  add_goal "heap and anonymous memory with ten times the keys" at-most 1.1 times "$(cell "$table" turn-mixed anonymous)"
}

# The same for one node whose keys exceed its cache. In the table $GROWTH, "this" is the node with 4,000,000 keys.
measure_growth() {
  bench_to "$GROWTH" --beside "$ROOT" --nodes 1 --set-this keys=4000000 --within 10000 --turns 8 --warm-up warm-up-shortly \
    get-400k mixed-400k
  add_goal "p99 of one node with 4,000,000 keys" at-most 20 ms "$(cell "$GROWTH" mixed-400k 'this p99 ms')"
}

# Prints the table of goals, and fails if one is missed.
print_goals() {
  say "| goal | limit | result |"
  say "|---|---|---|"
  awk -F'\t' '{ printf "| %s | %s | %s%s |\n", $1, $2, $3, $4 == "" ? "" : ": **missed**"; missed += $4 != "" }
    END { exit missed > 0 }' "$GOALS"
}
