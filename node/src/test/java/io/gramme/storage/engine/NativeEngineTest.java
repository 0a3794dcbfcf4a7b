package io.gramme.storage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

class NativeEngineTest extends EngineContract {

  @Override
  Engine open(Path directory) {
    assertThat(EngineKind.LEVELDB_JNI.runsHere(directory)).isTrue();
    return LevelEngine.open(EngineKind.LEVELDB_JNI, directory, SMALL);
  }
}
