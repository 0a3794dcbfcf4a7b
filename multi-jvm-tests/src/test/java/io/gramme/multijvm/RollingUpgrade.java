package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Changes the version of one node after the other, and checks the data that each has written. */
final class RollingUpgrade {

  /** More changes than the 200 after which the bucket properties have a snapshot. */
  private static final int PROPERTY_CHANGES = 210;

  /** Each change is two events in the ring's journal, which has a snapshot after 100 events. */
  private static final int STAGED_CHANGES = 55;

  private static final int SOME = 40;

  private final Jvms jvms;
  private final List<SampleData> samples = new ArrayList<>();

  RollingUpgrade(Jvms jvms) {
    this.jvms = jvms;
  }

  /**
   * Three nodes with short intervals, so that they reap tombstones and compare replicas while both
   * versions run.
   *
   * @param name the folder for disks and logs
   * @param settings additional lines of each configuration file
   */
  static Jvms ring(String name, String... settings) {
    Stream<String> common =
        Stream.of(
            "gramme.ring.partitions = 16",
            "gramme.hints.bytes-limit = 64 KiB",
            "gramme.anti-entropy.every = 10s",
            "gramme.tombstones { grace = 10s, reap-delay = 2s, scan-every = 1s }",
            "gramme.expiry { scan-every = 1s, margin = 1s }");
    return Jvms.three(name, Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
  }

  /** Stops a node, which then has another version. */
  static void install(NodeProcess node, NodeClasses version) {
    assertThat(node.stop()).as("exit code of %s", node).isZero();
    node.install(version);
  }

  /** Restarts a node with another version. No request of the clients may fail. */
  void replace(NodeProcess node, NodeClasses version, Registers registers, ClientProgram program) {
    install(node, version);
    registers.awaitMore(SOME);
    program.awaitMore(SOME);
    jvms.startAll();
    node.awaitVerified();
    registers.awaitMore(SOME);
    program.awaitMore(SOME);
  }

  /** Makes enough changes that the journals of each node contain snapshots and later events. */
  void fillJournals() {
    StoreClient client = jvms.node(1).client();
    for (int i = 0; i < PROPERTY_CHANGES; i++) {
      NodeResponse changed = client.putProperties("changed", "{\"gramme_expires_in\":" + i + "}");
      assertThat(changed.isAcknowledged()).as("%s", changed).isTrue();
    }
    String change = "{\"change\":\"capacity\",\"node\":\"n2\",\"capacity\":200}";
    for (int i = 0; i < STAGED_CHANGES; i++) {
      assertThat(client.post("/admin/ring/changes", change).status()).isEqualTo(200);
      assertThat(client.send(client.request("/admin/ring/changes").DELETE()).status())
          .isEqualTo(200);
    }
  }

  /** Writes one object of each kind into a new bucket type. */
  void write(String type, NodeProcess writer) {
    samples.add(SampleData.write(type, writer));
  }

  /** Asserts that each node returns and lists all written objects, and reaps their tombstones. */
  void assertReadEverywhere() {
    for (SampleData data : samples) {
      for (NodeProcess node : jvms.all()) {
        data.assertReadAt(node);
        data.assertListedAt(node);
      }
      data.awaitReaped(new Replicas(jvms.all()));
    }
  }
}
