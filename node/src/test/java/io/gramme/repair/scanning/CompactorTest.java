package io.gramme.repair.scanning;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.platform.admission.Admission;
import io.gramme.platform.admission.WorkKind;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.junit.jupiter.api.Test;

class CompactorTest {

  @Test
  void collectsOneSlicePerMebibyteBeforeEachStep() {
    ActorTestKit kit = ActorTestKit.create();
    try {
      TestProbe<Admission.Command> admission = kit.createTestProbe();
      AtomicInteger steps = new AtomicInteger();
      AtomicBoolean isBehind = new AtomicBoolean();
      kit.spawn(
          Compactor.create(
              new Compactor.Dependencies(
                  () -> OptionalLong.of(3 << 20),
                  steps::incrementAndGet,
                  admission.getRef(),
                  Duration.ofMillis(1),
                  isBehind::set)));
      for (int slices = 0; slices < 7; slices++) {
        Admission.Ask ask = admission.expectMessageClass(Admission.Ask.class);
        assertThat(ask.kind()).isEqualTo(WorkKind.COMPACTION);
        assertThat(steps).hasValue(slices / 3);
        assertThat(isBehind).isTrue();
        ask.replyTo().tell(new Admission.Granted(ask.kind()));
      }
    } finally {
      kit.shutdownTestKit();
    }
  }
}
