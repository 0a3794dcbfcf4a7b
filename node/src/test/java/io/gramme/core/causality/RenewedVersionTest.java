package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenewedVersionTest {

  private static final long EXPIRY = 1_800_000_000_000L;
  private static final HybridTime TIME = HybridTime.ofMillis(EXPIRY - 1_000);
  private static final Version ORIGINAL = version(1L << 50, 3, TIME);

  @Test
  void longestRenewalSupersedesTheOthersAndTheExpiredOriginal() {
    Version shorter = renewed(ORIGINAL, 5);
    Version longer = renewed(ORIGINAL, 9);
    assertThat(renewed(shorter, 9)).isEqualTo(longer);
    for (Version other : List.of(ORIGINAL, ORIGINAL.toTombstone(), shorter, shorter.toTombstone()))
      assertThat(Siblings.of(other).merge(Siblings.of(longer))).isEqualTo(Siblings.of(longer));
  }

  @Test
  void winsAndLosesAsItsOriginalAlsoAtEqualTimes() {
    List<Version> all = new ArrayList<>();
    for (long writerId : List.of(1L << 50, 1L << 51, Long.MIN_VALUE, -5L))
      for (long counter = 1; counter <= 2; counter++) all.add(version(writerId, counter, TIME));
    all.add(version(1L << 45, 1, new HybridTime(TIME.packed() + 1)));
    for (Version one : all) {
      for (Version other : all) {
        if (one == other) continue;
        Object expected = winner(one, other);
        assertThat(winner(renewed(one, 9), other)).isEqualTo(expected);
        assertThat(winner(renewed(one, 9), renewed(other, 5))).isEqualTo(expected);
      }
    }
  }

  @Test
  void derivesNothingWithoutGainOrFromTheLastTime() {
    assertThat(RenewedVersion.of(ORIGINAL, EXPIRY)).isEmpty();
    assertThat(RenewedVersion.of(ORIGINAL.toTombstone(), EXPIRY + 1)).isEmpty();
    assertThat(RenewedVersion.of(version(7, 1, HybridTime.LAST), EXPIRY + 1)).isEmpty();
  }

  @Test
  void isNoImport() {
    assertThat(new ImportWriter(1, 0).hasOtherImportIn(renewed(ORIGINAL, 9).seen())).isFalse();
    VersionVector imported = new ImportWriter(2, 0).next(EXPIRY / 1_000, 0).past(Siblings.NONE);
    assertThat(new ImportWriter(1, 0).hasOtherImportIn(imported)).isTrue();
  }

  private static Object winner(Version one, Version other) {
    Siblings merged = Reconciliation.LAST_WRITE_WINS.merge(Siblings.of(one), Siblings.of(other));
    return ((Value) merged.versions().get(0).payload()).data();
  }

  private static Version renewed(Version original, long gainMillis) {
    return RenewedVersion.of(original, EXPIRY + gainMillis).orElseThrow();
  }

  private static Version version(long writerId, long counter, HybridTime time) {
    Value value = Value.text(writerId + ":" + counter).expiring(new Expiry.At(EXPIRY));
    return new Version(new Dot(writerId, counter), time, VersionVector.EMPTY, value);
  }
}
