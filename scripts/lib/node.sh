# shellcheck shell=bash
# Functions that the scripts share. This file finds the distribution, and the node of a run directory. It sources the others.
#
# The run directory of a node contains:
#   pid       process id of the JVM
#   address   host:port of the HTTP server; the node writes it after it has checked its settings
#   tls-dir   folder with its certificate, if it has one;  data-dir  its data directory; the node writes them
#   tls-ca, tls-certificate, tls-key   the names of these files in that folder
#   redis-port  the port for Redis clients, if it has one; the node writes it
#   tokens    exists if the node keeps its ring key itself; the node writes it
#   warning   warnings for the operator, one per line; the node writes it
#   error     the reason why the node did not start, in one line; the node writes it, or run after a failed set-up
#   applying  exists until run has applied its set-up file
#   options   options of scripts/gramme start, which the next start repeats
#   out.log   output of the JVM;  gramme.log  log of the node

MAIN_CLASS=io.gramme.process.NodeProgram
ADMIN_CLASS=io.gramme.cli.Gramme

say() { printf '%s\n' "$*"; }
complain() { printf '%s\n' "$*" >&2; }
die() { complain "$1"; exit "${2:-1}"; }

# Root of the distribution or source tree that contains this script.
ROOT=$(CDPATH='' cd "${BASH_SOURCE[0]%/*}/../.." && pwd -P)

# shellcheck source=scripts/lib/text.sh
. "$ROOT/scripts/lib/text.sh"
# shellcheck source=scripts/lib/memory.sh
. "$ROOT/scripts/lib/memory.sh"
# shellcheck source=scripts/lib/jvm.sh
. "$ROOT/scripts/lib/jvm.sh"
# shellcheck source=scripts/lib/archives.sh
. "$ROOT/scripts/lib/archives.sh"
# shellcheck source=scripts/lib/requests.sh
. "$ROOT/scripts/lib/requests.sh"
# shellcheck source=scripts/lib/start.sh
. "$ROOT/scripts/lib/start.sh"

absolute() { case $1 in /*) say "$1" ;; *) say "$PWD/$1" ;; esac; }

is_source_tree() { [ -f "$ROOT/pom.xml" ] && [ ! -d "$ROOT/lib" ]; }

# Prints the directory that contains lib/: this distribution, or the one that the build created, if it exists.
distribution() {
  if ! is_source_tree; then say "$ROOT"; return; fi
  local dir
  for dir in "$ROOT"/server/target/gramme-*/; do
    if [ -d "$dir/lib" ]; then say "${dir%/}"; return; fi
  done
}

require_distribution() {
  DIST=$(distribution)
  [ -n "$DIST" ] || die "This source tree is not built. Run in $ROOT: mvn -Dmaven.test.skip=true -pl server -am package" 2
  [ -d "$DIST/lib" ] || die "$DIST contains no lib/. Unpack the distribution again." 2
  # Java separates the entries of a class path by colons, and has no way to quote one.
  case $DIST in *:*) die "Java cannot load classes from $DIST: the path contains a colon. Move the directory." 2 ;; esac
}

# Prints the pid of the node of a run directory, and fails if it does not run. Another process can have the pid by now, so
# its option gramme.run-dir must name the same directory, by any path.
node_pid() {
  local pid run
  [ -f "$1/pid" ] || return 1
  pid=$(cat "$1/pid")
  case $pid in '' | *[!0-9]*) return 1 ;; esac
  run=$(property_of "$pid" gramme.run-dir)
  [ -n "$run" ] || return 1
  [ "$run" = "$1" ] || [ "$run" -ef "$1" ] || return 1
  say "$pid"
}

# Deletes the pid file if its process has ended: forget_pid RUN_DIR. A supervisor can have started the next node by now.
# That process is a script at first, which node_pid does not recognize.
forget_pid() { kill -0 "$(cat "$1/pid" 2>/dev/null)" 2>/dev/null || rm -f "$1/pid"; }

# Prints the value of a JVM's option -DNAME=VALUE, or nothing: property_of PID NAME
property_of() {
  local argument value=''
  while IFS= read -r argument; do case $argument in "-D$2="*) value=${argument#*=} ;; esac; done < <(arguments_of "$1")
  [ -z "$value" ] || say "$value"
}

# Prints the arguments of a process, one per line. Without /proc, a new line begins only at a dash.
arguments_of() {
  local argument
  if [ -r "/proc/$1/cmdline" ]; then while IFS= read -r -d '' argument; do say "$argument"; done 2>/dev/null <"/proc/$1/cmdline" || true
  else ps -ww -o command= -p "$1" 2>/dev/null | awk '{ gsub(/ -/, "\n-"); print }' || true; fi
}

# Whether SIGSTOP has paused a process.
is_paused() { case $(ps -o stat= -p "$1" 2>/dev/null) in T*) return 0 ;; *) return 1 ;; esac; }

# Prints the URL of the node of a run directory: node_url RUN_DIR
node_url() { if [ -s "$1/tls-dir" ]; then say "https://$(node_address "$1")"; else say "http://$(node_address "$1")"; fi; }

# Prints the run directory of commands without --run.
default_run() { if [ -n "${GRAMME_RUN:-}" ]; then say "$GRAMME_RUN"; elif is_source_tree; then say "$ROOT/target/run"; else say "$ROOT/run"; fi; }

# Prints the directory of the development cluster.
dev_cluster_state() { say "${GRAMME_DEV_STATE:-$ROOT/target/dev-cluster}"; }

# Prints the first word of commands for operators: "gramme" if the PATH finds this installation by that name.
command_name() {
  local command
  command=$(command -v gramme) || command=''
  if [ -n "$command" ] && [ "$command" -ef "$ROOT/scripts/gramme" ]; then say gramme; else say scripts/gramme; fi
}

node_address() { cat "$1/address" 2>/dev/null || true; }

# Deletes what an earlier node wrote for the scripts: forget_node RUN_DIR
forget_node() { rm -f "$1/address" "$1/error" "$1/warning" "$1"/tls-{dir,ca,certificate,key} "$1/tokens" "$1"/{data-dir,redis-port,applying}; }
