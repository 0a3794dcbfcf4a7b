# shellcheck shell=bash
# Functions of scripts/dev-cluster for a cluster with certificates and users. Requires node.sh and cluster.sh.

DEV_USER=dev
DEV_PERMISSIONS=get,put,delete,list_keys,list_buckets,index,get_preflist,get_bucket,set_bucket,get_bucket_type,set_bucket_type,observe,operate,secure

# Creates the ring key of all nodes, unless it exists.
create_ring_key() {
  [ -s "$STATE/ring-key" ] || (umask 077 && head -c 32 /dev/urandom | base64 | tr '+/' '-_' | tr -d = >"$STATE/ring-key")
}

# Adds a user with all permissions, unless this was done: add_dev_user RUN_DIR URL
add_dev_user() {
  local run=$1
  if [ ! -e "$STATE/granted" ]; then
    # A user of an interrupted start may lack its secret.
    as_operator "$run" user remove "$DEV_USER" >/dev/null 2>&1 || true
    rm -f "$STATE/secret"
    as_operator "$run" user add "$DEV_USER" --out "$STATE" >/dev/null || return 1
    as_operator "$run" grant "$DEV_USER" "$DEV_PERMISSIONS" on any >/dev/null || return 1
    # Commands for one node need a single address.
    say "export GRAMME_NODE=$2" >>"$STATE/env"
    : >"$STATE/granted"
  fi
  explain_access "$2"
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
