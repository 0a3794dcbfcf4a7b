package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class RocksTreesTest extends TreesContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.ROCKSDB;
  }
}
