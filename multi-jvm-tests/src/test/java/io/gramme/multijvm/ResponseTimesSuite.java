package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The classes that assert response times on three nodes. Those that assert sentences come first.
 */
@Suite(failIfNoTests = false)
@SelectClasses({
  ClusterViewTest.class,
  BucketViewTest.class,
  KeyViewTest.class,
  EditorTest.class,
  UnsavedTextTest.class,
  OverviewTest.class,
  AnyNodeServesEveryKeyTest.class,
  NodeLossTest.class,
  RollingRestartTest.class,
  ClusterMergeTest.class,
  PartitionTest.class,
  WholeClusterRestartTest.class
})
class ResponseTimesSuite {}
