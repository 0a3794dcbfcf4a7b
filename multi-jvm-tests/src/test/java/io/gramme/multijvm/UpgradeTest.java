package io.gramme.multijvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The upgrade from the latest release, and the downgrade. */
@Tag("upgrade")
@Tag("long-form")
class UpgradeTest extends RecentUpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("upgrade");

  @RegisterExtension
  static final Jvms JVMS =
      ring("upgrade", CERTIFICATES).withRedisPort().running(ReleasedVersion::classes);

  UpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classes());
  }

  @Override
  boolean hasRanges() {
    return true;
  }
}
