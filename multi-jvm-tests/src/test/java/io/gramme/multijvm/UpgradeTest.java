package io.gramme.multijvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade from the latest release, and the way back. Queries, declared indexes, watches and
 * change feeds work at both versions while they share a ring, and so does the Redis port of an
 * upgraded node. Renewals and expiring maps are refused then.
 */
@Tag("upgrade")
@Tag("long-form")
class UpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("upgrade");

  @RegisterExtension
  static final Jvms JVMS =
      ring("upgrade", CERTIFICATES).withRedisPort().running(ReleasedVersion::classes);

  UpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classes());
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
