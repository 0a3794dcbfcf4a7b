# shellcheck shell=bash
# Functions of scripts that use the development cluster. Source node.sh first.

# Directory of the cluster. n1, n2, ... in it are the run directories of the nodes.
STATE=$(dev_cluster_state)

# Whether the cluster was started with --secure.
is_secure() { [ -e "$STATE/secure" ]; }

# Exports the user of a cluster that was started with --secure, unless the environment names one.
export_cluster_user() {
  # shellcheck disable=SC1091
  if [ -z "${GRAMME_USER:-}" ] && [ -f "$STATE/env" ]; then . "$STATE/env"; fi
}

# Sets access to the options of load generators for a cluster that was started with --secure, or to none.
find_access() {
  access=()
  ! is_secure || access=(--ca "$STATE/ca.pem" --user dev --secret-file "$STATE/secret")
}

# Exits if the cluster accepts only https, which some measurements do not use.
require_plain_cluster() {
  ! is_secure || die "The cluster was started with --secure, and this script uses http. To replace it: scripts/dev-cluster wipe, scripts/dev-cluster start" 2
}

# Prints HOST:PORT of a node's Protocol Buffers port, or nothing if it is not open: pb_address RUN_DIR
pb_address() { cat "$1/pb-address" 2>/dev/null || true; }

# Sets targets to the running nodes, as HOST:PORT@PID, pb_targets to the same with the ports of Protocol Buffers, and runs
# to their run directories. Exports their Redis ports for the load generator.
find_running_nodes() {
  local run pid
  targets=() pb_targets=() runs=()
  export GRAMME_DEV_REDIS_NODES=''
  for run in "$STATE"/n*/; do
    pid=$(node_pid "${run%/}") || continue
    targets+=("$(node_address "${run%/}")@$pid")
    pb_targets+=("$(pb_address "${run%/}")@$pid")
    runs+=("${run%/}")
    [ ! -f "$run/redis-port" ] || GRAMME_DEV_REDIS_NODES+=" $(node_address "${run%/}")=$(cat "$run/redis-port")"
  done
}

# Warns before a measurement if scripts/demo has started one of the nodes in targets.
warn_of_demo_nodes() {
  local target
  for target in ${targets[@]+"${targets[@]}"}; do
    [ "$(property_of "${target#*@}" gramme-demo)" = true ] || continue
    complain "Warning: the nodes of scripts/demo run without the optimizing compiler, and are much slower."
    complain "For true figures, start them again: scripts/dev-cluster stop && scripts/dev-cluster start"
    return
  done
}

# Finds the running nodes for a measurement, and exits if none runs, or one is not ready.
require_running_nodes() {
  local target
  require_curl
  find_running_nodes
  [ "${#targets[@]}" -gt 0 ] || die "No node runs. Start some: scripts/dev-cluster start" 2
  for target in "${targets[@]}"; do
    is_ready "${target%@*}" || die "${target%@*} is not ready: $(reasons "${target%@*}")"
  done
  warn_of_demo_nodes
}

# Exports the ready nodes in GRAMME_DEV_NODES, and their ports of Protocol Buffers in GRAMME_DEV_PB_NODES. These are the
# defaults of the programs that send requests. If no node is ready, the programs use the default ports.
export_ready_nodes() {
  local i ready=() pb_ready=()
  find_running_nodes
  for ((i = 0; i < ${#targets[@]}; i++)); do
    is_ready "${targets[i]%@*}" || continue
    ready+=("${targets[i]%@*}")
    pb_ready+=("${pb_targets[i]%@*}")
  done
  [ "${#ready[@]}" -eq 0 ] || export GRAMME_DEV_NODES="${ready[*]}" GRAMME_DEV_PB_NODES="${pb_ready[*]}"
}
