package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The log of one node tells what has happened to the ring. */
@Tag("ring")
class RingLogTest {

  @RegisterExtension static final Jvms JVMS = Jvms.growing("log", 4, "gramme.ring.partitions = 16");

  private final NodeProcess first = JVMS.node(1);
  private final NodeProcess second = JVMS.node(2);
  private final NodeProcess joining = JVMS.node(4);

  /** The length of the log before the current step. */
  private int skipped;

  @Test
  void reportsKillRestartAndJoin() {
    awaitLogged("3 members \\(n1, n2, n3\\)");
    awaitLogged("n2 is reachable");
    awaitLogged("This node is ready");

    // On a busy machine, the log can have reported short outages of n2 before.
    skipped = first.jvm().output().length();
    second.kill();
    awaitLogged("WARN .* n2 is unreachable");
    Waiting.that(first + " stores a hint")
        .until(() -> {
          first.client().put(ObjectPath.plain("carts", "ann"), "milk");
          return first.metric("gramme_hints") > 0;
        });
    JVMS.startAll();
    awaitLogged("n2 (is reachable again after|has been reachable for) ");
    awaitLogged("(n2|It) has restarted");
    awaitLogged("Delivered \\d+ hints? to n2");

    Operator operator = new Operator(first);
    joining.start();
    operator.stageJoin(joining);
    awaitLogged("Ring change staged: n4 joins");
    operator.commit();
    JVMS.addMember(joining);
    awaitLogged("Ring change committed: n4 joins, and \\d+ replicas move");
    awaitLogged("Ring change completed after ");

    // A stalled heartbeat is a real warning, and a busy machine causes it.
    assertThat(first.jvm().output().substring(skipped).lines())
        .filteredOn(line -> !line.contains("sending of heartbeat was delayed"))
        .noneMatch(line -> line.contains("pekko://") || line.contains("Partition "));
  }

  private void awaitLogged(String pattern) {
    Waiting.that(first + " logs: " + pattern)
        .untilAsserted(
            () -> assertThat(first.jvm().output().substring(skipped)).containsPattern(pattern));
  }
}
