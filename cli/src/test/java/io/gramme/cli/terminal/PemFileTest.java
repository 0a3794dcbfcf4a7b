package io.gramme.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.files.FileOwner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class PemFileTest {

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void keepsOwnerWhenRootReplacesKey(@TempDir Path folder) throws Exception {
    Path key = Files.createFile(folder.resolve("node.key"));
    FileOwner service = new FileOwner(4711, 4712);
    service.receive(key);
    new PemFile(key).write(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate());
    assertThat(key).isNotEmptyFile();
    assertThat(FileOwner.of(key)).contains(service);
  }
}
