#!/usr/bin/env bash
# Backs up the Helm release "shop" to object storage. Adapt its name, the target of rclone, and --keep to backupKeep.
set -eo pipefail
kubectl exec shop-0 -- gramme backup --all --keep 2
size=$(kubectl get statefulset shop -o jsonpath='{.spec.replicas}')
for pod in $(seq -f shop-%g 0 $((size - 1))); do
  kubectl exec "$pod" -- tar -C /var/lib/gramme/backups -cf - "$pod" | rclone rcat "remote:backups/$(date +%F)/$pod.tar"
done
