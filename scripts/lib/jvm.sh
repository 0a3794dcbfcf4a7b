# shellcheck shell=bash
# Functions that find Java, and select the options of its JVMs. node.sh sources this file.

find_java() {
  if [ -n "${JAVA_HOME:-}" ]; then
    JAVA=$JAVA_HOME/bin/java
    JAVA=$(absolute "$JAVA")
    [ -x "$JAVA" ] || die "JAVA_HOME is $JAVA_HOME, which contains no bin/java. Set it to a JDK or JRE, 25 or newer." 2
  else
    JAVA=$(command -v java || true)
    [ -n "$JAVA" ] || die "Java is not installed. Install a JDK or JRE, 25 or newer, or set JAVA_HOME." 2
  fi
  # The file "release" of a JDK contains its version. "java -version" would start a JVM. Each command of an operator needs
  # the version, so this function starts as few processes as possible.
  local quoted='' release line
  release=$(readlink -f "$JAVA" 2>/dev/null || say "$JAVA")
  release=${release%/*}/../release
  if [ -r "$release" ]; then
    while [ -z "$quoted" ] && IFS= read -r line; do
      case $line in JAVA_VERSION=\"*\"*) quoted=${line#*\"}; quoted=${quoted%%\"*} ;; esac
    done <"$release"
  fi
  [ -n "$quoted" ] || quoted=$("$JAVA" -version 2>&1 | sed -n 's/.* version "\([^"]*\)".*/\1/p' | head -n 1)
  JAVA_RELEASE=${quoted:-unknown}
  JAVA_VERSION=${quoted#1.}
  JAVA_VERSION=${JAVA_VERSION%%[!0-9]*}
  [ "${JAVA_VERSION:-0}" -ge 25 ] || die "$JAVA is Java ${quoted:-unknown}. Gramme needs 25 or newer: install it or set JAVA_HOME." 2
}

# Pekko and the storage engines call methods about which the JVM otherwise prints warnings.
NATIVE_ACCESS=(--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED)

# Sets JVM_FLAGS to the options of every JVM that runs code of a node.
common_flags() {
  # With two cores or fewer, the callbacks of futures would otherwise share too few threads.
  JVM_FLAGS=(-Djava.util.concurrent.ForkJoinPool.common.parallelism=4 "${NATIVE_ACCESS[@]}")
  # The archive would otherwise contain machine code that another processor may not run (JDK-8388703).
  JVM_FLAGS+=(-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching)
}

# Less than half of the defaults. The code of a request lies in many small methods. By default the optimizing compiler puts
# hundreds of them into one, which costs more than half of its time and makes requests no faster.
INLINING=(-XX:MaxInlineLevel=6 -XX:FreqInlineSize=150 -XX:InlineSmallCode=1000)

# A member can return at another address. Java keeps a name for 30 s by default, and its absence for 10 s.
NAME_CACHE=(-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1)

# Sets JVM_FLAGS to the options of every node.
launcher_flags() {
  common_flags
  JVM_FLAGS+=("${NAME_CACHE[@]}")
  # Twice the defaults of the JVM. Its optimizing compiler then compiles the code that serves requests, but not the
  # code that only starts the node; docs/develop/decisions/0021.
  JVM_FLAGS+=(-XX:Tier4InvocationThreshold=10000 -XX:Tier4MinInvocationThreshold=1200
    -XX:Tier4CompileThreshold=30000 -XX:Tier4BackEdgeThreshold=80000)
  JVM_FLAGS+=("${INLINING[@]}")
  # By default, a small heap has regions of 1 MiB. A value of 1 MiB then takes two whole regions.
  JVM_FLAGS+=(-XX:G1HeapRegionSize=4m)
  # glibc would keep the small blocks that large values displace from the engine's cache; docs/develop/decisions/0047.
  JVM_FLAGS+=(-XX:TrimNativeHeapInterval=1000)
  # The processor then translates fewer addresses; docs/develop/decisions/0026.
  if grep -qsE '\[(always|madvise)\]' /sys/kernel/mm/transparent_hugepage/enabled; then
    JVM_FLAGS+=(-XX:+UseTransparentHugePages)
  fi
}
