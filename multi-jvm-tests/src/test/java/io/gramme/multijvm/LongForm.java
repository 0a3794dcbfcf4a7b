package io.gramme.multijvm;

/**
 * Whether the tests run with longer pauses and more load. A class of a share that depends on this
 * has the tag {@code long-form}, so that it runs again with the long tests.
 */
final class LongForm {

  static final boolean IS_ON = "long".equals(System.getProperty("share"));

  private LongForm() {}
}
