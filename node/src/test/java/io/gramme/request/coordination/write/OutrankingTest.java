package io.gramme.request.coordination.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Field;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeUpdate;
import io.gramme.core.model.Durability;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.request.coordination.WritePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A write at the time 10 meets one that a faster clock has given the time 50. */
class OutrankingTest extends WriteRoundFixture {

  private static final WriteIdentity SLOW = at(10);
  private static final HybridTime AFTER_FAST = HybridTime.ofMillis(50).next();
  private static final Field NAME = Field.of(Blob.utf8("name"), DataType.REGISTER);
  private static final Field CITY = Field.of(Blob.utf8("city"), DataType.REGISTER);
  private static final Field VISITS = Field.of(Blob.utf8("visits"), DataType.COUNTER);
  private static final Payload VISIT =
      update(Map.of(NAME, assign("slow"), VISITS, new Operation.Increment(1)), Set.of());

  private long writerIds;

  @Test
  void raisesValueDirectlyAboveWhatOneReplicaKeeps() {
    LocalRecord fast = write(LocalRecord.NONE, Value.text("fast"), at(50));
    LocalRecord own = write(LocalRecord.NONE, MILK, SLOW);
    assertThat(required(MILK, SLOW, own, fast)).contains(AFTER_FAST);
    assertThat(required(MILK, SLOW, own, LocalRecord.NONE)).isEmpty();
  }

  @Test
  void raisesCorrectedValueThatLosesAtItsCoordinator() {
    WriteIdentity corrected = SLOW.correctedTo(SLOW.time());
    LocalRecord own = write(write(LocalRecord.NONE, Value.text("fast"), at(50)), MILK, corrected);
    assertThat(required(MILK, corrected, own, LocalRecord.NONE)).contains(AFTER_FAST);
    assertThat(required(MILK, SLOW.raisedTo(SLOW.time()), own, LocalRecord.NONE)).isEmpty();
  }

  @Test
  void sparesWriteThatHasReplacedThisCopyOrAnother() {
    LocalRecord own = write(LocalRecord.NONE, MILK, SLOW);
    LocalRecord reader = write(own, Value.text("reader"), at(50));
    assertThat(required(MILK, SLOW, own, reader)).isEmpty();
    LocalRecord twin = write(LocalRecord.NONE, MILK, SLOW.repeated());
    assertThat(required(MILK, SLOW.repeated(), twin, reader)).isEmpty();
  }

  @Test
  void raisesNoRepeatAboveItsOwnCopy() {
    LocalRecord one = write(LocalRecord.NONE, MILK, SLOW.repeated());
    LocalRecord other = write(LocalRecord.NONE, MILK, SLOW.repeated());
    assertThat(required(MILK, SLOW.repeated(), one, other)).isEmpty();
    assertThat(required(MILK, SLOW.repeated(), other, one)).isEmpty();
  }

  @Test
  void raisesRegisterAndCountsIncrementOnce() {
    LocalRecord fast = write(LocalRecord.NONE, assignment(NAME, "fast"), at(50));
    LocalRecord own = write(LocalRecord.NONE, VISIT, SLOW);
    assertThat(required(VISIT, SLOW, own, fast)).contains(AFTER_FAST);
    Siblings raised = write(own, VISIT, SLOW.raisedTo(AFTER_FAST)).siblings();
    // This version has the text with its first time.
    Siblings other = write(merged(fast, own), assignment(CITY, "Oslo"), at(60)).siblings();
    LocalRecord expected = write(own, assignment(CITY, "Oslo"), at(60));
    for (boolean isFirst : List.of(true, false)) {
      var state =
          isFirst ? raised.state().merge(other.state()) : other.state().merge(raised.state());
      assertThat(DataValue.of(DataType.MAP, state)).isEqualTo(valueOf(expected.siblings()));
    }
  }

