package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class NativeStoreTest extends StoreContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.LEVELDB_JNI;
  }
}
