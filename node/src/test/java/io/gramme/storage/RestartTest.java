package io.gramme.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.files.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A restart of the machine can lose acknowledged writes, so it requires a repair. The end of a
 * process does not.
 */
class RestartTest {

  private static final String RESTARTED = "the machine restarted without a clean stop";

  private final SecureRandom random = new SecureRandom();
  private final Scratch scratch = Scratch.create();
  private final List<DataDirectory> opened = new ArrayList<>();

  @AfterEach
  void closeAll() {
    opened.forEach(DataDirectory::close);
    scratch.close();
  }

  @ParameterizedTest
  @CsvSource({
    "monday, monday, false",
    "monday, tuesday, true",
    "unknown, tuesday, true",
    "monday, unknown, true"
  })
  void requiresRepairWhenMachineRestartedAfterCrash(
      String before, String after, boolean needsRepair) {
    DataDirectory directory = reopened(crashed(before), after);
    assertThat(directory.repairs().reasons().containsValue(RESTARTED)).isEqualTo(needsRepair);
    assertThat(directory.repairs().pending()).hasSize(needsRepair ? 1 : 0);
    assertThat(directory.damageSetAside()).isFalse();
  }

  @Test
  void requiresRepairAfterEachCrashWithoutBootId() {
    Path root = crashed("unknown");
    DataDirectory directory = reopened(root, "unknown");
    assertThat(directory.repairs().reasons().values())
        .singleElement()
        .asString()
        .contains("no boot id");
    directory.repairs().complete(2);
    closeLast();
    assertThat(reopened(root, "unknown").repairs().pending()).isEmpty();
  }

  @Test
  void requiresNoRepairAfterCleanClose() {
    Path root = scratch.at("data");
    reopened(root, "monday").repairs().complete(1);
    closeLast();
    assertThat(reopened(root, "tuesday").repairs().pending()).isEmpty();
  }

  @Test
  void keepsRepairPendingUntilItIsComplete() {
    Path once = crashed("monday");
    reopened(once, "tuesday");
    Path twice = scratch.copyOf(once, "twice");
    DataDirectory after = reopened(twice, "tuesday");
    assertThat(after.repairs().reasons()).containsOnlyKeys(2).containsValue(RESTARTED);
    after.repairs().complete(2);
    Path thrice = scratch.copyOf(twice, "thrice");
    assertThat(reopened(thrice, "tuesday").repairs().pending()).isEmpty();
  }

  @Test
  void readsIdentityWithoutBootId() throws IOException {
    Path root = crashed("monday");
    Path file = root.resolve("identity");
    String body = Files.readString(file).replaceAll("boot=.*\n|checksum=.*\n", "");
    CRC32C crc = new CRC32C();
    crc.update(body.getBytes());
    Files.writeString(file, body + String.format("checksum=%08x\n", crc.getValue()));
    assertThat(DirectoryIdentity.readFrom(new DurableFile(file)).boot()).isEqualTo(BootId.UNKNOWN);
    Path again = scratch.copyOf(root, "again");
    assertThat(reopened(root, "unknown").repairs().pending()).hasSize(1);
    assertThat(reopened(again, "monday").repairs().reasons()).containsValue(RESTARTED);
  }

  @Test
  void returnsUnknownWhenBootIdIsMalformed() throws IOException {
    Path file = scratch.at("boot_id");
    assertThat(BootId.readFrom(file)).isEqualTo(BootId.UNKNOWN);
    Files.writeString(file, "2f9b1c0e-7d54-4a53-9f0a-0d6f4f0a9c11\n");
    assertThat(BootId.readFrom(file).value()).isEqualTo("2f9b1c0e-7d54-4a53-9f0a-0d6f4f0a9c11");
    Files.writeString(file, "two\nlines\n");
    assertThat(BootId.readFrom(file)).isEqualTo(BootId.UNKNOWN);
  }

  /** A directory without pending repairs, after a crash. */
  private Path crashed(String boot) {
    Path root = scratch.at("data");
    reopened(root, boot).repairs().complete(1);
    return scratch.copyOf(root, "crashed");
  }

  private DataDirectory reopened(Path root, String boot) {
    DataDirectory directory =
        TestDirectory.at(root, EngineContract.SMALL)
            .node(Cart.ANN)
            .randomness(random::nextLong)
            .boot(new BootId(boot))
            .open();
    opened.add(directory);
    return directory;
  }

  private void closeLast() {
    opened.remove(opened.size() - 1).close();
  }
}
