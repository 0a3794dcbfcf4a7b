# shellcheck shell=bash
# The phases of a run with one ill member of five. Source node.sh first. The files of the run are in the folder $RUN.

# On a small machine, the optimizing compiler would be a second illness.
# shellcheck disable=SC2034 # The scripts that start the stores read it.
NO_OPTIMIZER=-XX:TieredStopAtLevel=1

# Begins a run. The ill member gets the last core and all others share the rest, so a quorum is always healthy: begin_run DIR
begin_run() {
  ILL_CORE=$(($(getconf _NPROCESSORS_ONLN) - 1))
  { command -v taskset >/dev/null 2>&1 && [ "$ILL_CORE" -gt 0 ]; } || die "A run with an ill member needs taskset and two cores." 2
  # shellcheck disable=SC2034 # The same holds for it.
  HEALTHY_CORES=0-$((ILL_CORE - 1)) RUN=$1
  rm -rf "$RUN"
  mkdir -p "$RUN"
}

# Binds processes to cores: pin CORES PID...
# A thread that ends meanwhile makes taskset fail.
pin() {
  local pid
  for pid in "${@:2}"; do taskset -acp "$1" "$pid" >/dev/null 2>&1 || taskset -acp "$1" "$pid" >/dev/null; done
}

# Begins a phase, and ends the one before. The last name only marks the end: phase NAME
phase() {
  complain "${RUN##*/}: $1"
  say "$(date +%s%3N) $1" >>"$RUN/phases"
}

# Stops a process for 0.6 s of each second: stutter PID
stutter() {
  phase stutter
  for _ in {1..20}; do
    kill -STOP "$1"
    sleep 0.6
    kill -CONT "$1"
    sleep 0.4
  done
}

# Lets the others trust the member again, so that the next illness surprises them.
recover() {
  phase healthy
  sleep 16
}

# pause_and_continue PID
pause_and_continue() {
  phase pause
  kill -STOP "$1"
  sleep 12
  phase 'continue'
  kill -CONT "$1"
  sleep 12
}

# kill_member PID
kill_member() {
  phase 'kill'
  kill -KILL "$1"
  sleep 12
}

# Prints a table for each run, and draws all into one plot: report_runs [--plot DIR] RUN_DIR...
report_runs() { (exec_measure 192m ill-report "$@"); }
