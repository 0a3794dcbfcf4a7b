# shellcheck shell=bash
# Functions that run YCSB. Source node.sh, cluster.sh and tests.sh first.

# Waits until a node of another store has started, whose pid and log are in DIR: await_peer STORE DIR COMMAND...
await_peer() {
  local store=$1 dir=$2 waited=0
  shift 2
  until "$@"; do
    kill -0 "$(cat "$dir/pid")" 2>/dev/null || die "$store ended during its start; see $dir/out.log"
    [ "$waited" -lt 240 ] || die "$store did not start in two minutes; see $dir/out.log"
    waited=$((waited + 1))
    sleep 0.5
  done
}

# Prints the properties of a workload: those of YCSB, and three with whole records.
ycsb_properties() {
  case $1 in
    A) say "readproportion=0.5 updateproportion=0.5 requestdistribution=zipfian" ;;
    B) say "readproportion=0.95 updateproportion=0.05 requestdistribution=zipfian" ;;
    C) say "readproportion=1 updateproportion=0 requestdistribution=zipfian" ;;
    D) say "readproportion=0.95 updateproportion=0 insertproportion=0.05 requestdistribution=latest" ;;
    F) say "readproportion=0.5 updateproportion=0 readmodifywriteproportion=0.5 requestdistribution=zipfian" ;;
    get) say "readproportion=1 updateproportion=0 requestdistribution=uniform" ;;
    put) say "readproportion=0 updateproportion=1 requestdistribution=uniform writeallfields=true" ;;
    mix) say "readproportion=0.5 updateproportion=0.5 requestdistribution=uniform writeallfields=true" ;;
    *) die "\"$1\" is not a workload. Use A, B, C, D, F, get, put or mix." 2 ;;
  esac
}

# Prints the binding of this store for a workload: records are maps if clients change single fields, otherwise values.
binding_of() { case $1 in A | B | F) say MapBinding ;; *) say GrammeBinding ;; esac; }

# Prints the bindings of these workloads, once each: bindings_of WORKLOAD...
bindings_of() { local name; for name; do binding_of "$name"; done | sort -u; }

# Creates the bucket type of maps if a binding needs it, unless it exists: create_type_for BINDING RUN_DIR
create_type_for() {
  [ "$1" = MapBinding ] || return 0
  as_operator "$2" props --type records >/dev/null 2>&1 || as_operator "$2" types create records datatype=map >&2
}

# Runs YCSB with the class path and options of the caller: run_ycsb BINDING LOG -load|-t PROPERTY=VALUE...
# The report goes to stdout. The log has the number of operations after each second. The options for inlining shorten the time
# in which the compiler of this JVM takes the processors from the nodes.
run_ycsb() {
  local binding=$1 log=$2 phase=$3 property options=()
  shift 3
  for property in workload=site.ycsb.workloads.CoreWorkload dataintegrity=true "recordcount=$records" \
    status.interval=1 "$@"; do options+=(-p "$property"); done
  "$JAVA" -Xmx512m "${JVM_FLAGS[0]}" "${NATIVE_ACCESS[@]}" "${INLINING[@]}" -cp "$TEST_CLASSPATH" site.ycsb.Client -db "io.gramme.ycsb.$binding" \
    "$phase" -s -threads "$threads" "${options[@]}" 2>"$log"
}

# Prints the failed operations and wrong records of a report, or nothing: ycsb_errors <REPORT
ycsb_errors() {
  awk -F', ' '$2 ~ /^Return=/ && $2 != "Return=OK" { printf "%s%s %s: %d", separator, $1, substr($2, 8), $3; separator = ", " }'
}

# Prints the operations per second between two times of a run: ycsb_rate FROM_SECOND TO_SECOND <LOG
# YCSB continues to report while a client closes.
ycsb_rate() {
  awk -v after="$1" -v last="$2" '
    match($0, / [0-9]+ sec: [0-9]+ operations/) {
      split(substr($0, RSTART + 1, RLENGTH - 1), part, " ")
      if (part[1] <= after) { begin = part[1]; before = part[3] }
      if (part[1] <= last && part[1] > end) { end = part[1] + 0; all = part[3] }
    }
    END { if (end <= begin || all == before) exit 1; printf "%.0f\n", (all - before) / (end - begin) }'
}

# Prints the number of all operations of a run: ycsb_operations <LOG
ycsb_operations() { sed -n 's/.* sec: \([0-9]*\) operations.*/\1/p' | tail -n 1; }
