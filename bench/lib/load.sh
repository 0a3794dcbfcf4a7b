# shellcheck shell=bash
# The load generator, for scripts that measure the development cluster. Source node.sh and cluster.sh first.

# Replaces this shell by a command of the load generator: exec_load bench|beside|NAME-bench OPTION... SCENARIO...
# A background job thus has the pid of the generator, so that a script can stop it.
exec_load() {
  local command=$1
  shift
  find_access
  exec_measure 192m "$command" --file "$ROOT/bench/scenarios.conf" ${access[@]+"${access[@]}"} "$@"
}

# Runs a command of the load generator, with the arguments of exec_load.
generate_load() { (exec_load "$@"); }
