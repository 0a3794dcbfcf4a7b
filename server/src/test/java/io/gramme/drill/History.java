package io.gramme.drill;

/**
 * The life of a ring from its creation, or from a restore of all its members.
 *
 * @param number counts the histories of a world
 * @param family the number of the created ring from which it descends
 */
record History(int number, int family) {

  boolean isRestored() {
    return number != family;
  }
}
