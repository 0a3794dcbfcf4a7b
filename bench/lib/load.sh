# shellcheck shell=bash
# The measuring program and its load generator. Source node.sh first, and for the load generator also cluster.sh.

# The nodes of a measurement have the heap that the launcher gives a node with 4 GiB. In the small one of a development
# cluster, the collector would run all the time. The feature of faults costs time on every message.
# shellcheck disable=SC2034 # The scripts that start nodes read it.
MEASURED_OPTIONS=${GRAMME_JVM_OPTIONS:--Xms256m -Xmx1g -Dgramme.dev.faults=off}

# Sets BENCH_CLASSPATH. The program is no part of the distribution, but uses its libraries.
require_measuring_program() {
  require_distribution
  [ -f "$ROOT/bench/target/classes/io/gramme/bench/Measure.class" ] \
    || die "The measuring program is not built. Run in $ROOT: mvn -Dmaven.test.skip=true -pl server,bench -am package" 2
  BENCH_CLASSPATH="$ROOT/bench/target/classes:$DIST/lib/*"
}

# Replaces this shell by a command of the measuring program: exec_measure HEAP COMMAND ARGUMENT...
# The commands create little garbage. The serial collector leaves the cores to the nodes.
exec_measure() {
  local heap=$1
  shift
  common_flags
  exec "$JAVA" "-Xmx$heap" "${JVM_FLAGS[0]}" -XX:+UseSerialGC -cp "$BENCH_CLASSPATH" io.gramme.bench.Measure "$@"
}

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
