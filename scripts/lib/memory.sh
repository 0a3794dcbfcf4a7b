# shellcheck shell=bash
# Functions that size the heap of a node; docs/develop/decisions/0047. The node divides the rest of its memory itself, in
# io.gramme.config.MemoryBudget. node.sh sources this file.

HEAP_ROOM_CLASS=io.gramme.process.HeapRoom

# The heap takes a quarter of the memory, within these sizes in MiB.
MIN_HEAP=128
MAX_HEAP=4096
INITIAL_HEAP=256

# The number of nodes that share the memory.
NODES_OF_MACHINE=1

# The directory that contains proc and sys, so that tests can use another one.
SYSTEM_ROOT=''

# Sets MEMORY to the MiB that a process may use: those of the machine, or the lowest limit of its control group and the
# enclosing ones. It is empty if the system reports nothing: find_memory PID
find_memory() {
  local name size controllers group
  MEMORY=''
  if [ -r "$SYSTEM_ROOT/proc/meminfo" ]; then
    read -r name size _ <"$SYSTEM_ROOT/proc/meminfo"
    [ "$name" != MemTotal: ] || MEMORY=$((size / 1024))
  elif size=$(PATH=$PATH:/usr/sbin sysctl -n hw.memsize 2>/dev/null); then
    MEMORY=$((size / 1048576))
  fi
  [ -n "$MEMORY" ] && [ -r "$SYSTEM_ROOT/proc/$1/cgroup" ] || return 0
  while IFS=: read -r _ controllers group; do
    case ,$controllers, in
      ,,) lower_memory "$SYSTEM_ROOT/sys/fs/cgroup" "$group" memory.max memory.high ;;
      *,memory,*) lower_memory "$SYSTEM_ROOT/sys/fs/cgroup/memory" "$group" memory.limit_in_bytes ;;
    esac
  done <"$SYSTEM_ROOT/proc/$1/cgroup"
}

# Lowers MEMORY to the limits in these files of a group and its ancestors: lower_memory MOUNT GROUP FILE...
# In a container, the mount is the container's own group, and the folders below it can be absent.
lower_memory() {
  local mount=$1 group=${2%/} file bytes
  shift 2
  while :; do
    for file in "$@"; do
      # "max" and numbers of 19 digits mean no limit.
      if read -r bytes 2>/dev/null <"$mount$group/$file" && [[ $bytes =~ ^[0-9]{7,18}$ ]] && ((bytes / 1048576 < MEMORY)); then
        MEMORY=$((bytes / 1048576))
      fi
    done
    [[ $group == */* ]] || return 0
    group=${group%/*}
  done
}

# Prints the lines of a configuration file, and then the options, that can contain a setting of memory:
# memory_settings CONFIG_FILE OPTION...
memory_settings() {
  local names='memory|cache-bytes|write-buffer-bytes' option
  text_of "$1" 2>/dev/null | LC_ALL=C grep -aE "^([^#].*)?($names|include)" || true
  shift
  # Without quotes, because the variables can contain several options.
  # shellcheck disable=SC2086
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} "$@"; do
    if [[ $option =~ ^-Dgramme\.(storage\.)?($names)= ]]; then say "${option#-D}"; fi
  done
}

# Prints gramme.memory in MiB, if these lines contain nothing else, and in the usual form: plain_memory LINES
plain_memory() {
  local line mebibytes
  local form='^[[:space:]]*(gramme\.)?memory *[=:] *"?([1-9][0-9]{0,6}) *([MG]iB|[MG]i|[mgMG])"?[[:space:]]*(#.*)?$'
  while IFS= read -r line; do
    [[ $line =~ $form ]] || return 1
    case ${BASH_REMATCH[3]} in [gG]*) mebibytes=$((BASH_REMATCH[2] * 1024)) ;; *) mebibytes=${BASH_REMATCH[2]} ;; esac
  done <<<"$1"
  say "$mebibytes"
}

# Prints the limit of a node's process and the largest heap that fits, in MiB: heap_room CONFIG_FILE OPTION...
# This starts a JVM, which reads all forms of settings. It prints nothing for invalid ones, which the node then reports.
heap_room() {
  local config=$1 option properties=()
  shift
  for option in "$@"; do
    case $option in -Dgramme.* | -Dpekko.* | -Dconfig.* | -XX:ActiveProcessorCount=*) properties+=("$option") ;; esac
  done
  use_utf8
  cd "$ROOT" && "$JAVA" "${CLI_FLAGS[@]}" "${properties[@]}" "-Dconfig.file=$config" -cp "$DIST/lib/*" "$HEAP_ROOM_CLASS" 2>/dev/null
}

# Adds the options for memory to JVM_FLAGS: add_memory_flags PID CONFIG_FILE [-Dkey=value...]
# They come first, so that those of the operator win. With -Xms alone, the JVM raises the maximum to it.
add_memory_flags() {
  local config=$2 given=" ${JVM_FLAGS[*]} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" lines answer limit room heap
  find_memory "$1"
  shift 2
  [ -n "$MEMORY" ] || return 0
  limit=$((MEMORY / NODES_OF_MACHINE)) room=$MAX_HEAP
  JVM_FLAGS=("-Dgramme.launcher.memory=${limit}MiB" "${JVM_FLAGS[@]}")
  if [[ $given =~ \ -(Xmx|XX:MaxHeapSize|XX:MaxRAM) ]]; then return 0; fi
  lines=$(memory_settings "$config" "${JVM_FLAGS[@]}" "$@")
  if answer=$(plain_memory "$lines"); then
    limit=$((answer < limit ? answer : limit))
  elif [ -n "$lines" ] && [[ $(heap_room "$config" "${JVM_FLAGS[@]}" "$@") =~ ([0-9]+)\ ([0-9]+)$ ]]; then
    limit=${BASH_REMATCH[1]} room=${BASH_REMATCH[2]}
  fi
  heap=$((limit / 4 < room ? limit / 4 : room))
  # The JVM rounds a heap up, to at most 8 MiB.
  heap=$((heap < MIN_HEAP ? MIN_HEAP : heap > MAX_HEAP ? MAX_HEAP : heap / 8 * 8))
  JVM_FLAGS=("-XX:ErgoHeapSizeLimit=${heap}m" "${JVM_FLAGS[@]}")
  [[ $given =~ \ -(Xms|XX:InitialHeapSize|XX:InitialRAM) ]] \
    || JVM_FLAGS=("-Xms$((heap < INITIAL_HEAP ? heap : INITIAL_HEAP))m" "${JVM_FLAGS[@]}")
}

# Makes glibc's allocator hold little more than the storage engine uses. By default each of up to eight arenas per core
# keeps its own free blocks, and freed write buffers and large values stay in them.
limit_allocator() {
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2} MALLOC_MMAP_THRESHOLD_=${MALLOC_MMAP_THRESHOLD_:-262144}
  # A fixed threshold would otherwise make the allocator shrink an arena after each block of 128 KiB.
  export MALLOC_TRIM_THRESHOLD_=${MALLOC_TRIM_THRESHOLD_:-4194304}
}
