package io.gramme.multijvm;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The classes of {@link SharedRings#CHANGING}. Each finds the members that the last one has left.
 */
@Suite(failIfNoTests = false)
@SelectClasses({ReplacementTest.class, JoiningNodeTest.class, LostMemberTest.class})
class RingChangesSuite {}
