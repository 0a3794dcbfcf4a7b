# shellcheck shell=bash
# Functions of scripts/gramme for the tokens with which nodes fetch the ring key. Source node.sh and cluster.sh first.

# Prints the token of an option, or exits: read_token --join|--join-file VALUE
read_token() {
  local text=$2 form='gramme1:[^[:space:]'"'\""']+:[0-9]+:[A-Za-z0-9_-]{76}'
  if [ "$1" = --join-file ]; then
    if [ ! -r "$2" ] || [ -d "$2" ]; then die "The token file $2 does not exist, or cannot be read." 2; fi
    text=$(text_of "$2")
  elif [ "$2" = - ]; then text=$(head -c 65536); fi
  [[ "$text " =~ ($form)[^A-Za-z0-9_-] ]] || die "The token is cut or mistyped: it is one word, with gramme1:HOST:PORT: and 76 further characters." 2
  say "${BASH_REMATCH[1]}"
}

# Lets the node of a run directory use a token: enrol RUN_DIR TOKEN. Other users can read arguments, but not the input.
enrol() { say "$2" | as_operator "$1" join -; }

# Prints a token if the node of a run directory can do nothing before an operator uses one, and fails otherwise:
# offer_token RUN_DIR
offer_token() {
  local run=$1 text until=$((SECONDS + 30))
  [ -e "$run/tokens" ] || return 1
  # The node has read its journal when it names an epoch.
  until text=$(ask_operator "$run" /internal/self) && [[ $text == *'"ring_epoch"'* ]]; do
    [ "$SECONDS" -lt "$until" ] || return 1
    sleep 0.3
  done
  if [[ $text == *'"ring_epoch":0'* ]]; then
    say "Started: $(node_url "$run"). It has no ring yet."
  else
    [ "$(cat "$run/tokens")" = new ] || return 1
    # A ring of one needs nobody.
    [ "$(ask_operator "$run" /admin/members | grep -o '"http":' | wc -l)" -gt 1 ] || return 1
    say "Started: $(node_url "$run")."
  fi
  as_operator "$run" token || die "The node runs, but has printed no token. Run: $(command_name) token"
}
