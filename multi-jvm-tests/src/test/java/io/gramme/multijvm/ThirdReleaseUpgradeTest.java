package io.gramme.multijvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The upgrade from 0.2.0, and the way back. A declared index needs all nodes upgraded. */
@Tag("long")
class ThirdReleaseUpgradeTest extends UpgradeAndReturn {

  private static final IssuedCertificates CERTIFICATES = certificates("third-release");

  @RegisterExtension
  static final Jvms JVMS =
      ring("third-release", CERTIFICATES).running(ReleasedVersion::classesOfThird);

  ThirdReleaseUpgradeTest() {
    super(JVMS, CERTIFICATES, ReleasedVersion.classesOfThird());
  }

  @Override
  boolean hasDeclarations() {
    return false;
  }
}
