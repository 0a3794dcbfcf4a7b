package io.gramme.storage;

import io.gramme.storage.records.ContinuityPermit;
import java.util.function.LongSupplier;

/** Creates permits without a file. Such a permit survives a restart as the same object. */
public record MemoryPermit() implements ContinuityPermit.Disk {

  public static ContinuityPermit create(LongSupplier randomness) {
    return new ContinuityPermit(ContinuityPermit.NONE, new MemoryPermit(), randomness);
  }

  @Override
  public void syncDatabase() {}

  @Override
  public void store(long id) {}

  @Override
  public void delete() {}
}
