# shellcheck shell=bash
# Installs the packages of Debian that tests need, on this machine or in a new system.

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
  # The machine keeps the versions that it has.
  apt-get install -y -q --no-upgrade --no-install-recommends "$@"
  [ -z "$policy" ] || rm "$policy"
}

# Creates a Debian with Java and further packages, as a directory or a tar file: create_debian TARGET SUITE PACKAGE,...
create_debian() {
  # The proxies and checks of this machine apply to the installation too.
  apt-config dump --format '%F "%v";%n' | grep -E '^Acquire::(Check-|.*[Pp]roxy)' >"$1.options" || true
  mmdebstrap --quiet --mode=root --variant=apt "--aptopt=$1.options" "--include=openjdk-25-jre-headless,$3" "$2" "$1"
}
