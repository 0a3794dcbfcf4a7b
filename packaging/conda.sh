# shellcheck shell=bash
# Installs programs from conda-forge into target/. The current directory is the root of the source tree.

# Puts a program on the PATH, unless it is there: require_from_conda PROGRAM PACKAGE...
require_from_conda() {
  PATH=$PATH:$PWD/target/programs/$1/bin
  command -v "$1" >/dev/null || install_from_conda "$@"
}

# Installs packages into target/programs/PROGRAM: install_from_conda PROGRAM PACKAGE...
install_from_conda() {
  local program=$1 prefix=$PWD/target/programs/$1
  shift
  command -v micromamba >/dev/null || { echo "$program is missing. Install it, or micromamba, which then installs: $*" >&2; exit 2; }
  micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "$@" >&2
}
