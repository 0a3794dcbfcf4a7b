package io.gramme.replica.vnode;

import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Payload;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import java.util.Random;

/** The record of one key at one replica. It changes by the real rules, and passes its bytes. */
final class RuledReplica {

  private static final RecordRules RULES = new RecordRules(20, 100, 1 << 20);

  private final ReplicationPolicy policy;
  private final Random random;
  private LocalRecord record = LocalRecord.NONE;

  RuledReplica(Reconciliation reconciliation, long seed) {
    policy = new ReplicationPolicy(3, reconciliation);
    random = new Random(seed);
  }

  /** Runs one copy of a request, at the time of the request. */
  Change run(WriteIdentity identity, VersionVector seen, Payload payload) {
    var source = new VersionSource(identity, identity.time().millis(), 1, random::nextLong);
    return stored(RULES.createVersion(record, seen, payload, policy, source));
  }

  Change run(WriteIdentity identity, Payload payload) {
    return run(identity, VersionVector.EMPTY, payload);
  }

  /** Both replicas merge the versions of the other. */
  void exchange(RuledReplica other) {
    other.receive(siblings());
    receive(other.siblings());
  }

  void receive(Siblings siblings) {
    stored(RULES.merge(record, siblings, policy, MergeCause.WRITE));
  }

  Siblings siblings() {
    return record.siblings();
  }

  VersionVector context() {
    return siblings().context();
  }

  private Change stored(Change change) {
    if (change instanceof Change.Store store) {
      ByteWriter out = ByteWriter.growing(64);
      store.record().writeTo(out);
      record = LocalRecord.readFrom(ByteReader.of(out.toByteArray()));
    }
    return change;
  }
}
