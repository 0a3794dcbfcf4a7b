package io.gramme.multijvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade from 0.3.0, and the way back. Queries, declared indexes, watches and change feeds
 * work at both versions while they share a ring, and so does the Redis port of an upgraded node.
 * Renewals and expiring maps are refused then.
 */
@Tag("long")
class FourthReleaseUpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("fourth-release");

  @RegisterExtension
  static final Jvms JVMS =
      ring("fourth-release", CERTIFICATES)
          .withRedisPort()
          .running(ReleasedVersion::classesOfFourth);

  FourthReleaseUpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classesOfFourth());
  }

  @Override
  void checkWithFirstUpgraded(IndexedKeys indexed) {
    super.checkWithFirstUpgraded(indexed);
    RenewedKey.assertRefusedBeside(first.client(), second.client());
    RedisKeys.createType(first.client());
    RedisKeys.assertCountedBeside(redisOfFirst(), second.client(), 10);
  }

  @Override
  void checkWithAllUpgraded() {
    RenewedKey.assertRenewedBy(first.client());
  }

  @Override
  void checkWithSecondBack(IndexedKeys indexed) {
    super.checkWithSecondBack(indexed);
    RenewedKey.assertRenewalReadBy(second.client());
    RedisKeys.assertCountedBeside(redisOfFirst(), second.client(), 20);
  }

  private static RedisTools redisOfFirst() {
    return new RedisTools(JVMS.redisPort(1));
  }

  @Override
  boolean hasDeclarations() {
    return true;
  }
}
