package io.gramme.multijvm;

import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade from the latest release, and the way back. Queries, watches and change feeds work at
 * both versions while they share a ring.
 */
class UpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("upgrade");

  @RegisterExtension
  static final Jvms JVMS = ring("upgrade", CERTIFICATES).running(ReleasedVersion::classes);

  UpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classes());
  }

  @Override
  void checkWithFirstUpgraded(IndexedKeys indexed) {
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
    indexed.assertFoundInTurns(JVMS.clients(), "all");
    FollowedKey.assertWatched(first.client(), second.client());
  }

  @Override
  void checkWithSecondBack(IndexedKeys indexed) {
    indexed.assertFoundBy(first.client(), "all");
    indexed.assertFoundBy(second.client(), "all");
  }

  @Override
  void checkReturnWithFeed(StoreClient atFirst, StoreClient atThird) {
    first.awaitServing();
    FollowedKey.assertContinued(atFirst, atThird, "written by the release");
    FollowedKey.assertContinued(atThird, atFirst, "read by the release");
    for (NodeProcess node : JVMS.all()) node.assertReadsAllMessages();
  }
}
