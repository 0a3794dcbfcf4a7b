# shellcheck shell=bash
# Functions for the option --redis. Source node.sh and cluster.sh first.

REDIS_PORT=6379

# Creates the consistent type of the Redis port, unless it exists: create_redis_type RUN_DIR SECONDS
# A node rejects a new type until it knows the versions of all members.
create_redis_type() {
  local until=$((SECONDS + $2)) properties answer
  until properties=$(as_operator "$1" props --type redis --json 2>/dev/null); do
    if answer=$(as_operator "$1" types create redis gramme_consistent=true 2>&1); then return 0; fi
    if [ "$SECONDS" -ge "$until" ] || ! node_pid "$1" >/dev/null; then
      complain "The type redis was not created: $answer"
      return 1
    fi
    sleep 1
  done
  [ "$(say "$properties" | json_field gramme_consistent)" != true ] || return 0
  complain "The type redis exists and is not consistent, so the Redis port rejects all commands for keys. The node continues to run."
  complain "A type cannot become consistent. Use the port with another ring, for example in a new data directory."
  return 1
}
