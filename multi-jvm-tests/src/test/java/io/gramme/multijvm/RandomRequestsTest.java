package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.bench.http.Node;
import io.gramme.bench.options.Protocol;
import io.gramme.fuzz.FuzzReport;
import io.gramme.fuzz.FuzzRun;
import io.gramme.pb.frame.Code;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Random requests to both ports cause no crash, no internal error, no memory leak, and no lost
 * value.
 */
@Tag("long")
class RandomRequestsTest {

  private static final int HEAP_MEBIBYTES = 256;
  private static final int THREADS = 16;
  private static final long SEED = 20_261_221;
  private static final long REQUESTS = Long.getLong("gramme.fuzz.requests", 10_000);

  @RegisterExtension static final Jvms JVMS = Jvms.small("random-requests", HEAP_MEBIBYTES);

  @Test
  void causeNoErrorLeakOrLostValueOverHttp() throws IOException, InterruptedException {
    assertHarmless(Protocol.HTTP);
  }

  @Test
  void causeNoErrorLeakOrLostValueAsFrames() throws IOException, InterruptedException {
    assertThat(assertHarmless(Protocol.PB).accepted())
        .containsKeys(Code.GET, Code.PUT, Code.DELETE, Code.UPDATE_DATA_TYPE, Code.UPDATE_COUNTER);
  }

  private static FuzzReport assertHarmless(Protocol protocol)
      throws IOException, InterruptedException {
    List<Node> nodes =
        JVMS.all().stream().map(node -> Node.parse(node.client().address())).toList();
    // Each seed has its own keys.
    long seed = SEED + protocol.ordinal();
    FuzzReport report = new FuzzRun(nodes, protocol, seed, REQUESTS, THREADS, "").run(sent -> {});
    System.out.println("[random-requests] " + protocol + ", seed " + seed + ": " + report);
    assertThat(report.isRight()).as("%s", report).isTrue();
    for (NodeProcess node : JVMS.all()) assertThat(node.jvm().output()).doesNotContain(" ERROR ");
    for (NodeProcess node : JVMS.all())
      Waiting.that(node + " holds less than half of its heap after a collection")
          .until(() -> Heap.mebibytesAfterCollection(node.jvm().process()) < HEAP_MEBIBYTES / 2);
    return report;
  }
}
