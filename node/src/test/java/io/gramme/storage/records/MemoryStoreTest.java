package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class MemoryStoreTest extends StoreContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.MEMORY;
  }
}
