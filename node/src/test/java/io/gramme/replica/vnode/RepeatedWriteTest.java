package io.gramme.replica.vnode;

import static io.gramme.core.causality.Reconciliation.KEEP_SIBLINGS;
import static io.gramme.core.causality.Reconciliation.LAST_WRITE_WINS;
import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.DisputedTime;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LocalRecord;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.ReplicationPolicy;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import io.gramme.replica.vnode.RecordRules.Change;
import io.gramme.replica.vnode.protocol.VnodeProtocol.Reason;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Two replicas run copies of one request for a value. One of them runs late. */
class RepeatedWriteTest {

  private static final Value OLD = Value.text("old");
  private static final Value NEW = Value.text("new");
  private static final Change TOO_LATE = new Change.Refuse(Reason.REPEAT_TOO_LATE);

  private final Random random = new Random(1);
  private long nowMillis = 1_700_000_000_000L;
  private RuledReplica paused;
  private RuledReplica running;
  private WriteIdentity first;

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void returnsOneVersionWhenBothCopiesRun(Reconciliation reconciliation) {
    repeatOld(reconciliation);
    paused.run(first, OLD);
    assertThat(afterExchange()).containsExactly(OLD);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void keepsOverwriteWhenFirstCopyRunsLate(Reconciliation reconciliation) {
    repeatOld(reconciliation);
    running.run(request(), running.context(), NEW);
    paused.run(first, OLD);
    assertThat(afterExchange()).containsExactly(NEW);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void keepsDeleteWhenFirstCopyRunsLate(Reconciliation reconciliation) {
    repeatOld(reconciliation);
    running.run(request(), running.context(), new Tombstone());
    paused.run(first, OLD);
    paused.exchange(running);
    assertThat(paused.siblings().isDeleted()).isTrue();
  }

  /** A write without a context supersedes tombstones, but not one that has replaced it. */
  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void keepsDeleteThatArrivesBeforeFirstCopyRuns(Reconciliation reconciliation) {
    repeatOld(reconciliation);
    running.run(request(), running.context(), new Tombstone());
    paused.exchange(running);
    paused.run(first, OLD);
    assertThat(paused.siblings().isDeleted()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void keepsOverwriteOfFirstCopyWhenRepeatRunsLate(Reconciliation reconciliation) {
    begin(reconciliation);
    running.run(first, OLD);
    for (int i = 0; i < 30; i++) running.run(request(), running.context(), NEW);
    paused.run(first.repeated(), OLD);
    assertThat(afterExchange()).containsExactly(NEW);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void keepsOverwriteAfterManyWritesAndDays(Reconciliation reconciliation) {
    repeatOld(reconciliation);
    for (int i = 0; i < 500; i++) {
      nowMillis += 3_600_000;
      running.run(request(), running.context(), NEW);
    }
    paused.run(first, OLD);
    assertThat(afterExchange()).containsExactly(NEW);
  }

  @Test
  void keepsWriteThatIsConcurrentWithLateCopy() {
    repeatOld(KEEP_SIBLINGS);
    running.run(request(), running.context(), NEW);
    paused.run(first, OLD);
    paused.run(request(), Value.text("other"));
    assertThat(afterExchange()).containsExactlyInAnyOrder(NEW, Value.text("other"));
  }

  @Test
  void supersedesOmittedCopyWithContextOfRead() {
    repeatOld(KEEP_SIBLINGS);
    paused.run(first, OLD);
    paused.exchange(running);
    assertThat(running.siblings().size()).isEqualTo(2);
    running.run(request(), running.context(), NEW);
    assertThat(running.siblings().size()).isEqualTo(1);
  }

  @Test
  void createsNoVersionWhenRecordHasOtherCopy() {
    repeatOld(KEEP_SIBLINGS);
    paused.exchange(running);
    assertThat(paused.run(first, OLD)).isInstanceOf(Change.Store.class);
    assertThat(paused.siblings()).isEqualTo(running.siblings());
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void staysExpiredWhenFirstCopyRunsLate(Reconciliation reconciliation) {
    begin(reconciliation);
    Value expiring = OLD.expiring(new Expiry.At(nowMillis + 1_000));
    running.run(first.repeated(), expiring);
    paused.run(first, expiring);
    paused.receive(running.siblings().asOf(nowMillis + 1_000));
    assertThat(paused.siblings().asOf(nowMillis + 1_000).isDeleted()).isTrue();
  }

  /** The request failed, so the writer of the new value has read nothing. */
  @Test
  void losesAgainstLaterWriteWithoutContext() {
    begin(LAST_WRITE_WINS);
    paused.run(request(), NEW);
    paused.run(first.repeated(), OLD);
    assertThat(afterExchange()).containsExactly(NEW);
  }

  @ParameterizedTest
  @EnumSource(names = {"KEEP_SIBLINGS", "LAST_WRITE_WINS"})
  void asksOriginForLaterTimeWhenItsClockIsBehind(Reconciliation reconciliation) {
    begin(reconciliation);
    WriteIdentity ahead = request();
    running.run(ahead, new Tombstone());
    assertThat(running.run(first, NEW)).isEqualTo(new Change.AskForLaterTime(ahead.time()));
    running.run(first.correctedTo(ahead.time().next()), NEW);
    assertThat(afterExchange()).containsExactly(NEW);
  }

  @Test
  void boundsContextOfKeyThatIsWrittenOften() {
    begin(KEEP_SIBLINGS);
    for (int i = 0; i < 500; i++) running.run(request(), running.context(), NEW);
    assertThat(running.context().size()).isEqualTo(1 + 32);
    nowMillis += 60_000;
    running.run(request(), running.context(), NEW);
    assertThat(running.context().size()).isEqualTo(1 + 8 + 1);
  }

  @Test
  void addsNoRequestEntriesWithLastWriteWins() {
    repeatOld(LAST_WRITE_WINS);
    running.run(request(), running.context(), NEW);
    assertThat(running.context().size()).isEqualTo(1);
  }

  @Test
  void refusesRepeatWhenRequestEntryOfFirstCopyIsDropped() {
    begin(KEEP_SIBLINGS);
    running.run(first, OLD);
    overwrite(40, this::request);
    assertThat(running.run(first.repeated(), OLD)).isEqualTo(TOO_LATE);
  }

  /**
   * The requests that have displaced the request entry count as repeated once their twins arrive.
   */
  @Test
  void refusesRepeatWhenLaterRequestsWereRepeatedAfterRequestEntryWasDropped() {
    begin(KEEP_SIBLINGS);
    running.run(first, OLD);
    overwrite(30, this::request);
    List<WriteIdentity> last = List.of(request(), request(), request());
    for (WriteIdentity each : last) running.run(each, running.context(), NEW);
    for (WriteIdentity each : last) paused.run(each.repeated(), NEW);
    running.exchange(paused);
    assertThat(running.run(first.repeated(), OLD)).isEqualTo(TOO_LATE);
  }

  @ParameterizedTest
  @CsvSource({"70, 0", "20, 86400000"})
  void createsNoVersionForAnyCopyWhenRequestEntryOfRepeatIsDropped(int repeats, long afterMillis) {
    repeatOld(KEEP_SIBLINGS);
    nowMillis += afterMillis;
    overwrite(repeats, () -> request().repeated());
    assertThat(running.run(first, OLD)).isInstanceOf(Change.AskForLaterTime.class);
    assertThat(running.run(first.correctedTo(first.time()), OLD)).isEqualTo(TOO_LATE);
    assertThat(running.run(first.repeated(), OLD)).isEqualTo(TOO_LATE);
  }

  @Test
  void acceptsOnlyCopyAfterManyWritesThatWereNotRepeated() {
    begin(KEEP_SIBLINGS);
    overwrite(100, this::request);
    running.run(first.correctedTo(first.time()), OLD);
    assertThat(afterExchange()).containsExactlyInAnyOrder(OLD, NEW);
  }

  @Test
  void acceptsLateRepeatWhenRequestEntriesNameAllWrites() {
    begin(KEEP_SIBLINGS);
    for (int i = 0; i < 40; i++) running.run(request(), NEW);
    running.run(first.repeated(), OLD);
    assertThat(afterExchange()).hasSize(41).contains(OLD);
  }

  @Test
  void acceptsLateRepeatWhoseClientHasReadAllWritesWithoutRequestEntry() {
    begin(KEEP_SIBLINGS);
    overwrite(10, this::request);
    VersionVector read = running.context();
    WriteIdentity late = request();
    overwrite(33, this::request);
    running.run(late.repeated(), read, OLD);
    assertThat(afterExchange()).containsExactlyInAnyOrder(OLD, NEW);
  }

  @Test
  void acceptsLateRepeatWhenWritesWithoutRequestEntryAreEarlier() {
    begin(KEEP_SIBLINGS);
    paused.run(first, NEW);
    running.exchange(paused);
    WriteIdentity late = request();
    overwrite(33, this::request);
    running.run(late.repeated(), OLD);
    assertThat(afterExchange()).containsExactlyInAnyOrder(OLD, NEW);
  }

  @Test
  void keepsRenewalWhenCopyRunsLate() {
    begin(Reconciliation.LAST_WRITE_WINS);
    Value session = OLD.expiring(new Expiry.At(nowMillis + 60_000));
    running.run(first.repeated(), session);
    var original = running.siblings().versions().get(0);
    var renewed = Siblings.of(RenewedVersion.of(original, nowMillis + 900_000).orElseThrow());
    running.receive(renewed);
    running.run(first.repeated(), session);
    assertThat(running.siblings()).isEqualTo(renewed);
  }

  @Test
  void createsNoVersionWhenCopyRunsAfterExpiry() {
    begin(Reconciliation.LAST_WRITE_WINS);
    Value session = OLD.expiring(new Expiry.At(nowMillis + 60_000));
    running.run(first.repeated(), session);
    Siblings expired = running.siblings().asOf(nowMillis + 60_001);
    running.receive(expired);
    running.run(first.repeated(), session);
    assertThat(running.siblings()).isEqualTo(expired);
  }

  @Test
  void keepsSiblingThatHasExpiredOnlyByDisputedTime() {
    var rules = new RecordRules(20, 100, 1 << 20);
    begin(KEEP_SIBLINGS);
    running.run(first, OLD.expiring(new Expiry.At(nowMillis + 60_000)));
    nowMillis += 7_200_000;
    var clock = new HybridClock(new DisputedTime(nowMillis), 0);
    var source = new RecordRules.VersionSource(request(), nowMillis, clock, 1, random::nextLong);
    Change change =
        rules.createVersion(
            LocalRecord.NONE.merge(running.siblings()),
            VersionVector.EMPTY,
            NEW,
            new ReplicationPolicy(3, KEEP_SIBLINGS),
            source);
    assertThat(((Change.Store) change).record().siblings().values()).hasSize(2);
  }

  @Test
  void acceptsRepeatOfKeyWithLongHistory() {
    begin(KEEP_SIBLINGS);
    overwrite(100, this::request);
    WriteIdentity recent = request();
    overwrite(31, this::request);
    running.run(recent.repeated(), OLD);
    assertThat(afterExchange()).containsExactlyInAnyOrder(OLD, NEW);
  }

  private void overwrite(int times, Supplier<WriteIdentity> identities) {
    for (int i = 0; i < times; i++) running.run(identities.get(), running.context(), NEW);
  }

  private void begin(Reconciliation reconciliation) {
    paused = new RuledReplica(reconciliation, 2);
    running = new RuledReplica(reconciliation, 3);
    first = request();
  }

  private void repeatOld(Reconciliation reconciliation) {
    begin(reconciliation);
    running.run(first.repeated(), OLD);
  }

  private WriteIdentity request() {
    return WriteIdentity.first(HybridTime.ofMillis(++nowMillis), random.nextLong());
  }

  private List<Payload> afterExchange() {
    paused.exchange(running);
    assertThat(paused.siblings()).isEqualTo(running.siblings());
    return paused.siblings().distinct().versions().stream().map(it -> it.payload()).toList();
  }
}
