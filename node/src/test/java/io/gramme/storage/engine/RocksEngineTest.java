package io.gramme.storage.engine;

import java.nio.file.Path;

class RocksEngineTest extends EngineContract {

  @Override
  Engine open(Path directory) {
    int bufferBytes = SMALL.memory().writeBufferBytes();
    return RocksEngine.open(
        directory, SMALL.with(new StorageSettings.Memory(2 << 20, bufferBytes, 128, 2, 1 << 20)));
  }
}
