package io.gramme.replica.vnode;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.ImportWriter;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Lifetime;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One replica of a set or counter that expires. All times are seconds since 1970. */
final class ExpiringReplica {

  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.KEEP_SIBLINGS);

  private final Random writerIds;
  private boolean writesFormat6 = true;
  private final RecordRules rules =
      new RecordRules(20, 100, 1 << 20, StateLimits.DEFAULT, () -> writesFormat6);
  private LocalRecord record = LocalRecord.NONE;

  ExpiringReplica(long seed) {
    writerIds = new Random(seed);
  }

  void writeFormat6(boolean writes) {
    writesFormat6 = writes;
  }

  /** An update with a lifetime; 0 for none. */
  static DataTypeUpdate adding(String element, int lifetime) {
    return update(new Operation.UpdateSet(elements(element), elements()), lifetime);
  }

  static DataTypeUpdate removing(String element, int lifetime) {
    return update(new Operation.UpdateSet(elements(), elements(element)), lifetime);
  }

  static DataTypeUpdate update(Operation operation, int lifetime) {
    DataType type = operation instanceof Operation.Increment ? DataType.COUNTER : DataType.SET;
    return OperationFormat.encode(type, operation).lasting(new Lifetime(lifetime));
  }

  private static SortedSet<Blob> elements(String... texts) {
    return new TreeSet<>(Stream.of(texts).map(Blob::utf8).toList());
  }

  /** Applies an update whose client has just read this replica. */
  ExpiringReplica at(int second, DataTypeUpdate update) {
    return at(second, siblings().context(), update);
  }

  ExpiringReplica at(int second, VersionVector seen, DataTypeUpdate update) {
    Change change = decide(Identities.at(time(second)), second, seen, update);
    record = ((Change.Store) change).record();
    return this;
  }

  ExpiringReplica deleteAt(int second) {
    return at(second, update(new Operation.Delete(), 0));
  }

  /** Stores a state that supersedes the deletes too, as earlier releases write it. */
  ExpiringReplica replaceAt(int second, String element, int lifetime) {
    ImportWriter writer = new ImportWriter(writerIds.nextLong(), 1);
    HybridTime time = time(second).atLeastAfter(siblings().latestTime());
    StateEdit edit =
        new Operation.UpdateSet(elements(element), elements()).toEdit(VersionVector.EMPTY);
    Expiry end = new Lifetime(lifetime).expiry().writtenAt(time.millis());
    return receive(
        Siblings.of(writer.state(0, time, writer.past(siblings()), DataType.SET, edit, end)));
  }

  /** The decision about one copy of a request. It stores nothing. */
  Change decide(WriteIdentity identity, int second, VersionVector seen, DataTypeUpdate update) {
    long millis = time(second).millis();
    var source =
        new VersionSource(
            identity, millis, new HybridClock(() -> millis, 60_000), 1, writerIds::nextLong);
    return rules.createVersion(record, seen, update, POLICY, source);
  }

  ExpiringReplica receive(Siblings others) {
    record = ((Change.Store) rules.merge(record, others, POLICY, MergeCause.WRITE)).record();
    return this;
  }

  ExpiringReplica scanAt(int second) {
    record = rules.expire(record, time(second).millis()).record();
    return this;
  }

  Siblings siblings() {
    return record.siblings();
  }

  /** The dot of the last update that this replica has applied. */
  Dot lastDot() {
    return new Dot(record.dots().writerId(), record.dots().counter());
  }

  /** The elements that a read of a set returns. */
  List<String> readAt(int second) {
    DataValue value = DataValue.of(DataType.SET, siblings().asOf(time(second).millis()).state());
    return ((DataValue.Elements) value).values().stream().map(Blob::text).toList();
  }

  static HybridTime time(int second) {
    return HybridTime.ofMillis(1_000L * second);
  }
}
