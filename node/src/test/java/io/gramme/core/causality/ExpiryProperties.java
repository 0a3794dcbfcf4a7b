package io.gramme.core.causality;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.merkle.EntryDigest;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Key;
import io.gramme.core.model.Tombstone;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Replicas of one key with different clocks write, merge and expire values in any order, from one
 * seed.
 */
class ExpiryProperties {

  private static final Key KEY = Key.of("sessions", "ann");
  private static final int REPLICAS = 3;
  private static final int STEPS = 60;
  private static final int VECTOR_LIMIT = 1_000;
  private static final int MAX_SKEW_MILLIS = 20_000;
  private static final int MAX_SECONDS = 30;
  private static final int MAX_STEP_MILLIS = 3_000;

  /** One history. */
  private static final class Replicas {

    private final Random random;
    private final List<LocalRecord> records = new ArrayList<>();
    private final List<Integer> skews = new ArrayList<>();
    private final List<Siblings> onTheirWay = new ArrayList<>();
    private long trueMillis = 1_000_000;

    Replicas(long seed) {
      random = new Random(seed);
      for (int i = 0; i < REPLICAS; i++) {
        records.add(LocalRecord.NONE);
        skews.add(random.nextInt(2 * MAX_SKEW_MILLIS) - MAX_SKEW_MILLIS);
      }
      onTheirWay.add(Siblings.NONE);
    }

    Replicas run() {
      for (int i = 0; i < STEPS; i++) step();
      return this;
    }

    private void step() {
      trueMillis += random.nextInt(MAX_STEP_MILLIS);
      int replica = random.nextInt(REPLICAS);
      switch (random.nextInt(4)) {
        case 0 -> write(replica);
        case 1 -> onTheirWay.add(records.get(replica).siblings());
        case 2 -> merge(replica, onTheirWay.get(random.nextInt(onTheirWay.size())));
        default -> expire(replica);
      }
    }

    private void write(int replica) {
      LocalRecord record = records.get(replica);
      Value value = Value.text("v").expiring(expiry().writtenAt(clock(replica)));
      var seen = random.nextBoolean() ? record.siblings().seen() : VersionVector.EMPTY;
      var write =
          new LocalRecord.Write(
              seen,
              random.nextInt(5) == 0 ? new Tombstone() : value,
              HybridTime.ofMillis(clock(replica)),
              VECTOR_LIMIT);
      records.set(replica, record.write(write, replica + 1, random::nextLong).record());
    }

    private Expiry expiry() {
      return random.nextInt(4) == 0
          ? Expiry.NEVER
          : new Expiry.After(1 + random.nextInt(MAX_SECONDS));
    }

    private void merge(int replica, Siblings siblings) {
      records.set(replica, records.get(replica).merge(siblings));
    }

    private void expire(int replica) {
      records.set(replica, records.get(replica).asOf(clock(replica)));
    }

    private long clock(int replica) {
      return trueMillis + skews.get(replica);
    }

    /** Merges all replicas and moves all clocks beyond every expiry time. */
    void settle() {
      for (int from = 0; from < REPLICAS; from++) {
        for (int to = 0; to < REPLICAS; to++) merge(to, records.get(from).siblings());
      }
      for (int from = 0; from < REPLICAS; from++) {
        for (int to = 0; to < REPLICAS; to++) merge(to, records.get(from).siblings());
      }
      trueMillis += 1_000L * MAX_SECONDS + 2 * MAX_SKEW_MILLIS;
      for (int replica = 0; replica < REPLICAS; replica++) expire(replica);
    }

    Siblings anyStored() {
      return onTheirWay.get(random.nextInt(onTheirWay.size()));
    }
  }

  @Property
  void replicasWithSkewedClocksBecomeEqual(@ForAll long seed) {
    Replicas replicas = new Replicas(seed).run();
    replicas.settle();
    Siblings first = replicas.records.get(0).siblings();
    for (LocalRecord record : replicas.records) assertThat(record.siblings()).isEqualTo(first);
    assertThat(first.firstExpiryMillis()).isEmpty();
  }

  @Property
  void keepsTombstoneOfExpiredValueAfterMerge(@ForAll long seed) {
    Replicas replicas = new Replicas(seed);
    for (int i = 0; i < STEPS; i++) {
      List<Siblings> before = replicas.records.stream().map(LocalRecord::siblings).toList();
      replicas.step();
      for (int replica = 0; replica < REPLICAS; replica++)
        assertThat(raised(before.get(replica), replicas.records.get(replica).siblings())).isEmpty();
    }
  }

  private static List<Version> raised(Siblings before, Siblings after) {
    return after.versions().stream()
        .filter(version -> !version.isTombstone())
        .filter(version ->
            before.versions().stream()
                .anyMatch(it -> it.isTombstone() && it.dot().equals(version.dot())))
        .toList();
  }

  @Property
  void keepsDotsPastsAndDigestsWhenValuesExpire(@ForAll long seed, @ForAll long millis) {
    Siblings siblings = new Replicas(seed).run().anyStored();
    Siblings toTombstone = siblings.asOf(millis);
    assertThat(toTombstone.seen()).isEqualTo(siblings.seen());
    assertThat(toTombstone.hasSameVersionsAs(siblings)).isTrue();
    assertThat(EntryDigest.of(KEY, toTombstone)).isEqualTo(EntryDigest.of(KEY, siblings));
    assertThat(toTombstone.asOf(millis)).isEqualTo(toTombstone);
    assertThat(toTombstone.newest().latestTime()).isEqualTo(siblings.newest().latestTime());
  }

  @Property
  void mergingWithExpiryKeepsLaws(@ForAll long seed) {
    Replicas replicas = new Replicas(seed).run();
    Siblings a = replicas.anyStored().asOf(replicas.trueMillis);
    Siblings b = replicas.anyStored();
    Siblings c = replicas.records.get(0).siblings();
    assertThat(a.merge(b)).isEqualTo(b.merge(a));
    assertThat(a.merge(b).merge(c)).isEqualTo(a.merge(b.merge(c)));
    assertThat(a.merge(a)).isEqualTo(a);
    assertThat(a.merge(b).merge(b)).isEqualTo(a.merge(b));
  }

  @Property
  void mergeCommutesWithExpiry(@ForAll long seed) {
    Replicas replicas = new Replicas(seed).run();
    Siblings a = replicas.anyStored();
    Siblings b = replicas.anyStored();
    long now = replicas.trueMillis;
    assertThat(a.merge(b).asOf(now)).isEqualTo(a.asOf(now).merge(b.asOf(now)));
    assertThat(a.asOf(now).merge(b).asOf(now)).isEqualTo(a.merge(b).asOf(now));
  }
}
