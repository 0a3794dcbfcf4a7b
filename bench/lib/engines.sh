# shellcheck shell=bash
# Measures this version with RocksDB beside a released one with LevelDB, for scripts/compare. Source goals.sh first. Each
# function adds rows of a Markdown table to the file $ENGINES, and its goals to $GOALS.

LEVELDB_RELEASE=55467287

# Runs scripts/bench beside the released version. The goals judge the result, so --within allows any: beside_release FILE OPTION...
beside_release() {
  local table=$1 tree
  shift
  tree=$("$ROOT/scripts/lib/build-released" "$LEVELDB_RELEASE") || exit
  bench_to "$table" --beside "$tree" --within 10000 --turns 6 "$@"
}

# Adds the result of a scenario: add_engine_row FILE SCENARIO WHAT [HIGHEST_RATIO]
add_engine_row() {
  awk -F' *[|] *' -v row="$2" -v what="$3" '$2 == row {
    printf "| %s | %s | %s | %s | %s | %s | %s |\n", what, $8, $7, $4, $10, $9, $11 }' "$1" >>"$ENGINES"
  [ "$#" -lt 4 ] || add_goal "CPU time beside LevelDB: $3" at-most "$4" times "$(cell "$1" "$2" 'server µs/op')"
}

measure_engine() {
  local table=$DIR/engine.md
  beside_release "$table" turn-get turn-put turn-mixed
  add_engine_row "$table" turn-get "three nodes, 100,000 keys, GET" 1.1
  add_engine_row "$table" turn-put "three nodes, 100,000 keys, PUT" 1.15
  add_engine_row "$table" turn-mixed "three nodes, 100,000 keys, mix" 1.2
}

measure_growth() {
  local table=$DIR/growth.md
  beside_release "$table" --nodes 1 --warm-up warm-up-shortly get-400k mixed-400k get-4m mixed-4m
  add_engine_row "$table" get-400k "one node, 400,000 keys, GET"
  add_engine_row "$table" mixed-400k "one node, 400,000 keys, mix"
  add_engine_row "$table" get-4m "one node, 4,000,000 keys, GET" 0.7
  add_engine_row "$table" mixed-4m "one node, 4,000,000 keys, mix" 1.0
  add_goal "p99 of one node with 4,000,000 keys" at-most 20 ms "$(cell "$table" mixed-4m 'this p99 ms')"
}

print_engines() {
  say "| load | LevelDB, µs | RocksDB, µs | ratio (95 %) | LevelDB, p99 ms | RocksDB, p99 ms | failed requests of RocksDB and LevelDB |"
  say "|---|---|---|---|---|---|---|"
  cat "$ENGINES"
  say
}
