package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The classes that assert response times on three nodes. Those that assert sentences come first.
 */
@Suite
@SelectClasses({
  OperatorsPageTest.class,
  OverviewTest.class,
  ClusterMergeTest.class,
  PartitionTest.class,
  WholeClusterRestartTest.class
})
class ResponseTimesSuite {}
