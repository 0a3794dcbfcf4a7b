# shellcheck shell=bash
# Installs programs from conda-forge into target/. The current directory is the root of the source tree.

# Puts a program on the PATH, unless it is there: require_from_conda PROGRAM PACKAGE...
require_from_conda() {
  local program=$1 prefix=$PWD/target/programs/$1
  shift
  PATH=$PATH:$prefix/bin
  ! command -v "$program" >/dev/null || return 0
  command -v micromamba >/dev/null || { echo "$program is missing. Install it, or micromamba, which then installs: $*" >&2; exit 2; }
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$@" >&2
}
