# shellcheck shell=bash
# The help of scripts/gramme. Source node.sh first. The build copies the text into the manual page.

# A line in brackets begins a part, and names the commands whose help contains it. Lines have at most 80 columns.
help_text() {
  cat <<'TEXT'
[overview]
Runs one node on this host, reads and writes keys, and changes the ring.

Usage: scripts/gramme COMMAND [OPTION...]
       scripts/gramme help COMMAND      its options and examples

The node on this host
  start                    start it, and wait until it is ready
  run                      run it in this process, for a supervisor
  stop                     stop it after the requests in flight
  status                   show its state; with --cluster, all problems
  doctor                   check this machine and the settings
  convert --to rocksdb     convert its data directory from LevelDB
  prepare                  make later starts faster

Keys
  get BUCKET/KEY...        read keys
  put BUCKET/KEY VALUE     write a key
  del BUCKET/KEY           delete a key
  renew BUCKET/KEY         extend the TTL of a value
  patch BUCKET/KEY JSON    change fields of a value in a consistent type
  increment BUCKET/KEY     add to a number in a consistent type
  counter, set, map        update a CRDT

Buckets
  ls [BUCKET]              list the keys of a bucket, or the buckets
  count BUCKET             count its keys
  empty BUCKET             delete all its keys
  query BUCKET INDEX TERM  find keys by an index
  index add, list, remove  declare indexes on fields of JSON values
  feed BUCKET              print its changes
  types [create TYPE]      list or create bucket types
  props BUCKET             show or change properties
  apply FILE               create the types, indexes and users of a file

Copies
  import FILE              store a CSV file, a JSON file, an export or a Riak
  export [BUCKET...]       write buckets as JSON Lines or CSV
  backup [--all]           back up a node or all members, or verify backups
  restore --from BACKUP    restore a stopped node, or fill another ring
  mirror                   keep a second ring current

Changes of the ring
  token                    print the command that enrols another node
  create [HOST:PORT...]    create the first ring
  resize HOST:PORT...      make exactly these nodes the members
  join, leave, replace     stage a change of the members
  force-remove NODE        stage the removal of a dead member
  capacity, zone           stage a new capacity or zone of a member
  changes, clear           show or discard the staged changes
  plan, commit             preview or apply them
  pause, resume            pause or resume all transfers
  upgrade-check            say whether a node may stop now
  reload                   apply changed settings without a restart

State of the ring
  ring, members, transfers   partitions, members and moves between them
  hints, anti-entropy      hinted handoff, and the comparison of replicas
  slow                     the latest slow requests, and where they waited
  consistency              how often reads miss the latest write

Security
  user list|add|remove     manage users and their secrets
  grant, revoke            change what a user may do
  ca                       print the certificate that clients must trust
  secure                   show or change the levels of TLS and access
  secure key, rotate       print or replace the ring key
  cert ca|node|user        create certificates with your own CA

This program
  completion               print the completion script for bash
  version                  print the version

Commands for keys, buckets and the ring work through any node, and take --json
and --node HOST:PORT. The default node is GRAMME_NODE, else that of the default
run directory, else 127.0.0.1:8098.

Environment
  JAVA_HOME                the Java that runs nodes and commands
  GRAMME_RUN, GRAMME_NODE  in place of --run and --node
  GRAMME_CA, GRAMME_USER, GRAMME_SECRET_FILE   in place of their options
  GRAMME_RING_KEY_FILE     the ring key, for a node and in place of its option
  GRAMME_OPEN              true lets a node on a network serve without a user
  GRAMME_CLI_HEAP          the heap of import, export and mirror (256m)

Exit codes
  0  done, also if nothing had to be done
  1  failed or rejected; for status, there is a problem
  2  a wrong option, or a missing file or program
  3  a node does not respond, so a write may have been applied
  4  a conditional or consistent write has changed nothing: retry it
[start]
Usage: scripts/gramme start [OPTION...] [-Dsetting=value...]

Starts the node, and waits until it is ready. After the timeout, or if the node
is ready only in part, the command fails, but the node continues to run. A new
node on a network prints a token for the other hosts instead.

Without --conf, it uses the configuration, data directory, node id and
addresses of the last start in the same run directory. Options override them.

  --no-wait          wait only until the node responds
[run]
Usage: scripts/gramme run [OPTION...] [-Dsetting=value...]

Runs the node in this process, for supervisors and containers. It logs to the
standard output, and stops if the file of --apply fails. It reads GRAMME_APPLY,
GRAMME_NODE_ID, GRAMME_NODE_ZONE, GRAMME_HTTP_ADVERTISED, and GRAMME_SEEDS with
commas between the addresses.

[stop]
Usage: scripts/gramme stop [OPTION...]

Stops the node after the requests in flight.

  --force            kill the node after the timeout
[status]
Usage: scripts/gramme status [OPTION...]

Shows the id, address, readiness and ring of a node. It exits with 1 if the
node does not run or is not ready, and with --cluster if there is a problem.

  --cluster          show all members, and each problem with its repair
  --watch            repeat the output every 2 seconds
  --node HOST:PORT   ask this node, on any host
[doctor]
Usage: scripts/gramme doctor [OPTION...] [-Dsetting=value...]

Checks this machine and the settings of its node, and names each repair.

[prepare]
Usage: scripts/gramme prepare

Creates the class archive, which makes starts faster. The first start does
this too, if the distribution is writable.
[start run]
  --join TOKEN       fetch the ring key with the token of another node, and
                     join its ring; - reads the token from the standard input
  --join-file FILE   the same with a token in a file
  --alone            create a ring of this node alone, if it has none
  --redis            open the Redis port, that of gramme.redis.port or 6379,
                     and create its type
  --apply FILE       with --alone: then apply this set-up file
[start run stop]
  --wait SECONDS     the timeout (default: 60)
[status doctor]
  --json             print JSON
[start run stop status doctor]
  --run DIR          the directory of the pid file and logs, one for each node
                     (default: run; in a source tree, target/run)
[start run doctor]
  --conf DIR|FILE    application.conf or its directory (default: conf)
  --data DIR         the data directory (default: that of the configuration)
  --http HOST:PORT   the HTTP address (default: that of the configuration)
  -Dsetting=value    any setting, for example -Dgramme.node.id=n2

GRAMME_MEMORY is the memory of the whole process, for example 2GiB.
GRAMME_JVM_OPTIONS adds to conf/jvm.options, for example -Xmx2g.
TEXT
}

# Prints the help of a command that the launcher runs itself, or the overview: usage [COMMAND]
usage() {
  help_text | awk -v command="${1:-overview}" '
    /^\[/ { is_shown = index(" " substr($0, 2, length($0) - 2) " ", " " command " "); next }
    is_shown' | sed "s|scripts/gramme|$(command_name)|g"
}
