package io.gramme.documents;

import java.util.List;

/**
 * The ring keys, which give full control of a ring. Only nodes and their operator receive them.
 *
 * @param generation the number of steps of all rotations
 * @param keys the one that signs, and during a rotation a second
 */
public record SecretKeys(long generation, List<String> keys) {

  /** Keeps the keys out of logs. */
  @Override
  public String toString() {
    return "SecretKeys";
  }
}
