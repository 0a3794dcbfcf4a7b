#!/usr/bin/env bash
# Runs the command of a Job with the credentials that the ring accepts now: job.sh COMMAND [ARGUMENT...]
# The values describe the next revision, but pods can still run 0.6.0, which does not accept a certificate as its operator.
#
#   JOB_NODES     the first pods, with commas. An update reaches them last
#   JOB_IS_OPEN   the value open
#   JOB_IS_HOOK   whether no pod has changed yet
#   JOB_USER      the value jobs.user
set -euo pipefail

# It has the ring key. With an own CA, it has ca.pem, the certificate of the first pod, and the secret of JOB_USER.
login=/etc/gramme/login

# Whether the ring serves a command with these variables: serves [NAME=VALUE...]
serves() { env "$@" gramme members --node "$JOB_NODES" >/dev/null 2>&1; }

serves_strangers() { serves || { [ -e $login/ca.pem ] && serves GRAMME_CA=$login/ca.pem; }; }

if $JOB_IS_HOOK && ! $JOB_IS_OPEN && serves_strangers; then
  echo 'This ring serves clients without a user, so its pods would not start again. To keep it open, add "open: true" to your' \
    'values. To close it afterwards, see docs/operate/kubernetes.md#upgrade-from-060. No pod has changed.' >&2
  exit 1
fi

operator=()
if [ -e $login/ring-key ]; then
  operator=("GRAMME_RING_KEY_FILE=$login/ring-key")
elif [ -e $login/ca.pem ]; then
  # The command line presents the certificate that its run directory names.
  mkdir -p /tmp/run
  echo 127.0.0.1:8098 >/tmp/run/address
  echo $login >/tmp/run/tls-dir
  operator=(GRAMME_RUN=/tmp/run)
fi
user=("GRAMME_CA=$login/ca.pem" "GRAMME_USER=$JOB_USER" "GRAMME_SECRET_FILE=$login/secret")

# The operator comes first, because a new pod has no users.
if { $JOB_IS_OPEN || [ -n "$JOB_USER" ]; } && ! serves "${operator[@]}"; then
  if [ -n "$JOB_USER" ] && serves "${user[@]}"; then exec env "${user[@]}" gramme "$@"; fi
  if $JOB_IS_OPEN && serves; then exec gramme "$@"; fi
fi
exec env "${operator[@]}" gramme "$@"
