package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class RocksStoreTest extends StoreContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.ROCKSDB;
  }
}