  @Test
  void raisesNoRegisterForAnotherField() {
    LocalRecord fast = write(LocalRecord.NONE, assignment(CITY, "Oslo"), at(50));
    assertThat(required(VISIT, SLOW, write(LocalRecord.NONE, VISIT, SLOW), fast)).isEmpty();
  }

  @Test
  void raisedRegisterStaysRemoved() {
    LocalRecord own = write(LocalRecord.NONE, VISIT, SLOW);
    Change remove =
        create(
            merged(LocalRecord.NONE, own),
            own.siblings().context(),
            update(Map.of(), Set.of(NAME)),
            at(20));
    Siblings removed = ((Change.Store) remove).record().siblings();
    Siblings raised = write(own, VISIT, SLOW.raisedTo(AFTER_FAST)).siblings();
    assertThat(valueOf(raised.merge(removed))).isEqualTo(valueOf(removed));
  }

  @Test
  void raisedRegisterStaysReplacedByItsReader() {
    LocalRecord own = write(LocalRecord.NONE, VISIT, SLOW);
    Change assign =
        create(LocalRecord.NONE, own.siblings().context(), assignment(NAME, "reader"), at(20));
    Siblings reader = ((Change.Store) assign).record().siblings();
    Siblings raised = write(own, VISIT, SLOW.raisedTo(AFTER_FAST)).siblings();
    Siblings expected = write(own, assignment(NAME, "reader"), at(20)).siblings();
    assertThat(valueOf(raised.merge(reader))).isEqualTo(valueOf(expected));
  }

  @Test
  void replicaWithoutTheUpdateRejectsItsRaise() {
    assertThat(create(LocalRecord.NONE, VersionVector.EMPTY, VISIT, SLOW.raisedTo(AFTER_FAST)))
        .isInstanceOf(Change.Refuse.class);
  }

  private static Optional<HybridTime> required(
      Payload payload, WriteIdentity identity, LocalRecord own, LocalRecord replica) {
    var plan =
        new WritePlan(
            CART,
            7,
            PRIMARIES,
            List.of(),
            VersionVector.EMPTY,
            payload,
            List.of(),
            policyOf(payload),
            Durability.OS,
            0);
    var later =
        RecordRules.laterThan(own.siblings(), plan.policy(), merged(replica, own).siblings());
    return new Outranking(plan.with(identity), own.siblings())
        .requiredTime(later.stream().toList());
  }

  private static LocalRecord merged(LocalRecord replica, LocalRecord sent) {
    return ((Change.Store) RULES.merge(replica, sent.siblings(), sent.policy(), MergeCause.WRITE))
        .record();
  }

  private LocalRecord write(LocalRecord record, Payload payload, WriteIdentity identity) {
    return ((Change.Store) create(record, VersionVector.EMPTY, payload, identity)).record();
  }

  private Change create(
      LocalRecord record, VersionVector seen, Payload payload, WriteIdentity identity) {
    var source = new RecordRules.VersionSource(identity, 10, 1, () -> ++writerIds);
    return RULES.createVersion(record, seen, payload, policyOf(payload), source);
  }

  private static ReplicationPolicy policyOf(Payload payload) {
    return payload instanceof DataTypeUpdate
        ? POLICY
        : new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);
  }

  private static DataValue valueOf(Siblings siblings) {
    return DataValue.of(DataType.MAP, siblings.state());
  }

  private static WriteIdentity at(long millis) {
    return WriteIdentity.first(HybridTime.ofMillis(millis), millis << 32);
  }

  private static Operation assign(String text) {
    return new Operation.Assign(Blob.utf8(text));
  }

  private static Payload assignment(Field field, String text) {
    return update(Map.of(field, assign(text)), Set.of());
  }

  private static Payload update(Map<Field, Operation> updated, Set<Field> removed) {
    return OperationFormat.encode(
        DataType.MAP, new Operation.UpdateMap(new TreeMap<>(updated), new TreeSet<>(removed)));
  }
}
