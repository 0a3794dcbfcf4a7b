package io.gramme.core.ring;

/** The progress of a node that gains a partition. Each step implies the one before. */
public enum TransferProgress {
  /** The node has compared the partition with all old replicas and stores all their keys. */
  READY,
  /** The node has compared again with each old replica after that replica was fenced. */
  COMPLETE
}
