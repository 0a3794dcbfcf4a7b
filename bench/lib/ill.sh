# shellcheck shell=bash
# The run of scripts/bench --ill. Source node.sh, cluster.sh, load.sh and phases.sh first.

# Switches an illness of illness.c on for a time: suffer disk|link PID SECONDS
suffer() {
  : >"$RUN/$1-$2"
  sleep "$3"
  rm "$RUN/$1-$2"
}

# Starts a load that logs its requests in a folder, until that has the file "end": start_logged_load DIR ARGUMENT...
start_logged_load() {
  local dir=$1
  shift
  mkdir -p "$dir"
  JAVA_TOOL_OPTIONS=$NO_OPTIMIZER exec_load ill-bench --run "$dir" "$@" >&2 &
  loads+=("$!")
  until [ -e "$dir/requests" ]; do
    kill -0 "$!" 2>/dev/null || die "The load did not start."
    sleep 0.2
  done
}

# Runs all phases on five nodes. The command stands for scripts/dev-cluster: ill_run NAME COMMAND...
# shellcheck disable=SC2154 # require_running_nodes sets targets, and scripts/bench its arguments.
ill_run() {
  local ill own healthy
  begin_run "$ROOT/target/ill/$1"
  shift
  own=$RUN-at-slow-disk loads=()
  rm -rf "$own"
  cc -shared -fPIC -O1 -pthread -o "$RUN/illness.so" "$ROOT/bench/lib/illness.c" || die "--ill needs a C compiler." 2
  GRAMME_ILL=$RUN GRAMME_ILL_PORT=${GRAMME_DEV_ARTERY_PORT:-25520} LD_PRELOAD=$RUN/illness.so "$@" start --redis 5
  require_running_nodes
  ill=${targets[4]#*@} healthy=("${targets[@]:0:4}")
  # At the scenario's own rate, the nodes would interpret and compile their code during all phases.
  start_logged_load "$RUN/warm-up" "${targets[@]/#/--node=}" --set rate=0 --set connections=5 --set length=150s "${names[@]}"
  wait "${loads[@]}"
  loads=()
  start_logged_load "$RUN" "${healthy[@]/#/--node=}" --stored ${options[@]+"${options[@]}"} "${names[@]}"
  start_logged_load "$own" --node "${targets[4]}" --stored --set rate=10 ill-put
  sleep 10
  pin "$HEALTHY_CORES" "${healthy[@]#*@}" "${loads[0]}"
  pin "$ILL_CORE" "$ill" "${loads[1]}"
  recover
  phase 'slow disk'
  suffer disk "$ill" 21 &
  sleep 1
  RUN=$own phase 'after its first second'
  wait "$!"
  RUN=$own phase end
  : >"$own/end"
  recover
  stutter "$ill"
  recover
  phase 'slow link'
  suffer link "$ill" 20
  recover
  pause_and_continue "$ill"
  kill_member "$ill"
  phase 'return'
  (pin "$ILL_CORE" "$BASHPID" && "$@" restart 5)
  sleep 15
  phase 'orderly restart'
  (pin "$ILL_CORE" "$BASHPID" && "$@" restart 5)
  sleep 15
  phase end
  : >"$RUN/end"
  wait "${loads[@]}"
  loads=()
}
