# shellcheck shell=bash
# Runs members of etcd, for scripts/compare. Source node.sh, cluster.sh and ycsb.sh first.

ETCD_VERSION=3.4.16
# The usual ports can belong to an etcd with real data.
ETCD_CLIENT_PORT=23790
ETCD_PEER_PORT=23800
ETCD_ADDRESSES=(127.0.0.1 127.0.0.2 127.0.0.3)

# Installs etcd in a directory, by micromamba: install_etcd DIR
install_etcd() {
  [ ! -f "$1/installed-$ETCD_VERSION" ] || return 0
  complain "Downloading etcd $ETCD_VERSION."
  micromamba create -y -q -p "$1" -c conda-forge "etcd=$ETCD_VERSION" >&2 || die "The download of etcd failed."
  touch "$1/installed-$ETCD_VERSION"
}

etcd_urls() { printf "http://%s:$ETCD_CLIENT_PORT\n" "${ETCD_ADDRESSES[@]}" | paste -sd, -; }

# Starts a member with an empty folder: start_etcd INSTALLATION DIR ADDRESS
# By default, etcd keeps all earlier values of its keys, and rejects writes at 2 GiB.
start_etcd() {
  local address members=''
  for address in "${ETCD_ADDRESSES[@]}"; do members+=,$address=http://$address:$ETCD_PEER_PORT; done
  rm -rf "$2"
  mkdir -p "$2"
  "$1/bin/etcd" --name "$3" --data-dir "$2/data" --initial-cluster "${members#,}" \
    --{listen,advertise}-client-urls="http://$3:$ETCD_CLIENT_PORT" \
    --{listen,initial-advertise}-peer-urls="http://$3:$ETCD_PEER_PORT" \
    --auto-compaction-retention 1m --quota-backend-bytes $((8 << 30)) >"$2/out.log" 2>&1 </dev/null &
  say "$!" >"$2/pid"
  disown
}

start_etcd_members() {
  local i
  complain "starting etcd"
  for i in $(seq "${#ETCD_ADDRESSES[@]}"); do
    start_etcd "$DIR/etcd" "$DIR/e$i" "${ETCD_ADDRESSES[i - 1]}"
    cat "$DIR/e$i/pid" >>"$DIR/pids-etcd"
  done
}

# Whether a member listens, and reaches a leader: is_etcd_ready DIR ADDRESS
# Its log shows the first, because a connection could reach another program that has the port.
is_etcd_ready() {
  grep -qs 'ready to serve client requests' "$1/out.log" \
    && curl -gsf --max-time 5 "http://$2:$ETCD_CLIENT_PORT/health" >/dev/null
}

await_etcd() {
  local i
  for i in $(seq "${#ETCD_ADDRESSES[@]}"); do await_peer etcd "$DIR/e$i" is_etcd_ready "$DIR/e$i" "${ETCD_ADDRESSES[i - 1]}"; done
}

# Creates the consistent type, and waits until the replicas of all partitions vote: create_consistent_type RUN_DIR
create_consistent_type() {
  local until=$((SECONDS + 120))
  until as_operator "$1" types create consistent gramme_consistent=true >&2; do
    [ "$SECONDS" -lt "$until" ] || die "The consistent type was not created."
    sleep 1
  done
}
