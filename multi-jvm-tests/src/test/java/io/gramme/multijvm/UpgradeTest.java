package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The upgrade from the latest release, and the way back. Queries, declared indexes, watches and
 * change feeds work at both versions while they share a ring.
 */
@Tag("upgrade")
@Tag("long-form")
class UpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("upgrade");

  @RegisterExtension
  static final Jvms JVMS = ring("upgrade", CERTIFICATES).running(ReleasedVersion::classes);

  UpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classes());
  }

  @Override
  void checkDeclaration(DeclaredKeys declared) {
    assertThat(DeclaredKeys.declare(first.client()).status()).isEqualTo(204);
    declared.assertFoundBy(first.client(), 3);
    declared.assertFoundBy(second.client(), 3);
  }

  @Override
  void checkWithSecondBack(IndexedKeys indexed, DeclaredKeys declared) {
    super.checkWithSecondBack(indexed, declared);
    declared.assertFoundBy(second.client(), 3);
  }
}
