package io.gramme.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher sizes the heap by the files of the system and by the settings, without a JVM. */
class LauncherMemoryTest {

  private static final String SCRIPT =
      """
      set -euo pipefail
      . ../scripts/lib/node.sh
      JVM_FLAGS=(-Xss1m $2)
      SYSTEM_ROOT=$1
      add_memory_flags 7 "$1/application.conf"
      echo "${JVM_FLAGS[*]}"
      """;

  @TempDir private Path root;

  @BeforeEach
  void describeAHostWithTheShippedSettings() throws IOException {
    write("proc/meminfo", "MemTotal:        8388608 kB");
    Files.copy(Path.of("../conf/application.conf"), root.resolve("application.conf"));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(root.resolve(file).getParent());
    Files.writeString(root.resolve(file), text + "\n");
  }

  /** The output includes errors, for example that of a call of Java, which the script lacks. */
  private String flags(String options) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", SCRIPT, "-", root.toString(), options);
    shell.environment().keySet().retainAll(Set.of("PATH"));
    byte[] output = shell.redirectErrorStream(true).start().getInputStream().readAllBytes();
    return new String(output, StandardCharsets.UTF_8).strip();
  }

  private static String heap(int initial, int max, int machine) {
    return "-Xms%dm -XX:ErgoHeapSizeLimit=%dm -Dgramme.launcher.memory=%dMiB -Xss1m"
        .formatted(initial, max, machine);
  }

  @Test
  void takesAQuarterOfAHostUpToALimit() throws IOException {
    assertThat(flags("")).isEqualTo(heap(256, 2048, 8192));
    write("proc/meminfo", "MemTotal:       67108864 kB");
    assertThat(flags("")).isEqualTo(heap(256, 4096, 65536));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "0::/ | memory.max | 1073741824 | 1024",
        "0::/ | memory.max | max | 8192",
        "0::/system.slice/gramme.service | system.slice/gramme.service/memory.max | 1073741824 | 1024",
        "0::/system.slice/gramme.service | system.slice/memory.high | 2147483648 | 2048",
        "4:memory:/docker/c0ffee | memory/memory.limit_in_bytes | 1073741824 | 1024",
        "4:cpu,memory:/a | memory/a/memory.limit_in_bytes | 1073741824 | 1024",
        "4:memory:/ | memory/memory.limit_in_bytes | 9223372036854771712 | 8192"
      })
  void followsTheLimitOfAControlGroup(String group, String file, String limit, int mebibytes)
      throws IOException {
    write("proc/7/cgroup", "9:name=systemd:/other\n" + group);
    write("sys/fs/cgroup/" + file, limit);
    assertThat(flags("")).isEqualTo(heap(256, mebibytes / 4, mebibytes));
  }

  @Test
  void prefersTheOptionToTheFile() throws IOException {
    write("application.conf", "gramme {\r\n  memory = 512 MiB  # small\r\n}");
    assertThat(flags("")).isEqualTo(heap(128, 128, 8192));
    assertThat(flags("-Dgramme.memory=2g")).startsWith(heap(256, 512, 8192));
    assertThat(flags("-Dgramme.memory=64GiB")).startsWith(heap(256, 2048, 8192));
  }

  @Test
  void keepsTheHeapOfTheOperator() throws IOException {
    assertThat(flags("-Xms256m -Xmx512m"))
        .isEqualTo("-Dgramme.launcher.memory=8192MiB -Xss1m -Xms256m -Xmx512m");
    assertThat(flags("-Xms3g")).startsWith("-XX:ErgoHeapSizeLimit=2048m").endsWith("-Xms3g");
  }
}
