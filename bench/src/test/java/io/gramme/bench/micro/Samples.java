package io.gramme.bench.micro;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.core.model.Value;
import java.util.List;

/** The data of the measurements. */
interface Samples {

  /** Three nodes. */
  List<NodeId> REPLICAS = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));

  /** The replication policy of most keys. */
  ReplicationPolicy POLICY = new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);

  /** A value of 1 KiB. */
  Value KIBIBYTE = Value.text("v".repeat(1024));

  /** One of many keys. */
  static Key key(int number) {
    return Key.of("bench", "k" + number);
  }

  /** A write with this version vector as its context. */
  static Siblings written(long actor, VersionVector seen) {
    return Siblings.of(
        new Version(new Dot(actor, 1), HybridTime.ofMillis(1_000 + actor), seen, KIBIBYTE));
  }
}
