package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/** The classes of {@link SharedRings#SHORT_TIMERS}. */
@Suite(failIfNoTests = false)
@SelectClasses({UnreachableReplicaTest.class, OutdatedDiskTest.class})
class ShortTimersSuite {}
