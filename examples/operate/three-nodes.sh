#!/usr/bin/env bash
# Starts a ring of three nodes on this machine. Run it in the folder of the installation.
set -e
for i in 1 2 3; do
  mkdir -p n$i
  echo "gramme { node.id = n$i, data-dir = \"$PWD/n$i/data\", backup.dir = \"$PWD/backups\", memory = 1 GiB
    http.port = $((8097 + i)), pb.port = $((8086 + i)), artery.base-port = $((25504 + 16 * i))
    seeds = [\"127.0.0.1:8098\", \"127.0.0.1:8099\"] }" > n$i/application.conf
  scripts/gramme start --conf n$i --run n$i/run --no-wait
done
scripts/gramme resize 127.0.0.1:8098 127.0.0.1:8099 127.0.0.1:8100
