# shellcheck shell=bash
# The load generator, for scripts that measure the development cluster. Source node.sh and cluster.sh first.

LOAD_CLASS=io.gramme.bench.load.Bench

# Runs the load generator: generate_load OPTION... SCENARIO...
# With RUN_BY=exec, a background job has the pid of the generator, so that a script can stop it.
generate_load() {
  launcher_flags
  find_access
  # The generator creates little garbage. The serial collector leaves the cores to the nodes.
  ${RUN_BY:-} "$JAVA" -Xms64m -Xmx192m "${JVM_FLAGS[0]}" -XX:+UseSerialGC -cp "$DIST/lib/*" "$LOAD_CLASS" \
    --file "$ROOT/bench/scenarios.conf" ${access[@]+"${access[@]}"} "$@"
}
