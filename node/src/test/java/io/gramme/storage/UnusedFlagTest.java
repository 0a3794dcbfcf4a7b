package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.core.model.NodeId;
import io.gramme.storage.engine.DirectoryRefusedException;
import io.gramme.storage.engine.StorageSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnusedFlagTest {

  private static final NodeId ANN = new NodeId("ann");
  private static final NodeId BOB = new NodeId("bob");

  @TempDir private Path root;

  private DataDirectory open(NodeId id) {
    return TestDirectory.at(root, StorageSettings.DEFAULTS).node(id).open();
  }

  private void startAndStop() {
    try (DataDirectory directory = open(ANN)) {
      directory.markIfUnused();
    }
  }

  @BeforeEach
  void startOnce() {
    startAndStop();
  }

  private void assertKeepsId() {
    assertThatThrownBy(() -> new NextStart(root).id(Optional.of(BOB)))
        .hasMessageContaining("belongs to node 'ann'");
    assertThatThrownBy(() -> open(BOB)).isInstanceOf(DirectoryRefusedException.class);
  }

  @Test
  void takesNewIdWithNewDirectoryIdAndIncarnation() throws IOException {
    String directoryId;
    long incarnation;
    try (DataDirectory before = open(ANN)) {
      before.markIfUnused();
      directoryId = before.directoryId();
      incarnation = before.incarnation();
    }
    assertThat(new NextStart(root).id(Optional.of(BOB))).contains(BOB);
    try (DataDirectory after = open(BOB)) {
      assertThat(after.nodeId()).isEqualTo(BOB);
      assertThat(after.directoryId()).isNotEqualTo(directoryId);
      assertThat(after.incarnation()).isNotEqualTo(incarnation);
    }
  }

  @Test
  void keepsIdForEverAfterFirstRing() {
    new UnusedFlag(root).clear();
    startAndStop();
    assertKeepsId();
  }

  @Test
  void keepsIdAfterStartOfEarlierVersion() {
    open(ANN).close();
    assertKeepsId();
    startAndStop();
    assertKeepsId();
  }

  @Test
  void keepsIdWhenOnlyJournalIsLeft(@TempDir Path other) throws IOException {
    root = other;
    Files.createDirectory(root.resolve("journal"));
    startAndStop();
    assertKeepsId();
  }
}
