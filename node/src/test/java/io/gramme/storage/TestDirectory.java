package io.gramme.storage;

import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.Engine;
import io.gramme.storage.engine.StorageSettings;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/** Opens a data directory. What a test does not replace is as on a node. */
public final class TestDirectory {

  private final Path root;
  private final StorageSettings settings;
  private Optional<NodeId> node = Optional.empty();
  private int firstStart = 1;
  private LongSupplier randomness = new SecureRandom()::nextLong;
  private LongSupplier freeBytes;
  private LongSupplier nanos;
  private UnaryOperator<Engine> engines;
  private BootId boot;

  private TestDirectory(Path root, StorageSettings settings) {
    this.root = root;
    this.settings = settings;
    DataDirectory.Dependencies usual = DataDirectory.dependencies(root, randomness);
    this.freeBytes = usual.freeBytes();
    this.nanos = usual.nanos();
    this.engines = usual.engines();
    this.boot = usual.boot();
  }

  public static TestDirectory at(Path root, StorageSettings settings) {
    return new TestDirectory(root, settings);
  }

  public TestDirectory node(NodeId id) {
    node = Optional.of(id);
    return this;
  }

  public TestDirectory firstStart(int count) {
    firstStart = count;
    return this;
  }

  public TestDirectory randomness(LongSupplier bits) {
    randomness = bits;
    return this;
  }

  public TestDirectory freeBytes(LongSupplier bytes) {
    freeBytes = bytes;
    return this;
  }

  public TestDirectory nanos(LongSupplier clock) {
    nanos = clock;
    return this;
  }

  /** Wraps the real engine. */
  public TestDirectory engines(UnaryOperator<Engine> wrapper) {
    engines = wrapper;
    return this;
  }

  public TestDirectory boot(BootId id) {
    boot = id;
    return this;
  }

  public DataDirectory open() {
    var dependencies = new DataDirectory.Dependencies(randomness, freeBytes, nanos, engines, boot);
    return DataDirectory.open(root, node, firstStart, settings, dependencies);
  }
}
