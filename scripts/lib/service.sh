# shellcheck shell=bash
# Functions that report the start of a node to systemd, for a service of Type=notify. Source node.sh first.

# A node with an empty disk has no ring until its seeds have responded.
SEEDS_SECONDS=5

# The time that remains for the start after the last sign that the node still opens its data.
START_MICROS=300000000

# Reports the start in the background, if systemd expects that: notify_systemd RUN_DIR PID
notify_systemd() {
  [ -n "${NOTIFY_SOCKET:-}" ] && command -v systemd-notify >/dev/null 2>&1 || return 0
  require_curl
  [ -w "$1" ] || die "A service of Type=notify needs a run directory that can be written. Use another one than $1: --run DIR"
  (report_start "$@" &)
}

# Ends the start when the node is ready. A node without a ring cannot become ready before an operator acts, so its start
# ends when it accepts "create" and "join". If the process ends first, systemd reports a failed start.
report_start() {
  local run=$1 pid=$2 address
  # The check of a large database can take longer than any timeout.
  until address=$(node_address "$run"); [ -n "$address" ] && ask_node "$address" /health/live >/dev/null; do
    kill -0 "$pid" 2>/dev/null || return 0
    notify 'Opening the data' "EXTEND_TIMEOUT_USEC=$START_MICROS"
    sleep 0.5
  done
  local until=$((SECONDS + SEEDS_SECONDS)) started=()
  until is_ready "$address"; do
    kill -0 "$pid" 2>/dev/null || return 0
    if [ "${#started[@]}" -eq 0 ] && [ "$SECONDS" -ge "$until" ] && waits_for_ring "$run"; then started=(READY=1); fi
    notify "Not ready: $(reasons "$address")" ${started[@]+"${started[@]}"}
    if [ "${#started[@]}" -eq 0 ]; then sleep 0.5; else sleep 3; fi
  done
  notify "Started at $(node_url "$run")" READY=1
}

# Whether a node has read its disk and found no ring, and no other node rejects it: waits_for_ring RUN_DIR
waits_for_ring() {
  local self
  self=$(ask_operator "$1" /internal/self) || return 1
  [[ $self == *'"ring_epoch":0'* && $self == *'"membership":"no_ring"'* ]]
}

# Sets the text that "systemctl status" shows: notify TEXT [NAME=VALUE...]
notify() { systemd-notify "STATUS=$1" "${@:2}" || true; }
