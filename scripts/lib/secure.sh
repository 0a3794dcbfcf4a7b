# shellcheck shell=bash
# Functions of scripts/dev-cluster for a cluster with certificates and users. Requires node.sh and cluster.sh.

# Contains the CA and the certificates of all nodes.
CERTIFICATES=$STATE/certificates
DEV_USER=dev
DEV_PERMISSIONS=get,put,delete,list_keys,list_buckets,index,get_preflist,get_bucket,set_bucket,get_bucket_type,set_bucket_type,observe,operate,secure

# Creates the certificate of a node, and the CA before the first one, unless they exist: create_certificate NODE
create_certificate() {
  local log=$STATE/certificates.log
  if [ ! -e "$CERTIFICATES/ca.key" ]; then "$ROOT/scripts/gramme" cert ca --dir "$CERTIFICATES" >"$log" || return 1; fi
  [ ! -e "$CERTIFICATES/nodes/$1/ca.pem" ] || return 0
  "$ROOT/scripts/gramme" cert node "$1" --dir "$CERTIFICATES" --replace >>"$log"
}

# Adds a user with all permissions, and raises all levels, unless this was done: enforce_access RUN_DIR URL
enforce_access() {
  local run=$1 secret answer
  if [ ! -e "$STATE/env" ]; then
    # A user of an interrupted start has an unknown secret.
    as_operator "$run" user remove "$DEV_USER" >/dev/null 2>&1 || true
    answer=$(as_operator "$run" user add "$DEV_USER" --json) || return 1
    secret=$(say "$answer" | json_field secret)
    (umask 077 && say "$secret" >"$STATE/secret")
    as_operator "$run" grant "$DEV_USER" "$DEV_PERMISSIONS" on any >/dev/null || return 1
    raise_level "$run" clients require || return 1
    raise_level "$run" access watch || return 1
    raise_level "$run" access enforce --force || return 1
    {
      say "export GRAMME_NODE=$2 GRAMME_USER=$DEV_USER"
      printf 'export GRAMME_CA=%q GRAMME_SECRET_FILE=%q\n' "$CERTIFICATES/ca.pem" "$STATE/secret"
    } >"$STATE/env"
  fi
  explain_access "$2"
}

# Raises a level by one step, unless it has it or a higher one: raise_level RUN_DIR nodes|clients|access LEVEL [--force]
# On a busy machine, members can seem unreachable for some seconds after their start.
raise_level() {
  local run=$1 now answer until=$((SECONDS + 30))
  shift
  now=$(as_operator "$run" secure --json | json_field "$1") || return 1
  case $now in "$2" | enforce) return 0 ;; esac
  until answer=$(as_operator "$run" secure "$@" 2>&1); do
    [ "$SECONDS" -lt "$until" ] || die "$answer"
    sleep 1
  done
}

explain_access() {
  cat <<TEXT

The nodes accept only encrypted requests, and only the user $DEV_USER, who has all permissions. To use them in this shell:

  source ${STATE#"$PWD"/}/env
  scripts/gramme put tour/greeting hello
  scripts/gramme secure
  curl --cacert "\$GRAMME_CA" -u "\$GRAMME_USER:\$(cat "\$GRAMME_SECRET_FILE")" $1/buckets/tour/keys/greeting
TEXT
}
