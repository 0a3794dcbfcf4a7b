package io.gramme.process;

import static io.gramme.process.LocalNodes.waiting;

import io.gramme.storage.LostDataFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Bob has started once with a clock a year ahead, and then returns with another disk. */
@Tag("cluster")
class StartAfterWrongClockTest {

  private static final String KEY = "/buckets/b/keys/k";

  @TempDir private Path disks;
  private final Hosts hosts = new Hosts();

  @BeforeEach
  void startBobWithWrongClock() throws Exception {
    Path bob = disks.resolve("bob");
    hosts.start("ann", "ann", disks.resolve("ann"));
    hosts.start("bob", "bob", bob);
    hosts.createRing("ann", "bob");
    hosts.stop("bob");
    try (Stream<Path> all = Files.walk(bob)) {
      for (Path each : all.toList())
        Files.copy(each, disks.resolve("copy").resolve(bob.relativize(each)));
    }
    Hosts.startYearAhead(bob, "bob");
    hosts.start("bob", "bob", bob);
    hosts.awaitOk("bob", "/health/ready");
    waiting().until(() -> hosts.send("bob", "PUT", KEY + "?pw=2", "1").statusCode() == 204);
    hosts.stop("bob");
  }

  @AfterEach
  void stopAll() {
    hosts.stopAll();
  }

  @Test
  void newDiskTakesItsPlaceWithoutSeeds() throws Exception {
    hosts.start("bob", "bob", disks.resolve("new"));
    assertRepaired("bob", "new");
  }

  @Test
  @Tag("long")
  void newDiskTakesItsPlaceAtAnotherAddress() throws Exception {
    hosts.start("other", "bob", disks.resolve("new"), "ann");
    assertRepaired("other", "new");
  }

  /** Like a restored directory, it has a ring without the later start. */
  @Test
  @Tag("long")
  void olderCopyIsDetectedAndTakesItsPlace() throws Exception {
    hosts.start("bob", "bob", disks.resolve("copy"));
    assertRepaired("bob", "copy");
  }

  private void assertRepaired(String host, String disk) {
    waiting().until(() -> Files.exists(disks.resolve(disk).resolve(LostDataFile.NAME)));
    hosts.awaitOk(host, "/health/settled");
    hosts.awaitOk("ann", KEY + "?pr=2");
    hosts.stop("ann");
    hosts.awaitOk(host, KEY + "?r=1");
  }
}
