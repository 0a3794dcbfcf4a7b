package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade from the second release, and the way back. A query in the mixed ring is complete or
 * names the nodes without indexes. A change feed needs all nodes upgraded, and ends the way back.
 */
@Tag("long")
class SecondReleaseUpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("second-release");

  @RegisterExtension
  static final Jvms JVMS =
      ring("second-release", CERTIFICATES).running(ReleasedVersion::classesOfSecond);

  SecondReleaseUpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classesOfSecond());
  }

  @Override
  void checkWithFirstUpgraded(IndexedKeys indexed) {
    indexed.assertRefusedBy(first.client(), "quorum", second, third);
    assertRefusesConsistentType();
    assertRefusesFeed();
    FollowedKey.assertWatched(first.client(), second.client());
    FollowedKey.assertIgnoresWait(second.client());
  }

  @Override
  boolean hasDeclarations() {
    return false;
  }

  @Override
  void checkWithSecondBack(IndexedKeys indexed) {
    indexed.assertRefusedBy(first.client(), "all", second);
  }

  /** The release would store without logging. */
  @Override
  void checkReturnWithFeed(StoreClient atFirst, StoreClient atThird) {
    assertThat(first.jvm().exitCode()).as("exit code of %s", first).isNotZero();
    assertThat(first.jvm().output()).contains("has the disk format 4");
  }

  /** The release does not know the property, and this version names the nodes that lack it. */
  private void assertRefusesConsistentType() {
    NodeResponse refused = ConditionalClient.requestType(first, "names");
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.body()).contains("n2, n3");
    assertThat(ConditionalClient.requestType(second, "names").status()).isEqualTo(400);
  }

  private void assertRefusesFeed() {
    NodeResponse refused = FollowedKey.requestFeed(first.client());
    assertThat(refused.status()).as("%s", refused).isEqualTo(409);
    assertThat(refused.body()).contains("n2, n3");
    assertThat(FollowedKey.requestFeed(second.client()).status()).isEqualTo(400);
  }
}
