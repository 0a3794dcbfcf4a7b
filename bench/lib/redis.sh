# shellcheck shell=bash
# Measures the Redis port beside Redis, for scripts/compare. Source node.sh, cluster.sh, load.sh and goals.sh first. The
# functions add their tables to the file $BESIDE_REDIS.

# Redis and its Sentinels use six ports from this one on. The nodes have the next three.
FIRST_REDIS_PORT=${GRAMME_COMPARE_REDIS_PORT:-7379}
DOWN_AFTER_MILLIS=${GRAMME_COMPARE_DOWN_AFTER:-30000}
REDIS_MODES=(defaults synced)

has_redis_server() { command -v redis-server >/dev/null 2>&1; }

title_of() {
  case $1 in
    gramme) say Gramme ;;
    defaults) say "Redis, defaults" ;;
    synced) say "Redis, appendfsync always and WAIT 1" ;;
  esac
}

# Starts a server with an empty folder, and waits until it listens: start_redis NUMBER [OPTION...]
# Its log shows that, because a connection could reach another program that has the port.
start_redis() {
  local folder=$DIR/redis/$1 port=$((FIRST_REDIS_PORT + $1)) pid
  shift
  mkdir -p "$folder"
  printf 'bind 127.0.0.1\nport %s\ndir "%s"\n' "$port" "$folder" >"$folder/redis.conf"
  : >"$folder/log"
  redis-server "$folder/redis.conf" "$@" >>"$folder/log" 2>&1 &
  pid=$!
  disown
  say "$pid" >>"$DIR/pids-redis"
  until grep -qE 'Ready to accept|Sentinel ID' "$folder/log"; do
    kill -0 "$pid" 2>/dev/null || die "Redis did not start at port $port (GRAMME_COMPARE_REDIS_PORT): $(tail -n 3 "$folder/log")"
    sleep 0.1
  done
}

end_redis() {
  local pid
  signal KILL redis
  [ ! -f "$DIR/pids-redis" ] || while read -r pid; do
    while kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
  done <"$DIR/pids-redis"
  rm -rf "$DIR/redis" "$DIR/pids-redis"
}

# Starts three new servers that are not connected yet: start_redis_servers defaults|synced
start_redis_servers() {
  local i options=()
  [ "$1" = defaults ] || options=(--appendonly yes --appendfsync always)
  end_redis
  for i in 0 1 2; do start_redis "$i" ${options[@]+"${options[@]}"}; done
}

redis_address() { say "127.0.0.1:$((FIRST_REDIS_PORT + $1))"; }

start_ring_with_redis_port() {
  GRAMME_DEV_REDIS_PORT=$((FIRST_REDIS_PORT + 6)) "$ROOT/scripts/dev-cluster" start --redis 3 >&2
  find_running_nodes
  printf '%s\n' "${targets[@]#*@}" >"$DIR/pids-gramme"
}

wipe_ring() {
  rm -f "$DIR/pids-gramme"
  "$ROOT/scripts/dev-cluster" wipe >&2
}

# Adds the row of one store and one fault: add_failover gramme|defaults|synced kill|cut ARGUMENT...
add_failover() {
  local store=$1 fault=$2 cells
  shift 2
  complain "$(title_of "$store"): $fault"
  cells=$(exec_measure 256m measure-failover --fault "$fault" --seconds $((DOWN_AFTER_MILLIS / 1000 + 20)) "$@") || exit
  say "| $(title_of "$store") | ${fault/cut/cut off} | $cells |" >>"$BESIDE_REDIS"
  IFS='| ' read -r _ lost _ pause <<<"$cells"
}

# Lost writes, and the time without writes. Each fault has new servers.
measure_redis_failover() {
  local fault mode i options lost pause own_pause
  cat >>"$BESIDE_REDIS" <<END
$(redis-server --version | cut -d' ' -f1-3), with down-after-milliseconds $DOWN_AFTER_MILLIS.

| store | fault | acknowledged writes | lost | longest time without an acknowledged write, s | without one that stays, s |
|---|---|---|---|---|---|
END
  for fault in kill cut; do
    GRAMME_JVM_OPTIONS="$GRAMME_JVM_OPTIONS -Dgramme.dev.faults=on" start_ring_with_redis_port
    add_failover gramme "$fault" --pid "${targets[0]#*@}" "${targets[@]%@*}"
    add_goal "lost writes of the Redis port after a $fault" at-most 0 writes "$lost"
    own_pause=$pause
    wipe_ring
    for mode in "${REDIS_MODES[@]}"; do
      start_redis_servers "$mode"
      options=(--pid "$(head -n 1 "$DIR/pids-redis")" --down-after "$DOWN_AFTER_MILLIS")
      [ "$mode" = defaults ] || options+=(--wait)
      for i in 3 4 5; do
        start_redis "$i" --sentinel
        options+=(--sentinel "$(redis_address "$i")")
      done
      add_failover "$mode" "$fault" "${options[@]}" "$(redis_address 0)" "$(redis_address 1)" "$(redis_address 2)"
      add_goal "time without a write that stays after a $fault, against $(title_of "$mode")" at-most "$pause" s "$own_pause"
      end_redis
    done
  done
  say >>"$BESIDE_REDIS"
}

# Runs GET and SET, and adds their rates to a file: add_rates STORE OPTION...
add_rates() {
  local store=$1 table=$DIR/redis-rates.md name
  shift
  generate_load bench --set warmup=$((seconds / 2))s --set length=$((seconds - seconds / 2))s "$@" redis-get redis-set >"$table"
  for name in get set; do
    [ "$(cell "$table" "redis-$name" errors)" = 0 ] || { complain "$store: $(grep "redis-$name" "$table")"; status=1; }
    printf '%s\t%s\t%s\n' "$name" "$store" "$(cell "$table" "redis-$name" ops/s)" >>"$DIR/redis-rates"
  done
}

