package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The classes of {@link SharedRings#THREE} that assert no response time. */
@Suite(failIfNoTests = false)
@SelectClasses({
  BadInputTest.class,
  CleanStopTest.class,
  DamagedJournalTest.class,
  MergingTypesTest.class,
  MonitoringTest.class,
  NoRiakSuiteTest.class,
  RandomPropertiesTest.class,
  WipedDiskTest.class
})
class ThreeNodesSuite {}
