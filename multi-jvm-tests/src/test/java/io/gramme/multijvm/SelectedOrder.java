package io.gramme.multijvm;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;

/**
 * Keeps the order in which a suite names its classes, which share a ring. Without an orderer of our
 * own, Surefire applies its {@code runOrder} inside the suites too.
 */
public final class SelectedOrder implements ClassOrderer, MethodOrderer {

  @Override
  public void orderClasses(ClassOrdererContext context) {
    // They are in the order of their selection.
  }

  @Override
  public void orderMethods(MethodOrdererContext context) {
    // JUnit's own order is the same in each run.
  }
}
