package io.gramme.storage;

import io.gramme.storage.records.VoterPermit;
import java.util.function.LongSupplier;

/** Creates voter permits without a file. Such a permit survives a restart as the same object. */
public record MemoryPermit() implements VoterPermit.Disk {

  public static VoterPermit create(LongSupplier randomness) {
    return new VoterPermit(VoterPermit.NONE, new MemoryPermit(), randomness);
  }

  @Override
  public void syncDatabase() {}

  @Override
  public void store(long id) {}

  @Override
  public void delete() {}
}
