package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class CompactorTest {

  private final ActorTestKit kit = ActorTestKit.create();
  private final TestProbe<Admission.Command> admission = kit.createTestProbe();
  private final Set<Boolean> isBehind = ConcurrentHashMap.newKeySet();

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void collectsOneSlicePerMebibyteBeforeEachStep() {
    AtomicInteger steps = new AtomicInteger();
    start(3 << 20, steps::incrementAndGet);
    for (int slices = 0; slices < 7; slices++) {
      Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
      assertThat(ask.kind()).isEqualTo(WorkKind.COMPACTION);
      assertThat(steps).hasValue(slices / 3);
      ask.replyTo().tell(new Admission.Granted(ask.kind()));
    }
    assertThat(isBehind).containsExactly(true);
  }

  @Test
  void staysBehindAfterAFailedStep() {
    start(
        1,
        () -> {
          throw new IllegalStateException("a planned failure");
        });
    Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
    ask.replyTo().tell(new Admission.Granted(ask.kind()));
    admission.expectMessageClass(Admission.Ask.class);
    assertThat(isBehind).containsExactly(true);
  }

  private void start(long stepBytes, Runnable step) {
    kit.spawn(
        Compactor.create(
            new Compactor.Dependencies(
                () -> OptionalLong.of(stepBytes),
                step,
                admission.getRef(),
                Duration.ofMillis(1),
                isBehind::add)));
  }
}
