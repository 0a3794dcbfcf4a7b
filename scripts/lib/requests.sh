# shellcheck shell=bash
# Functions that send requests to a node, and read its responses. node.sh sources this file.

NO_REASON='gives no reason'

require_curl() {
  command -v curl >/dev/null 2>&1 || die "curl is not installed. This script needs it to query nodes." 2
}

# Sends a GET request and prints the body, for any status: ask_node HOST:PORT PATH. Fails if the node does not respond.
# Without -g, curl reads the brackets of an IPv6 address as a list.
ask_node() { curl -gsS --max-time 3 "http://$1$2" 2>/dev/null; }

# Sends a request to the node of a run directory as its operator, and prints the body: ask_operator RUN_DIR PATH [CURL_OPTION...]
# A node with a certificate receives it over https, with the secret in its data directory.
ask_operator() { local run=$1 path=$2; shift 2; ask_operator_at "$run" "$(operator_address "$run")" "$path" "$@"; }

# The same, at one of the addresses of the node: ask_operator_at RUN_DIR ADDRESS PATH [CURL_OPTION...]
ask_operator_at() {
  local run=$1 address=$2 path=$3 port=${2##*:} folder trusted
  shift 3
  folder=$(cat "$run/tls-dir" 2>/dev/null) || folder=''
  if [ -z "$folder" ]; then
    curl -gsS --max-time 3 "$@" "http://$address$path" 2>/dev/null
    return
  fi
  trusted=$(cat "$run/tls-ca" 2>/dev/null) || trusted=ca.pem
  # The certificate of every node is valid for localhost. Other users can read the arguments of curl, but not its input.
  operator_login "$run" | curl -gsS --max-time 3 -K - --cacert <(text_of "$folder/$trusted" 2>/dev/null) --connect-to "localhost:$port:$address" \
    "$@" "https://localhost:$port$path" 2>/dev/null
}

# Prints the credentials of the operator as an option of curl, if this user can read them: operator_login RUN_DIR
operator_login() {
  local secret
  secret=$(cat "$(cat "$1/data-dir" 2>/dev/null)/access/operator" 2>/dev/null) || return 0
  say "user = \"operator:$secret\""
}

# Prints the address for requests under /admin and /internal, which has another port if gramme.operators.port is set:
# operator_address RUN_DIR
operator_address() {
  local address port
  address=$(node_address "$1")
  port=$(ask_operator_at "$1" "$address" /internal/self | json_field operator_port) || port=0
  case ${port:-0} in 0) say "$address" ;; *) say "${address%:*}:$port" ;; esac
}

is_ready() { curl -gsf --max-time 3 -o /dev/null "http://$1/health/ready" 2>/dev/null; }

# Prints the reasons that a node gives for not being ready.
reasons() {
  local body list='"reasons"[[:space:]]*:[[:space:]]*\[([^]]*)\]'
  if ! body=$(ask_node "$1" /health/ready); then say "does not respond yet"; return; fi
  if [[ $body =~ $list ]]; then body=${BASH_REMATCH[1]//\",\"/; }; else body=''; fi
  body=${body//\"/}
  say "${body:-$NO_REASON}"
}

# Prints why a node cannot serve all requests although it accepts them, one reason per line: limitations HOST:PORT
limitations() {
  local body list='"warnings":\["(.*)"\]'
  body=$(ask_node "$1" /health/ready) || { say "The node does not respond."; return; }
  [[ $body =~ $list ]] || return 0
  body=${BASH_REMATCH[1]//\",\"/$'\n'}
  say "$body" | sed 's/\\\(["\\]\)/\1/g'
}

# Prints the state of a running node: "ready", or "in part" or "not ready" with the reasons: readiness HOST:PORT
readiness() {
  local limits
  if ! is_ready "$1"; then say "not ready: $(reasons "$1")"; return; fi
  limits=$(limitations "$1")
  if [ -z "$limits" ]; then say ready; else say "in part: ${limits//$'\n'/ }"; fi
}

# Health checks need no credentials, so they name a setting in place of the folder of the certificate. Prints their text
# with the folder: with_folder RUN_DIR TEXT
with_folder() {
  local folder text=$2 setting="\${gramme.tls.dir}"
  folder=$(cat "$1/tls-dir" 2>/dev/null) || folder=$setting
  while [[ $text == *"$setting"* ]]; do
    printf '%s%s' "${text%%"$setting"*}" "$folder"
    text=${text#*"$setting"}
  done
  say "$text"
}

# Prints the first value of a field in JSON, which must be a word or a number.
json_field() {
  grep -o "\"$1\"[[:space:]]*:[[:space:]]*\"\{0,1\}[^\",}]*" | head -n 1 \
    | sed 's/^"[^"]*"[[:space:]]*:[[:space:]]*"\{0,1\}//'
}

# Runs a command as the operator of a node, whatever user the environment names: as_operator RUN_DIR COMMAND...
as_operator() {
  local run=$1
  shift
  env -u GRAMME_NODE -u GRAMME_CA -u GRAMME_USER -u GRAMME_SECRET_FILE -u GRAMME_RING_KEY_FILE "GRAMME_RUN=$run" "$ROOT/scripts/gramme" "$@"
}
