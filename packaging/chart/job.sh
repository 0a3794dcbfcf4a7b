#!/usr/bin/env bash
# Runs the command of a Job with the credentials that the ring accepts now: job.sh COMMAND [ARGUMENT...]
# The values describe the next revision, but pods can still run 0.6.0, which does not accept a certificate as its operator.
#
#   JOB_NODES     the first pods, with commas. An update reaches them last
#   JOB_IS_OPEN   the value open
#   JOB_IS_HOOK   whether no pod has changed yet
#   JOB_LOGIN     folder with the ring key; or with ca.pem, the certificate of the first pod, and the secret of JOB_USER
#   JOB_USER      the value jobs.user
set -euo pipefail

# Whether the ring serves a command with these variables: serves [NAME=VALUE...]
serves() { env "$@" gramme members --node "$JOB_NODES" >/dev/null 2>&1; }

serves_strangers() { serves || { [ -e "$JOB_LOGIN/ca.pem" ] && serves "GRAMME_CA=$JOB_LOGIN/ca.pem"; }; }

if $JOB_IS_HOOK && ! $JOB_IS_OPEN && serves_strangers; then
  echo 'This ring serves clients without a user, so its pods would not start again. To keep it open, add "open: true" to your' \
    'values. To close it afterwards, see docs/operate/kubernetes.md#close-an-open-ring. No pod has changed.' >&2
  exit 1
fi

operator=()
if [ -e "$JOB_LOGIN/ring-key" ]; then
  operator=("GRAMME_RING_KEY_FILE=$JOB_LOGIN/ring-key")
elif [ -e "$JOB_LOGIN/ca.pem" ]; then
  # The command line presents the certificate that its run directory names.
  run=$(mktemp -d)
  echo 127.0.0.1:8098 >"$run/address"
  echo "$JOB_LOGIN" >"$run/tls-dir"
  operator=("GRAMME_RUN=$run")
fi
user=("GRAMME_CA=$JOB_LOGIN/ca.pem" "GRAMME_USER=$JOB_USER" "GRAMME_SECRET_FILE=$JOB_LOGIN/secret")

# The operator comes first, because a new pod has no users.
if { $JOB_IS_OPEN || [ -n "$JOB_USER" ]; } && ! serves "${operator[@]}"; then
  if [ -n "$JOB_USER" ] && serves "${user[@]}"; then exec env "${user[@]}" gramme "$@"; fi
  if $JOB_IS_OPEN && serves; then exec gramme "$@"; fi
fi
exec env "${operator[@]}" gramme "$@"