# Does that on a new primary with two replicas, while the nodes are paused: add_rates_of_redis defaults|synced
add_rates_of_redis() {
  local i options=(--set protocol=redis_server "--node=$(redis_address 0)")
  [ "$1" = defaults ] || options+=(--set 'write-query="wait=1"')
  signal STOP gramme
  start_redis_servers "$1"
  for i in 1 2; do redis-cli -h 127.0.0.1 -p $((FIRST_REDIS_PORT + i)) replicaof 127.0.0.1 "$FIRST_REDIS_PORT" >/dev/null; done
  await_reply "$FIRST_REDIS_PORT" 2 wait 2 1000
  add_rates "$1" "${options[@]}"
  end_redis
  signal CONT gramme
  for i in 6 7 8; do await_reply $((FIRST_REDIS_PORT + i)) OK set resumed yes; done
}

# Repeats a command until it has a reply: await_reply PORT REPLY WORD...
await_reply() {
  local until=$((SECONDS + 120))
  until [ "$(redis-cli -h 127.0.0.1 -p "$1" "${@:3}" 2>&1)" = "$2" ]; do
    [ "$SECONDS" -lt "$until" ] || die "Port $1 does not return $2 for ${*:3}"
    sleep 0.5
  done
}

# CPU time against HTTP, and throughput against Redis.
measure_redis_speed() {
  local nodes pair table=$DIR/redis-cpu.md turn mode
  start_ring_with_redis_port
  nodes=("${targets[@]/#/--node=}")
  generate_load bench "${nodes[@]}" --set length=$(((warm_up + 3) / 4))s mixed-consistent redis-mixed mixed-consistent redis-mixed >&2
  for pair in get:get-consistent set:put-consistent; do
    generate_load versus-bench "${nodes[@]}" --stored --set connections=50 --turns $((4 * turns)) \
      --versus "${pair#*:}" "redis-${pair%:*}" >"$table" || status=1
    { cat "$table"; say; } >>"$BESIDE_REDIS"
    add_goal "CPU time of redis-${pair%:*}, of ${pair#*:}" at-most 1 times "$(cell "$table" "redis-${pair%:*}" 'server µs/op')"
  done
  rm -f "$DIR/redis-rates"
  for ((turn = 0; turn < turns; turn++)); do
    add_rates gramme "${nodes[@]}" --stored
    for mode in "${REDIS_MODES[@]}"; do add_rates_of_redis "$mode"; done
  done
  wipe_ring
  print_rates >>"$BESIDE_REDIS"
}

print_rates() {
  local name mode
  say "| 50 connections | beside | Gramme, ops/s | Redis, ops/s | ratio |"
  say "|---|---|---|---|---|"
  for name in get set; do
    for mode in "${REDIS_MODES[@]}"; do
      awk -F'\t' -v name="$name" -v mode="$mode" -v title="$(title_of "$mode")" -v turns="$turns" '
        $1 == name { mean[$2] += $3 / turns }
        END { printf "| %s | %s | %.0f | %.0f | %.3f |\n", toupper(name), title, mean["gramme"], mean[mode], mean["gramme"] / mean[mode] }
      ' "$DIR/redis-rates"
    done
  done
  say
}

# Prints commands for 10,000 keys, as lines of text: shared_commands sessions|limits|mix COUNT
shared_commands() {
  awk -v load="$1" -v count="$2" -v script="local n = redis.call('incr', KEYS[1]) if n == 1 then redis.call('expire', KEYS[1], 600) end return n" '
    BEGIN {
      srand()
      for (i = 0; i < count; i++) {
        key = int(rand() * 10000)
        if (load == "limits" || load == "mix" && rand() < 1 / 3) printf "EVAL \"%s\" 1 limit%d\r\n", script, key
        else if (rand() < 0.5) printf "GET session%d\r\n", key
        else printf "SET session%d %0300d EX 600\r\n", key, rand() * 1000000
      }
    }'
}

# The cost of gramme.redis.order for one connection with a full pipeline. The second node keeps only the order of each key.
measure_redis_order() {
  local load turn port begin count=3000
  start_ring_with_redis_port
  GRAMME_JVM_OPTIONS="$GRAMME_JVM_OPTIONS -Dgramme.redis.order=key" "$ROOT/scripts/dev-cluster" restart 2 >&2
  await_reply $((FIRST_REDIS_PORT + 7)) OK set resumed yes
  {
    say "| one connection | order locks, ops/s | order key, ops/s | ratio |"
    say "|---|---|---|---|"
    for load in sessions limits mix; do
      # The turns up to 0 warm the nodes. The first port changes, because they still gain speed.
      for ((turn = -1; turn <= 2 * turns; turn++)); do
        for port in $((6 + (turn & 1))) $((7 - (turn & 1))); do
          shared_commands "$load" "$count" >"$DIR/commands"
          begin=$(date +%s%N)
          redis-cli -h 127.0.0.1 -p $((FIRST_REDIS_PORT + port)) --pipe <"$DIR/commands" >/dev/null || die "Commands of $load failed."
          ((turn < 1)) || say "$port $(($(date +%s%N) - begin))"
        done
      done | awk -v load="$load" -v all=$((2 * turns * count)) '
        { seconds[$1] += $2 / 1e9 }
        END { printf "| %s | %.0f | %.0f | %.2f |\n", load, all / seconds[6], all / seconds[7], seconds[7] / seconds[6] }'
    done
    say
  } >>"$BESIDE_REDIS"
  wipe_ring
}
