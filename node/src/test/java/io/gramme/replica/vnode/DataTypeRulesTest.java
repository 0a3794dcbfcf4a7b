package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Identities;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.datatypes.DataValue;
import io.gramme.core.datatypes.Operation;
import io.gramme.core.datatypes.OperationFormat;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.RecordRules.VersionSource;
import io.gramme.replica.vnode.protocol.VnodeProtocol.MergeCause;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.math.BigInteger;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The decisions of a vnode about keys with a convergent data type. */
class DataTypeRulesTest {

  private static final RecordRules RULES = new RecordRules(1, 1, 1, new StateLimits(200, 2));
  private static final ReplicationPolicy POLICY =
      new ReplicationPolicy(3, Reconciliation.LAST_WRITE_WINS);

  private final Random random = new Random(1);
  private long now;

  @Test
  void mergesSiblingsWhateverThePolicySays() {
    LocalRecord one = stored(write(LocalRecord.NONE, increment(2)));
    LocalRecord two = stored(write(LocalRecord.NONE, increment(3)));
    LocalRecord both = stored(RULES.merge(one, two.siblings(), POLICY, MergeCause.WRITE));
    assertThat(both.siblings().size()).isEqualTo(2);
    assertThat(total(both)).isEqualTo(5);
    assertThat(total(stored(write(both, increment(1))))).isEqualTo(6);
  }

  @Test
  void refusesOtherTypesAndValues() {
    LocalRecord counter = stored(write(LocalRecord.NONE, increment(2)));
    assertThat(write(counter, Value.text("text"))).isEqualTo(refused(Reason.WRONG_DATA_TYPE));
    assertThat(write(counter, add(1))).isEqualTo(refused(Reason.WRONG_DATA_TYPE));
    LocalRecord value = stored(write(LocalRecord.NONE, Value.text("text")));
    assertThat(write(value, increment(1))).isEqualTo(refused(Reason.WRONG_DATA_TYPE));
  }

  @Test
  void limitsTheSizeOfAStateButNotRemoves() {
    LocalRecord full = stored(write(LocalRecord.NONE, add(10)));
    assertThat(write(full, add(30))).isEqualTo(refused(Reason.STATE_TOO_LARGE));
    var delete = OperationFormat.encode(DataType.SET, new Operation.Delete());
    LocalRecord deleted = stored(write(full, full.siblings().seen(), delete));
    assertThat(deleted.siblings().isDeleted()).isTrue();
  }

  /** The context covers writes that this replica has not seen. */
  @Test
  void limitsRemovesThatWaitForWrites() {
    VersionVector elsewhere = stored(write(LocalRecord.NONE, add(9))).siblings().seen();
    assertThat(write(LocalRecord.NONE, elsewhere, remove(2))).isInstanceOf(Change.Store.class);
    assertThat(write(LocalRecord.NONE, elsewhere, remove(3)))
        .isEqualTo(refused(Reason.TOO_MANY_PENDING_REMOVES));
  }

  private Change write(LocalRecord record, Payload payload) {
    return write(record, VersionVector.EMPTY, payload);
  }

  private Change write(LocalRecord record, VersionVector seen, Payload payload) {
    var source =
        new VersionSource(Identities.at(HybridTime.ofMillis(++now)), now, 1, random::nextLong);
    return RULES.createVersion(record, seen, payload, POLICY, source);
  }

  private static LocalRecord stored(Change change) {
    return ((Change.Store) change).record();
  }

  private static Change refused(Reason why) {
    return new Change.Refuse(why);
  }

  private static long total(LocalRecord record) {
    DataValue value = DataValue.of(DataType.COUNTER, record.siblings().state());
    BigInteger total = ((DataValue.Number) value).value();
    return total.longValueExact();
  }

  private static Payload increment(long amount) {
    return OperationFormat.encode(DataType.COUNTER, new Operation.Increment(amount));
  }

  private static Payload add(int count) {
    var operation = new Operation.UpdateSet(elements(count), new TreeSet<>());
    return OperationFormat.encode(DataType.SET, operation);
  }

  private static Payload remove(int count) {
    var operation = new Operation.UpdateSet(new TreeSet<>(), elements(count));
    return OperationFormat.encode(DataType.SET, operation);
  }

  private static TreeSet<Blob> elements(int count) {
    TreeSet<Blob> elements = new TreeSet<>();
    IntStream.range(0, count).forEach(i -> elements.add(Blob.utf8("element " + i)));
    return elements;
  }
}
