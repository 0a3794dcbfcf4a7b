package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;

/**
 * The number of replicas and the conflict resolution of a key, from the bucket at its last write.
 * Each record stores the policy, so that replicas can repair each other without the bucket's
 * properties.
 *
 * @param replicas N, from 1 to {@link #MAX_REPLICAS}
 * @param reconciliation resolution of concurrent versions
 */
public record ReplicationPolicy(int replicas, Reconciliation reconciliation) {

  /** The maximum number of replicas of a key. */
  public static final int MAX_REPLICAS = 100;

  /** The policy of a key that was never written. {@link #merge} prefers any other policy. */
  public static final ReplicationPolicy NONE =
      new ReplicationPolicy(1, Reconciliation.LAST_WRITE_WINS);

  public ReplicationPolicy {
    if (replicas < 1 || replicas > MAX_REPLICAS)
      throw new IllegalArgumentException(replicas + " replicas");
  }

  /**
   * The policy for two replicas that differ, without a writer that decides: the larger N, and
   * siblings if either keeps them, so that no version is lost. A key that has had a proposal stays
   * consistent. Commutative, associative and idempotent.
   */
  public ReplicationPolicy merge(ReplicationPolicy other) {
    return new ReplicationPolicy(
        Math.max(replicas, other.replicas), reconciliation.stricter(other.reconciliation));
  }

  /** Whether a replica has accepted a proposal for the key. */
  public boolean isConsistent() {
    return reconciliation == Reconciliation.HIGHEST_BALLOT;
  }

  /** The policy with at least this number of replicas. */
  public ReplicationPolicy withMinReplicas(int more) {
    return more <= replicas ? this : new ReplicationPolicy(more, reconciliation);
  }

  public void writeTo(ByteWriter out) {
    out.writeByte(replicas).writeByte(reconciliation.ordinal());
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes are not a policy
   */
  public static ReplicationPolicy readFrom(ByteReader in) {
    int replicas = in.readByte();
    int choice = in.readByte();
    if (replicas == 0 || replicas > MAX_REPLICAS || choice >= Reconciliation.values().length)
      throw new MalformedBytesException(
          "invalid replication policy: " + replicas + " replicas, resolution " + choice);
    return new ReplicationPolicy(replicas, Reconciliation.values()[choice]);
  }
}
