# shellcheck shell=bash
# Loads this store and Cassandra with the same light client, for scripts/compare. Source its other files first. The functions
# add their rows to the file $BESIDE_CASSANDRA.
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

# Starts both stores with syncs that can become longer, and warms them: start_both CASSANDRA_SETTINGS [--secure]
start_both() {
  local i=0 pid
  end_clusters
  say 0 >"$GRAMME_SYNC_DELAY"
  LD_PRELOAD=$DIR/slow-sync.so start_this_store 3 "${@:2}"
  CASSANDRA_SETTINGS=$1 LD_PRELOAD=$DIR/slow-sync.so start_cassandra_nodes 3
  both=("${targets[@]/#/--node=}" --set protocol=cassandra --set-this protocol=http)
  while read -r pid; do both+=("--other=127.0.0.$((++i)):9042@$pid"); done <"$DIR/pids-cassandra"
  [ "$#" -eq 1 ] || both+=(--other-ca "$DIR/cassandra.pem")
  warming=(--unmeasured warm-up-light)
}

# Adds a row for each scenario: add_rows TITLE SYNC_DELAY_MILLIS SCENARIO=GOAL...
add_rows() {
  local title=$1 table=$DIR/light.md goals=("${@:3}") each
  say $(($2 * 1000)) >"$GRAMME_SYNC_DELAY"
  generate_load beside "${both[@]}" "${warming[@]}" --turns $((2 * turns)) --within 10000 "${goals[@]%=*}" >"$table" \
    || die "The load beside Cassandra failed."
  warming=(--stored)
  [ -s "$BESIDE_CASSANDRA" ] || sed -n '1s/^/| Cassandra /p; 2s/^/|---/p' "$table" >"$BESIDE_CASSANDRA"
  sed "1,2d; s/^/| $title /" "$table" | tee -a "$BESIDE_CASSANDRA" >&2
  for each in "${goals[@]}"; do
    grep -q "^| ${each%=*} .*| 0 and 0 |" "$table" || status=1
    add_goal "rate of ${each%=*}, beside Cassandra: $title" at-least "${each#*=}" times "$(cell "$table" "${each%=*}" ops/s)"
  done
}

prepare_both() {
  export GRAMME_SYNC_DELAY=$DIR/sync-delay
  launcher_flags
  install_cassandra "$DIR/cassandra"
  cc -shared -fPIC -O1 -o "$DIR/slow-sync.so" "$ROOT/bench/lib/slow-sync.c" || die "The comparison needs a C compiler." 2
}

measure_cassandra_synced() {
  prepare_both
  start_both 'commitlog_sync: batch'
  add_rows synced 0 light-get=2 light-put=3
  add_rows 'synced, 1 ms more' 1 light-put=2.4
  add_rows 'synced, 5 ms more' 5 light-put=2
  end_clusters
}

measure_cassandra_default() {
  prepare_both
  start_both "$CASSANDRA_SETTINGS"
  add_rows unsynced 0 light-put=1.2
  end_clusters
}

measure_cassandra_secure() {
  prepare_both
  start_both "commitlog_sync: batch"$'\n'"$(secure_cassandra)" --secure
  add_rows 'synced, TLS and a user' 0 light-get=2 light-put=2
  end_clusters
}
