# shellcheck shell=bash
# Functions that run a CouchDB cluster on this machine, for comparisons. Source node.sh and ycsb.sh first.

COUCHDB_VERSION=3.3.1
COUCHDB_ADMIN=admin:comparison
# Erlang's nodes find each other at this port. The usual one can belong to other programs.
export ERL_EPMD_PORT=43690

# Installs CouchDB in a directory, by micromamba. Fails if that is not possible: install_couchdb DIR
install_couchdb() {
  [ ! -f "$1/installed-$COUCHDB_VERSION" ] || return 0
  command -v micromamba >/dev/null 2>&1 || return 1
  complain "Downloading CouchDB $COUCHDB_VERSION."
  micromamba create -y -q -p "$1" -c conda-forge "couchdb=$COUCHDB_VERSION" >&2 || return 1
  touch "$1/installed-$COUCHDB_VERSION"
}

# Starts the program by which the nodes find each other. Its pid goes to a file: start_epmd INSTALLATION PID_FILE
start_epmd() {
  local programs=("$1"/lib/couchdb/erts-*/bin)
  "${programs[0]}/epmd" -address 127.0.0.1,127.0.0.2,127.0.0.3 >/dev/null 2>&1 </dev/null &
  say "$!" >"$2"
  disown
}

# Prints the name of a node, which has to be unique on this machine: couchdb_name ADDRESS
couchdb_name() { say "couchdb${1##*.}@$1"; }

# Writes the settings of a node that its own defaults lack: configure_couchdb DIR ADDRESS
configure_couchdb() {
  mkdir -p "$1"
  cat >"$1/vm.args" <<ARGS
-name $(couchdb_name "$2")
-setcookie comparison
-start_epmd false
-kernel inet_dist_use_interface {${2//./,}}
-kernel error_logger silent
-sasl sasl_error_logger false
-kernel prevent_overlapping_partitions false
+SDio 16
+Bd -noinput
ARGS
  cat >"$1/local.ini" <<INI
[couchdb]
database_dir = $1/data
view_index_dir = $1/data
uuid = 00000000000000000000000000000001
default_security = everyone
[chttpd]
bind_address = $2
port = 5984
[chttpd_auth]
secret = comparison
[log]
writer = file
file = $1/couchdb.log
level = error
[admins]
${COUCHDB_ADMIN/:/ = }
INI
}

# Starts a node, and waits until it accepts clients: start_couchdb INSTALLATION DIR ADDRESS
start_couchdb() {
  configure_couchdb "$2" "$3"
  COUCHDB_ARGS_FILE=$2/vm.args COUCHDB_INI_FILES="$1/lib/couchdb/etc/default.ini $2/local.ini" \
    "$1/lib/couchdb/bin/couchdb" >"$2/out.log" 2>&1 </dev/null &
  say "$!" >"$2/pid"
  disown
  await_peer CouchDB "$2" ask_couchdb "$3" / >/dev/null
}

# Sends a request as administrator: ask_couchdb ADDRESS PATH [CURL OPTION...]
ask_couchdb() {
  local url=http://$1:5984$2
  shift 2
  curl -gsSf --max-time 20 -u "$COUCHDB_ADMIN" "$@" "$url" 2>/dev/null
}

# Makes one cluster of the three nodes, and creates the table of YCSB.
join_couchdb() {
  local address name
  for address in 127.0.0.2 127.0.0.3; do
    ask_couchdb 127.0.0.1 "/_node/_local/_nodes/$(couchdb_name "$address")" -X PUT -d '{}' >/dev/null \
      || die "CouchDB did not accept the node at $address"
  done
  for name in _users _replicator usertable; do
    ask_couchdb 127.0.0.1 "/$name?n=3" -X PUT >/dev/null || die "CouchDB did not create $name"
  done
}
