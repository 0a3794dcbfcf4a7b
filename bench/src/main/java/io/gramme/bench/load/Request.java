package io.gramme.bench.load;

/**
 * One request.
 *
 * @param kind its operation
 * @param key the number of the key, from 0
 */
record Request(Kind kind, int key) {

  /** The operation of a request. */
  enum Kind {
    /** Reads an existing key. */
    READ,
    /** Reads a key that does not exist. */
    READ_ABSENT,
    /** Finds the keys that share the term of a key. */
    QUERY,
    /** Writes a key. */
    WRITE;

    /** The first letter of its keys, which a number follows. */
    char keyPrefix() {
      return this == READ_ABSENT ? 'a' : 'k';
    }

    /** Whether the operation is a read. */
    boolean reads() {
      return this != WRITE;
    }
  }
}
