package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * Runs the documented commands on one development cluster, and compares their results. Commands
 * that take minutes run in a short form. A new page that needs the cluster comes before {@link
 * ManualTourOfRingTest}.
 */
@Suite(failIfNoTests = false)
@SelectClasses({
  ReadmeTest.class,
  ManualClientsTest.class,
  ManualIndexesTest.class,
  ManualKeysTest.class,
  ManualImportExportTest.class,
  ManualTourOfDataTest.class,
  ManualJavaClientTest.class,
  ManualSessionsTest.class,
  ManualConsistentTypesTest.class,
  ManualChangeFeedTest.class,
  ManualMeasuringTest.class,
  ManualTestingTest.class,
  ManualTrialRestoreTest.class,
  ManualTourOfRingTest.class,
  ManualInstallTest.class,
  ManualRingLabTest.class,
  ManualCoverageTest.class
})
class WholeManualSuite {}
