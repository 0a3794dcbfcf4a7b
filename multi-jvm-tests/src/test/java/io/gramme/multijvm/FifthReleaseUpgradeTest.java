package io.gramme.multijvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The upgrade from 0.4.0, and the downgrade. */
@Tag("long")
class FifthReleaseUpgradeTest extends RecentUpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("fifth-release");

  @RegisterExtension
  static final Jvms JVMS =
      ring("fifth-release", CERTIFICATES).withRedisPort().running(ReleasedVersion::classesOfFifth);

  FifthReleaseUpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classesOfFifth());
  }

  @Override
  boolean hasRanges() {
    return false;
  }
}
