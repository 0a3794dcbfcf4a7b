package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class NativeTreesTest extends TreesContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.LEVELDB_JNI;
  }
}
