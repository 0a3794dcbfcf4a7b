# shellcheck shell=bash
# Runs this store, Cassandra and etcd with one ill member of five, for scripts/compare. Source its other files first.
# shellcheck disable=SC2154 # scripts/compare sets the other variables.

# Runs YCSB through the phases. The fifth process is ill, and the client uses the others. The command runs before each
# illness: through_phases NAME STORE BINDING COMMAND
through_phases() {
  local pids client
  mapfile -t pids <"$DIR/pids-$2"
  begin_run "$DIR/ill/$1"
  finished+=("$RUN")
  load "$3"
  # shellcheck disable=SC2046 # Each property is an argument.
  run "$3" "$RUN/warm-up" -t $(ycsb_properties mix) operationcount=2000000000 maxexecutiontime=20 threadcount=16 >/dev/null
  pin "$HEALTHY_CORES" "${pids[@]:0:4}"
  pin "$ILL_CORE" "${pids[4]}"
  (
    pin "$HEALTHY_CORES" "$BASHPID"
    # shellcheck disable=SC2046 # Each property is an argument.
    run "$3" "$RUN/log" -t $(ycsb_properties mix) operationcount=2000000000 maxexecutiontime=92 target=40 \
      measurementtype=raw measurement.interval=intended "measurement.raw.output_file=$RUN/requests" \
      "cassandra.nodes=$(printf '127.0.0.%s:9042,' 1 2 3 4)" "etcd.nodes=$(etcd_urls | cut -d, -f1-4)" \
      "gramme.nodes=$(tr ' ' , <<<"$GRAMME_DEV_NODES" | cut -d, -f1-4)" only-given-nodes=true >"$RUN/report"
  ) &
  client=$!
  "$4"
  sleep 18
  stutter "${pids[4]}"
  "$4"
  recover
  pause_and_continue "${pids[4]}"
  "$4"
  kill_member "${pids[4]}"
  phase end
  wait "$client" || die "YCSB failed; see $RUN/log"
  end_clusters
}

# Makes a member of etcd the leader: lead_etcd ADDRESS
lead_etcd() {
  local id control=("$DIR/etcd/bin/etcdctl" --endpoints "$(etcd_urls)")
  id=$("${control[@]}" member list | awk -F', ' -v name="$1" '$3 == name { print $1 }')
  "${control[@]}" move-leader "$id" >&2
}

make_ill_member_leader() { lead_etcd 127.0.0.5; }
make_ill_member_follower() { lead_etcd 127.0.0.1; }

# The tables go to the file $BESIDE_ILL.
measure_ill() {
  # shellcheck disable=SC2034 # The functions of scripts/compare read them.
  local records=1000 threads=80 ETCD_ADDRESSES=(127.0.0.{1..5})
  local role finished=()
  launcher_flags
  require_test_classpath ycsb client
  install_cassandra "$DIR/cassandra"
  install_etcd "$DIR/etcd"
  local -x JAVA_TOOL_OPTIONS=$NO_OPTIMIZER
  start_this_store 5
  through_phases Gramme gramme GrammeBinding true
  start_this_store 5
  create_consistent_type "${runs[0]}"
  through_phases Gramme-consistent gramme ConsistentBinding true
  for role in leader follower; do
    start_etcd_members
    await_etcd
    through_phases "etcd-ill-$role" etcd EtcdBinding "make_ill_member_$role"
  done
  start_cassandra_nodes 5
  through_phases Cassandra cassandra CassandraBinding true
  report_runs --plot "$DIR/ill" "${finished[@]}" >"$BESIDE_ILL"
}
