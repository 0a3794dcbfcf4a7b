# shellcheck shell=bash
# Functions that run a Cassandra cluster on this machine, for comparisons. Source node.sh and ycsb.sh first.

CASSANDRA_VERSION=5.0.9
CASSANDRA_HEAP=${GRAMME_COMPARE_CASSANDRA_HEAP:-1g}
# The defaults of the file that Cassandra ships. A comparison can replace them.
CASSANDRA_SETTINGS=$'commitlog_sync: periodic\ncommitlog_sync_period: 10s'

# Installs Cassandra in a directory, by Maven: install_cassandra DIR
install_cassandra() {
  [ ! -f "$1/installed-$CASSANDRA_VERSION-with-java" ] || return 0
  command -v mvn >/dev/null 2>&1 || die "Maven is not installed. It downloads Cassandra." 2
  complain "Downloading Cassandra $CASSANDRA_VERSION."
  mkdir -p "$1"
  cat >"$1/pom.xml" <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.gramme</groupId>
  <artifactId>cassandra-for-comparison</artifactId>
  <version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.cassandra</groupId>
      <artifactId>cassandra-all</artifactId>
      <version>$CASSANDRA_VERSION</version>
    </dependency>
  </dependencies>
</project>
XML
  mvn -B -q -f "$1/pom.xml" dependency:copy-dependencies -DoutputDirectory="$1/lib" >&2 \
    || die "The download of Cassandra failed. Maven prints the reason above."
  # Cassandra 5 runs on no later Java.
  micromamba create -y -q -p "$1/jdk" -c conda-forge openjdk=17 >&2 || die "The download of Java 17 for Cassandra needs micromamba."
  touch "$1/installed-$CASSANDRA_VERSION-with-java"
}

# Writes the settings of a node that its own defaults lack: configure_cassandra DIR ADDRESS
configure_cassandra() {
  mkdir -p "$1"
  cat >"$1/cassandra.yaml" <<YAML
cluster_name: comparison
num_tokens: 16
auto_bootstrap: false
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.0.1"
listen_address: $2
rpc_address: $2
$CASSANDRA_SETTINGS
data_file_directories: ["$1/data"]
commitlog_directory: $1/commitlog
hints_directory: $1/hints
saved_caches_directory: $1/saved_caches
cdc_raw_directory: $1/cdc_raw
YAML
  cat >"$1/logback.xml" <<XML
<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d %-5level %logger{0} %msg%n</pattern></encoder>
  </appender>
  <root level="INFO"><appender-ref ref="out"/></root>
</configuration>
XML
}

# Starts a node, and waits until it accepts clients: start_cassandra INSTALLATION DIR ADDRESS
start_cassandra() {
  local package packages=''
  configure_cassandra "$2" "$3"
  # The options that Cassandra ships for Java 17.
  for package in java.base/jdk.internal.misc java.base/jdk.internal.ref java.base/jdk.internal.util java.base/java.lang.ref \
    java.management.rmi/com.sun.jmx.remote.internal.rmi java.rmi/sun.rmi.registry java.rmi/sun.rmi.server java.sql/java.sql \
    jdk.unsupported/sun.misc jdk.compiler/com.sun.tools.javac.file; do
    packages+=" --add-exports $package=ALL-UNNAMED"
  done
  for package in java.base/java.lang.module java.base/jdk.internal.{loader,ref,reflect,math,module,util.jar} \
    jdk.management/com.sun.management.internal java.base/sun.nio.ch \
    java.base/java.{io,nio,util,util.concurrent,util.concurrent.atomic,lang,lang.reflect,math}; do
    packages+=" --add-opens $package=ALL-UNNAMED"
  done
  # shellcheck disable=SC2086
  "$1/jdk/bin/java" "-Xms$CASSANDRA_HEAP" "-Xmx$CASSANDRA_HEAP" -Xss512k -XX:+UseG1GC -XX:+ParallelRefProcEnabled \
    -XX:MaxTenuringThreshold=1 -XX:G1HeapRegionSize=16m -XX:G1RSetUpdatingPauseTimePercent=5 -XX:MaxGCPauseMillis=300 \
    -XX:InitiatingHeapOccupancyPercent=70 -XX:+AlwaysPreTouch -XX:+PerfDisableSharedMem -Djava.net.preferIPv4Stack=true \
    -Djdk.attach.allowAttachSelf=true -Dio.netty.tryReflectionSetAccessible=true "${JVM_FLAGS[0]}" $packages \
    "-Dlogback.configurationFile=$2/logback.xml" "-Dcassandra.config=file://$2/cassandra.yaml" "-Dcassandra.storagedir=$2" -Dcassandra-foreground=yes \
    -Dcassandra.ring_delay_ms=2000 -cp "$1/lib/*" org.apache.cassandra.service.CassandraDaemon \
    >"$2/out.log" 2>&1 </dev/null &
  say "$!" >"$2/pid"
  disown
  await_peer Cassandra "$2" grep -qs 'Starting listening for CQL clients' "$2/out.log"
}
