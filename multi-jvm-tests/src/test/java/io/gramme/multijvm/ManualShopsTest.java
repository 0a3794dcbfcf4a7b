package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.DocumentationShell.Outcome;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shops of "Redis clients". They restart all nodes, so they have a cluster of their own. */
@Tag("long")
class ManualShopsTest {

  private final Ports ports = Ports.free();

  @Test
  void keepsTheSessionWhenItsNodeIsKilled(@TempDir Path room) {
    DocumentationShell shell = new DocumentationShell(Manual.ROOT, ports, room);
    try {
      Outcome outcome =
          shell.type(
              """
              trap 'kill $(jobs -p) 2>/dev/null || true' EXIT
              export GRAMME_DEV_REDIS_PORT=%d
              %s\
              """
                  .formatted(ports.redis(0), commands().replace("target/", room + "/")));
      assertThat(outcome).matches(Outcome::isDone);
      assertThat(outcome.text().lines()).contains("ann,tea");
    } finally {
      shell.type("scripts/dev-cluster wipe");
      shell.endAll();
    }
  }

  /**
   * {@code .ci/install-frameworks} has installed the libraries. The shops take the ports of two
   * further nodes.
   */
  private String commands() {
    Document page = Document.read(Manual.ROOT, "docs/use/redis.md");
    return Stream.of("scripts/dev-cluster stop", "visit()")
        .flatMap(beginning -> page.block(beginning).lines().stream())
        .filter(line -> !line.startsWith("npm ci"))
        .collect(Collectors.joining("\n"))
        .replaceAll("\\b6379\\b", Integer.toString(ports.redis(0)))
        .replaceAll("\\b6380\\b", Integer.toString(ports.redis(1)))
        .replaceAll("\\b8001\\b", Integer.toString(ports.http(3)))
        .replaceAll("\\b8002\\b", Integer.toString(ports.http(4)));
  }
}
