package io.gramme.replica.vnode;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Reconciliation;
import io.gramme.core.causality.RenewedVersion;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.causality.WriteIdentity;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two replicas run copies of one login, and a client renews the copy with the lower dot. */
class RenewedCopyTest {

  private static final long NOW = 1_800_000_000_000L;
  private static final long FIRST_END = NOW + 60_000;
  private static final long RENEWED_END = NOW + 900_000;
  private static final Value SESSION = Value.text("ann").expiring(new Expiry.At(FIRST_END));
  private static final WriteIdentity LOGIN = request(1);

  private final RuledReplica renewing = new RuledReplica(Reconciliation.LAST_WRITE_WINS, 1);
  private final RuledReplica late = new RuledReplica(Reconciliation.LAST_WRITE_WINS, 2);

  /** The forms in which the other replica can have the late copy. */
  enum Late {
    UNCHANGED,
    EXPIRED,
    RENEWED,
    RENEWED_AND_EXPIRED
  }

  @ParameterizedTest
  @EnumSource
  void renewalOutlastsALateCopy(Late form) {
    run(LOGIN.repeated(), SESSION);
    if (form == Late.RENEWED || form == Late.RENEWED_AND_EXPIRED) renew(late, FIRST_END + 1);
    if (form == Late.EXPIRED || form == Late.RENEWED_AND_EXPIRED) expire(late);
    Siblings copy = late.siblings();

    late.receive(renewing.siblings());
    renewing.receive(copy);

    assertThat(renewing.siblings()).isEqualTo(late.siblings());
    assertThat(renewing.siblings().values().map(Version::payload))
        .containsExactly(SESSION.expiring(new Expiry.At(RENEWED_END)));
  }

  /** Earlier versions select the winner by time and dot alone, and write no request entries. */
  @Test
  void resultSupersedesACopyOfAnEarlierVersion() {
    run(LOGIN.repeated(), SESSION);
    Version withRequest = late.siblings().versions().get(0);
    Version copy = new Version(withRequest.dot(), withRequest.time(), VersionVector.EMPTY, SESSION);

    renewing.receive(Siblings.of(copy));

    assertThat(renewing.siblings().versions())
        .containsExactly(RenewedVersion.of(copy, RENEWED_END).orElseThrow());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anotherWriteWithTheSameTimeStillWins(boolean hasExpired) {
    run(request(2), Value.text("bob").expiring(new Expiry.At(FIRST_END)));
    if (hasExpired) expire(late);

    renewing.receive(late.siblings());

    assertThat(renewing.siblings()).isEqualTo(late.siblings());
  }

  @Test
  void logoutWinsAgainstBothCopies() {
    run(LOGIN.repeated(), SESSION);
    Siblings copy = late.siblings();
    Siblings renewed = renewing.siblings();
    renewing.run(request(2), renewing.context(), new Tombstone());
    late.receive(renewed);

    late.exchange(renewing);
    late.receive(copy);

    assertThat(late.siblings().isDeleted()).isTrue();
  }

  private void run(WriteIdentity other, Value value) {
    renewing.run(LOGIN, SESSION);
    late.run(other, value);
    assertThat(renewing.siblings().merge(late.siblings()).newest()).isEqualTo(late.siblings());
    renew(renewing, RENEWED_END);
  }

  private static void renew(RuledReplica replica, long endMillis) {
    Version read = replica.siblings().versions().get(0);
    replica.receive(Siblings.of(RenewedVersion.of(read, endMillis).orElseThrow()));
  }

  private static void expire(RuledReplica replica) {
    replica.receive(replica.siblings().asOf(FIRST_END + 1));
  }

  private static WriteIdentity request(long nonce) {
    return new WriteIdentity(HybridTime.ofMillis(NOW), nonce, WriteIdentity.Attempt.FIRST);
  }
}
