package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class JavaStoreTest extends StoreContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.LEVELDB_JAVA;
  }
}
