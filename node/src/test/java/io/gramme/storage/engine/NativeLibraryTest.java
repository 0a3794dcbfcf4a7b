package io.gramme.storage.engine;

import static java.nio.file.attribute.PosixFilePermission.OWNER_READ;
import static java.nio.file.attribute.PosixFilePermission.OWNER_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gramme.storage.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class NativeLibraryTest {

  private static final String NO_EXECUTION = "failed to map segment from shared object";

  @AutoClose private final Scratch scratch = Scratch.create();
  private final Path kept = scratch.at("data/native/library.so");
  private final List<Path> loaded = new ArrayList<>();

  @Test
  void writesLibraryOnlyWhenItDiffers() throws IOException {
    load("first", loaded::add);
    Files.setLastModifiedTime(kept, FileTime.fromMillis(0));
    load("first", loaded::add);
    assertThat(Files.getLastModifiedTime(kept).toMillis()).isZero();
    load("other", loaded::add);
    assertThat(kept).hasContent("other");
    assertThat(Files.getPosixFilePermissions(kept)).containsOnly(OWNER_READ, OWNER_WRITE);
    assertThat(loaded).containsOnly(kept.toRealPath());
  }

  @Test
  void usesTemporaryDirectoryWhenDataDirectoryPermitsNoExecution() throws IOException {
    load(
        "library",
        file -> {
          if (file.endsWith("native/library.so")) throw new UnsatisfiedLinkError(NO_EXECUTION);
          loaded.add(file);
        });
    assertThat(loaded).singleElement().satisfies(file -> assertThat(file).doesNotExist());
    assertThat(kept).doesNotExist();
  }

  @Test
  void refusesStartWhenNoFolderPermitsExecution() {
    assertThatThrownBy(() -> load("library", failingWith(NO_EXECUTION)))
        .isInstanceOf(DirectoryRefusedException.class)
        .hasMessageContainingAll("noexec", "-Djava.io.tmpdir");
  }

  @Test
  void reportsLibraryOfAnotherMachineAsLinkageError() {
    assertThatThrownBy(() -> load("library", failingWith("wrong ELF class")))
        .isInstanceOf(UnsatisfiedLinkError.class);
    assertThat(kept).doesNotExist();
  }

  private static Consumer<Path> failingWith(String message) {
    return file -> {
      throw new UnsatisfiedLinkError(message);
    };
  }

  private void load(String content, Consumer<Path> loader) throws IOException {
    Path packed = Files.writeString(scratch.at("packed"), content);
    new NativeLibrary(packed.toUri().toURL(), "library.so", loader)
        .load(scratch.at("data"), scratch.path());
  }
}
