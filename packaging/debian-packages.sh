# shellcheck shell=bash
# Installs the packages of Debian that tests need.

install_packages() {
  if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null 2>&1; then
    echo "These packages are missing: $*. Install them, or run this script as root on Debian." >&2
    exit 2
  fi
  export DEBIAN_FRONTEND=noninteractive
  apt-get update -q
  # The tests need the programs of these packages, but not their services.
  local policy=/usr/sbin/policy-rc.d
  if [ -e "$policy" ]; then policy=''; else install -m 755 /dev/stdin "$policy" <<<$'#!/bin/sh\nexit 101'; fi
  apt-get install -y -q --no-install-recommends "$@"
  [ -z "$policy" ] || rm "$policy"
}
