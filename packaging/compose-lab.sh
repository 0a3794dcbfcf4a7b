# shellcheck shell=bash
# Functions of packaging/test-image that run the services of compose.yaml with buildah. They need a network namespace and
# a mount namespace of their own, and a folder in $work.

declare -A containers=() nodes=()

create_network() {
  mkdir -p /run/netns
  mount -t tmpfs tmpfs /run/netns
  ip link set lo up
  ip link add containers type bridge
  ip address add 10.0.0.1/24 dev containers
  ip link set containers up
  echo '127.0.0.1 localhost' >"$work/hosts"
  mount --bind "$work/hosts" /etc/hosts
  unset {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
}

# Creates a container with a network of its own: create_container NAME ADDRESS
create_container() {
  containers[$1]=$(buildah from localhost/gramme-test)
  # buildah can mount the VOLUME of the image over the one of Compose.
  buildah config --volume /var/lib/gramme- "${containers[$1]}"
  ip netns add "$1"
  ip link add "$1" type veth peer name eth0 netns "$1"
  ip link set "$1" master containers up
  ip -n "$1" link set lo up
  ip -n "$1" link set eth0 up
  set_address "$1" "$2"
}

# Gives a container an address, to which its name then leads: set_address NAME ADDRESS
set_address() {
  local others
  ip -n "$1" address flush dev eth0
  ip -n "$1" address add "$2/24" dev eth0
  others=$(grep -v " $1$" "$work/hosts")
  printf '%s\n' "$others" "$2 $1" >"$work/hosts"
}

# Reads the file of Compose with the present variables.
read_compose() { docker-compose -f packaging/compose.yaml config >"$work/compose.yaml"; }

# Sets words to those of a service: words_of SERVICE environment|volumes|command
words_of() {
  mapfile -d '' words < <(/usr/bin/python3 - "$work/compose.yaml" "$@" <<'END'
import sys, yaml
service = yaml.safe_load(open(sys.argv[1]))["services"].get(sys.argv[2], {})
words = {
    "environment": [f"{name}={value}" for name, value in service.get("environment", {}).items() if value is not None],
    "volumes": service.get("volumes", []),
    "command": service.get("entrypoint", ["gramme", "run"]) + service.get("command", []),
}
sys.stdout.write("".join(word + "\0" for word in words[sys.argv[3]]))
END
  )
}

# Runs a command with the variables and volumes of a service: run_as SERVICE CONTAINER COMMAND...
run_as() {
  local words each source target options=(--hostname "$2" --volume "$work/hosts:/etc/hosts:ro")
  words_of "$1" environment
  for each in "${words[@]}"; do options+=(--env "$each"); done
  words_of "$1" volumes
  for each in "${words[@]}"; do
    IFS=: read -r source target _ <<<"$each"
    if [[ $source != /* ]]; then
      each=$work/volume-$each
      # An engine gives a new volume the content and the owner of its mount point.
      [ -e "$work/volume-$source" ] || cp -a "$(buildah mount "${containers[$2]}")$target" "$work/volume-$source"
    fi
    options+=(--volume "$each")
  done
  nsenter "--net=/run/netns/$2" buildah run "${options[@]}" "${containers[$2]}" -- "${@:3}"
}

# Runs the command of a service: run_service SERVICE CONTAINER [ARGUMENT...]
run_service() {
  local words
  words_of "$1" command
  run_as "$1" "$2" "${words[@]}" "${@:3}"
}

# Runs a command beside the node of a container. A container that Compose does not name has only the image's settings.
inside() { run_as "$1" "$@"; }

start() {
  run_service "$1" "$@" >"$work/log-$1" 2>&1 &
  nodes[$1]=$!
}

# buildah would kill the node instead of passing the signal on.
signal() { kill "-$1" "$(<"$(buildah mount "${containers[$2]}")/run/gramme/pid")"; }

stop() {
  signal TERM "$1"
  wait "${nodes[$1]}" || fail "container $1 ended with code $?"
  unset "nodes[$1]"
}

remove_containers() {
  local each
  for each in "${!nodes[@]}"; do signal KILL "$each" 2>/dev/null || true; done
  wait
  for each in "${containers[@]}"; do buildah rm "$each" >/dev/null || true; done
}
