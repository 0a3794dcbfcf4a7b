# shellcheck shell=bash
# Functions that report the start of a node to systemd, for a service of Type=notify. Source node.sh first.

# A node with an empty disk has no ring until its seeds have responded.
SEEDS_SECONDS=5

# The time that a node without a quorum waits for the other members.
PEERS_SECONDS=30

# The time that remains for the start after the last sign that the node still opens its data.
START_MICROS=300000000

# Reports the start in the background, if systemd expects that: notify_systemd RUN_DIR PID
notify_systemd() {
  [ -n "${NOTIFY_SOCKET:-}" ] && command -v systemd-notify >/dev/null 2>&1 || return 0
  require_curl
  [ -w "$1" ] || die "A service of Type=notify needs a run directory that can be written. Use another one than $1: --run DIR"
  (report_start "$@" &)
}

# Ends the start when the node serves, and reports its state until it serves all requests. If the process ends first, systemd
# reports a failed start: report_start RUN_DIR PID
report_start() {
  local run=$1 pid=$2 address begun state
  # The check of a large database can take longer than any timeout.
  until address=$(node_address "$run"); [ -n "$address" ] && ask_node "$address" /health/live >/dev/null; do
    kill -0 "$pid" 2>/dev/null || return 0
    notify 'opening the data' "EXTEND_TIMEOUT_USEC=$START_MICROS"
    sleep 0.5
  done
  begun=$SECONDS
  until state=$(readiness "$address"); has_started "$run" "$state" $((SECONDS - begun)); do
    kill -0 "$pid" 2>/dev/null || return 0
    notify "$state"
    sleep 0.5
  done
  while [ "$state" != ready ] && kill -0 "$pid" 2>/dev/null; do
    notify "$state" READY=1
    sleep 3
    state=$(readiness "$address")
  done
  notify "started at $(node_url "$run")" READY=1
}

# Whether the start is complete: has_started RUN_DIR STATE SECONDS. After a failed start, systemd stops the node. It must not
# stop one that serves some requests, or one that only waits for the operator's "create" or "join".
has_started() {
  [ ! -e "$1/applying" ] || return 1
  case $2 in
    ready) return 0 ;;
    'in part'*) [ "$3" -ge "$PEERS_SECONDS" ] ;;
    *) [ "$3" -ge "$SEEDS_SECONDS" ] && waits_for_ring "$1" ;;
  esac
}

# Whether a node has read its disk and found no ring, and no other node rejects it: waits_for_ring RUN_DIR
waits_for_ring() {
  local self
  self=$(ask_operator "$1" /internal/self) || return 1
  [[ $self == *'"ring_epoch":0'* && $self == *'"membership":"no_ring"'* ]]
}

# Sets the text that "systemctl status" shows: notify TEXT [NAME=VALUE...]
notify() { systemd-notify "STATUS=$1" "${@:2}" || true; }
