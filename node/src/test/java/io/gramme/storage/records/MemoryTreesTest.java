package io.gramme.storage.records;

import io.gramme.storage.engine.EngineChoice;

class MemoryTreesTest extends TreesContract {

  @Override
  EngineChoice engine() {
    return EngineChoice.MEMORY;
  }
}
