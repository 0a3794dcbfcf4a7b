package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.multijvm.Network.Delivery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** During each fault, the overview names exactly the buckets whose requests fail. */
@Tag("long")
class StatusUnderFaultsTest {

  private static final int PARTITIONS = 16;
  private static final String UNREACHABLE = "member_unreachable";

  @RegisterExtension
  static final Jvms JVMS =
      Jvms.five("status", "gramme.ring.partitions = " + PARTITIONS)
          .inZones("a", "a", "b", "c", "c");

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess fourth = JVMS.node(4);
  private final NodeProcess fifth = JVMS.node(5);

  /** One test, because each fault begins where the last one has ended. */
  @Test
  void statesWhatClientsReceive() throws IOException {
    Sentences sentences = new Sentences(JVMS, PARTITIONS);
    assertThat(sentences.awaitTrue(first, "")).as("without a fault").isEmpty();

    fifth.pause();
    JVMS.awaitNoticed(first, 4);
    assertThat(sentences.awaitTrue(first, UNREACHABLE))
        .as("pause")
        .contains(
            "single: Reads fail for some keys", "careful: Reads of missing keys fail for some keys")
        .noneMatch(failure -> failure.startsWith("plain") || failure.startsWith("all-writes"));

    fifth.kill();
    JVMS.network().split(Delivery.LOST, Set.of(1, 2, 3), Set.of(4));
    JVMS.awaitNoticed(first, 3);
    JVMS.awaitNoticed(fourth, 1);
    assertThat(sentences.awaitTrue(fourth, UNREACHABLE))
        .as("small side of a partition")
        .contains("plain: Writes fail for all keys", "counters: Writes fail for all keys");
    assertThat(sentences.awaitTrue(first, UNREACHABLE))
        .as("large side of a partition")
        .contains("all-writes: Writes fail for all keys");

    fourth.kill();
    JVMS.network().heal();
    assertThat(sentences.awaitTrue(first, UNREACHABLE))
        .as("killed zone")
        .contains("all-reads: Reads fail for all keys")
        .noneMatch(failure -> failure.startsWith("plain"));

    // Without the third node, the new disk stays unverified.
    JVMS.network().split(Delivery.LOST, Set.of(1, 2, 4, 5), Set.of(3));
    fifth.disk().wipe();
    fifth.start();
    long diskBytes = Files.getFileStore(Path.of("target")).getTotalSpace();
    fourth.configure("gramme.storage.min-free-bytes = " + (diskBytes - 1));
    fourth.start();
    Waiting.that("four nodes reach each other")
        .until(() ->
            Stream.of(first, fourth, fifth)
                .allMatch(node -> Jvms.reaches(node, Set.of("n1", "n2", "n4", "n5"))));
    fourth.awaitServing();
    fifth.awaitServing();
    assertThat(sentences.awaitTrue(first, "partitions_unverified"))
        .as("lost disk")
        .contains("plain: Reads can fail for some keys");

    JVMS.network().heal();
    JVMS.awaitSettled();
    assertThat(sentences.awaitTrue(first, "disk_low"))
        .as("full disk")
        .contains("strict: Writes fail for some keys");

    JVMS.all().forEach(Operator::pause);
    Operator operator = new Operator(first);
    operator.stageLeave(fourth);
    operator.commit();
    JVMS.node(2).kill();
    JVMS.awaitSettled();
    assertThat(sentences.awaitTrue(first, "transfers_paused"))
        .as("transfers")
        .contains("all-writes: Writes fail for all keys");
  }
}
