# shellcheck shell=bash
# Loads this store and Cassandra or etcd with the same light client, for scripts/compare. Source its other files first. The
# functions add their rows to the file $BESIDE_LIGHT.
# shellcheck disable=SC2154 # scripts/compare sets the other variables.

# Prints the settings for TLS and users, and creates their certificate.
secure_cassandra() {
  local keys=(-keystore "$DIR/cassandra.p12" -storepass comparison -alias node) keytool store
  keytool=$(dirname "$(readlink -f "$(command -v "$JAVA")")")/keytool
  rm -f "$DIR/cassandra.p12"
  "$keytool" -genkeypair "${keys[@]}" -keyalg EC -dname CN=cassandra -ext bc:c >&2
  "$keytool" -exportcert "${keys[@]}" -rfc >"$DIR/cassandra.pem"
  store="keystore: $DIR/cassandra.p12, keystore_password: comparison, store_type: PKCS12"
  cat <<YAML
authenticator: PasswordAuthenticator
authorizer: CassandraAuthorizer
client_encryption_options: {enabled: true, $store}
server_encryption_options: {internode_encryption: all, $store, truststore: $DIR/cassandra.p12, truststore_password: comparison}
YAML
}

# The kind of the ring that the last comparison has left warm: open, secure, or empty for none.
light_ring=''

end_light_ring() { [ -z "$light_ring" ] || end_clusters; }

# Starts this store with syncs that can become longer, unless it runs, and warms it: start_light_ring open|secure
start_light_ring() {
  local options=()
  export GRAMME_SYNC_DELAY=$DIR/sync-delay
  say 0 >"$GRAMME_SYNC_DELAY"
  [ "$light_ring" != "$1" ] || { end_other_stores; return; }
  end_clusters
  launcher_flags
  cc -shared -fPIC -O1 -o "$DIR/slow-sync.so" "$ROOT/bench/lib/slow-sync.c" || die "The comparison needs a C compiler." 2
  [ "$1" = open ] || options=(--secure)
  LD_PRELOAD=$DIR/slow-sync.so start_this_store 3 ${options[@]+"${options[@]}"}
  light_ring=$1
  generate_load bench "${targets[@]/#/--node=}" warm-up-light >&2
}

# Sets others to the nodes of another store, as HOST:PORT@PID, and both to the options for turns: find_others STORE PORT
find_others() {
  local i=0 pid
  others=()
  while read -r pid; do others+=("127.0.0.$((++i)):$2@$pid"); done <"$DIR/pids-$1"
  both=("${targets[@]/#/--node=}" "${others[@]/#/--other=}" --set "protocol=$1" --set-this protocol=http --stored)
}

# Starts and warms both stores: start_beside_cassandra open|secure CASSANDRA_SETTINGS
start_beside_cassandra() {
  local login=()
  install_cassandra "$DIR/cassandra"
  start_light_ring "$1"
  CASSANDRA_SETTINGS=$2 LD_PRELOAD=$DIR/slow-sync.so start_cassandra_nodes 3
  find_others cassandra 9042
  if [ "$1" = secure ]; then
    login=(--ca "$DIR/cassandra.pem" --user cassandra --secret-file "$STATE/secret")
    both+=(--other-ca "$DIR/cassandra.pem")
  fi
  # In the directory of this store, the generator would find its CA.
  STATE=$DIR generate_load bench "${others[@]/#/--node=}" ${login[@]+"${login[@]}"} --set protocol=cassandra warm-up-light >&2
}

# Adds a row for each scenario: add_rows TITLE SYNC_DELAY_MILLIS SCENARIO=GOAL...
add_rows() {
  local title=$1 table=$DIR/light.md goals=("${@:3}") each
  say $(($2 * 1000)) >"$GRAMME_SYNC_DELAY"
  generate_load beside "${both[@]}" --turns $((2 * turns)) --within 10000 "${goals[@]%=*}" >"$table" \
    || die "The load beside $title failed."
  [ -s "$BESIDE_LIGHT" ] || sed -n '1s/^/| beside /p; 2s/^/|---/p' "$table" >"$BESIDE_LIGHT"
  sed "1,2d; s/^/| $title /" "$table" | tee -a "$BESIDE_LIGHT" >&2
  for each in "${goals[@]}"; do
    grep -q "^| ${each%=*} .*| 0 and 0 |" "$table" || status=1
    add_goal "rate of ${each%=*}, beside $title" at-least "${each#*=}" times "$(cell "$table" "${each%=*}" ops/s)"
  done
}

measure_cassandra_synced() {
  start_beside_cassandra open 'commitlog_sync: batch'
  add_rows 'Cassandra, synced' 0 light-get=2 light-put=3
  add_rows 'Cassandra, synced, 1 ms more' 1 light-put=2.4
  add_rows 'Cassandra, synced, 5 ms more' 5 light-put=2
}

measure_cassandra_default() {
  start_beside_cassandra open "$CASSANDRA_SETTINGS"
  add_rows 'Cassandra, unsynced' 0 light-put=1.2
}

measure_cassandra_secure() {
  start_beside_cassandra secure "commitlog_sync: batch"$'\n'"$(secure_cassandra)"
  add_rows 'Cassandra, synced, TLS and a user' 0 light-get=2 light-put=2
}

# Only the code of consistent keys is still cold, and etcd compiles nothing.
measure_etcd() {
  install_etcd "$DIR/etcd"
  start_light_ring open
  generate_load bench "${targets[@]/#/--node=}" --set consistent=true light-mixed light-mixed light-update light-mixed >&2
  start_etcd_members
  await_etcd
  find_others etcd "$ETCD_CLIENT_PORT"
  both+=(--set consistent=true)
  generate_load bench "${others[@]/#/--node=}" --set protocol=etcd --set consistent=true light-put >&2
  add_rows etcd 0 light-get=2 light-put=1.2 light-update=1
}
