# shellcheck shell=bash
# Functions of packaging/test-deb for a container with Debian and systemd. Its only network is a loopback interface.

root='' nspawn='' init='' groups=()

# Installs Debian, and sets root to its directory: create_machine DIRECTORY SUITE
create_machine() {
  root=$1/root
  # The package of the latest release depends on Debian's default Java, so an upgraded host has both.
  create_debian "$root" "$2" adduser,curl,debconf,default-jre-headless,systemd,procps
}

# Without systemd on this machine, no other program creates the control groups of the container.
create_groups() {
  local type options folder
  while read -r type options folder; do
    [ "$type" = cgroup2 ] || [[ $options == *name=systemd* ]] || continue
    mkdir "$folder/gramme-test-$$"
    groups+=("$folder/gramme-test-$$")
  done < <(findmnt -rn -t cgroup,cgroup2 -o FSTYPE,OPTIONS,TARGET)
}

# Starts the container, and waits until its systemd accepts commands.
boot_machine() {
  local options=(--quiet --register=no --private-network --console=passive) group
  if [ ! -d /run/systemd/system ]; then create_groups; options+=(--keep-unit); fi
  (
    for group in ${groups[@]+"${groups[@]}"}; do echo "$BASHPID" >"$group/cgroup.procs"; done
    exec systemd-nspawn "${options[@]}" --directory "$root" --boot </dev/null >"$root.log" 2>&1
  ) &
  nspawn=$!
  for _ in $(seq 120); do
    kill -0 "$nspawn" 2>/dev/null || break
    if init=$(pgrep -P "$nspawn" -x systemd) && inside systemctl -q is-active multi-user.target 2>/dev/null; then return 0; fi
    sleep 0.5
  done
  printf 'FAILED: the container did not start: %s\n' "$(tail -n 5 "$root.log")" >&2
  return 1
}

# Runs a command in the container.
inside() {
  [ -n "$init" ] && nsenter --all --target "$init" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin \
    DEBIAN_FRONTEND=noninteractive LC_ALL=C.UTF-8 "$@"
}

# Ends the container with all its processes, and deletes its control groups.
end_machine() {
  local group
  if [ -n "$nspawn" ]; then
    kill -KILL "${init:-$nspawn}" 2>/dev/null || true
    wait "$nspawn" || true
  fi
  for group in ${groups[@]+"${groups[@]}"}; do find "$group" -depth -type d -delete; done
}
