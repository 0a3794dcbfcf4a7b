package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The classes of {@link SharedRings#FIVE}. */
@Suite(failIfNoTests = false)
@SelectClasses({
  WatchTest.class,
  RecordsOnFiveNodesTest.class,
  ZoneLossTest.class,
  FiveNodesTest.class,
  SessionsOnFiveNodesTest.class
})
class FiveNodesSuite {}
