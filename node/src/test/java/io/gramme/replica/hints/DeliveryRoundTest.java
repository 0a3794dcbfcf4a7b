package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.machine.Step;
import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.replica.hints.DeliveryRound.Ending;
import io.gramme.replica.hints.DeliveryRound.Finished;
import io.gramme.replica.hints.DeliveryWindow.Bounds;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeliveryRoundTest {

  private static final Bounds BOUNDS = new Bounds(32, 1_000, 5_000);

  @Test
  void continuesPassWhenHintAboveWindowGetsNoResponse() {
    assertThat(timeoutOfHint(1_001).effects()).containsExactly(new DeliveryEffect.AskSlice());
  }

  @Test
  void endsPassWhenOrdinaryHintGetsNoResponse() {
    assertThat(((Finished) timeoutOfHint(1_000).next()).stopReason().ending())
        .isEqualTo(Ending.TIMED_OUT);
  }

  private static Step<DeliveryRound, DeliveryEffect> timeoutOfHint(long bytes) {
    var position = new HintPosition(0, Key.of("carts", "ann"));
    var hint =
        new AddressedHint(
            position, HintRules.empty(0), bytes, new HintRules.Recipient(new NodeId("bob"), false));
    DeliveryRound reading = DeliveryRound.begin(BOUNDS, 0, 0).next().onGranted().next();
    DeliveryRound sending =
        reading.onPage(new HintPage(List.of(hint), new HintCursor.After(position)), 0).next();
    return sending.onTime(BOUNDS.timeoutMillis());
  }
}
