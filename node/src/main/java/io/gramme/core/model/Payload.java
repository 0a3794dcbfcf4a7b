package io.gramme.core.model;

/** The content of a version: a value, a tombstone or the state of a convergent data type. */
public sealed interface Payload permits Value, Tombstone, DataTypeState, DataTypeUpdate {

  /** The approximate size in the heap, with the metadata. The limits of memory count it. */
  long memoryBytes();
}
