# shellcheck shell=bash
# Runs programs that belong to the tests of a module. Source node.sh first.

# Sets TEST_CLASSPATH to the class path of a module's tests: require_test_classpath MODULE DEPENDENCY...
# It builds them only if a source file of these modules is newer than the last build. A concurrent Maven in the same source
# tree is therefore not disturbed.
require_test_classpath() {
  local dir=$ROOT/$1/target module built=true sources=("$ROOT/pom.xml")
  local file=$dir/test-classpath
  for module in "$@"; do
    sources+=("$ROOT/$module/pom.xml" "$ROOT/$module/src")
    [ ! -d "$ROOT/$module/src/main" ] || [ -d "$ROOT/$module/target/classes" ] || built=false
  done
  [ -f "$file" ] && [ -d "$dir/test-classes" ] || built=false
  if ! "$built" || [ -n "$(find "${sources[@]}" -newer "$file" -print -quit)" ]; then
    command -v mvn >/dev/null 2>&1 || die "Maven is not installed. The build of the tests of $1 needs version 3.10 or newer." 2
    complain "Building the tests of $1."
    (cd "$ROOT" && mvn -B -q process-test-classes -pl "$1" -am) >&2 || die "The build of the tests of $1 failed. Maven prints the reason above."
    touch "$file"
  fi
  TEST_CLASSPATH=$dir/test-classes:$dir/classes:$(cat "$file")
}
