package io.gramme.core.model;

/** A delete. It is stored as a version, so that older values cannot return. */
public record Tombstone() implements Payload {

  @Override
  public long memoryBytes() {
    return 0;
  }
}
