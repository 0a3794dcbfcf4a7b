package io.gramme.node;

import static io.gramme.cluster.ringstate.Nodes.ANN;
import static io.gramme.cluster.ringstate.Nodes.BOB;
import static io.gramme.cluster.ringstate.Nodes.founded;
import static io.gramme.storage.Cart.holding;
import static io.gramme.storage.Cart.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.gramme.core.model.Durability;
import io.gramme.service.NodeView;
import io.gramme.service.TestViews;
import io.gramme.storage.Answer;
import io.gramme.storage.DataDirectory;
import io.gramme.storage.Scratch;
import io.gramme.storage.TestDirectory;
import io.gramme.storage.engine.EngineChoice;
import io.gramme.storage.engine.EngineContract;
import io.gramme.storage.records.HintStore.Hint;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.testkit.typed.Effect;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SyncMarkWriterTest {

  private final Scratch scratch = Scratch.create();
  private final DataDirectory data = open("data");
  private final DataDirectory hints = open("hints");
  private final NodeView view = TestViews.create();
  private final AtomicBoolean isChecked = new AtomicBoolean(true);
  private final BehaviorTestKit<SyncMarkWriter.Command> actor =
      BehaviorTestKit.create(
          SyncMarkWriter.create(
              new SyncMarkWriter.Dependencies(data, hints, view, isChecked::get)));
  private final Effect.TimerScheduled<?> timer =
      actor.expectEffectClass(Effect.TimerScheduled.class);

  SyncMarkWriterTest() {
    view.publishState(founded(ANN, BOB));
  }

  @AfterEach
  void close() {
    hints.close();
    data.close();
    scratch.close();
  }

  @Test
  void raisesMarkOnlyAfterWrite() {
    long idle = markAfterTurn();
    assertThat(markAfterTurn()).isEqualTo(idle);
    writeTo(data);
    long raised = markAfterTurn();
    assertThat(raised).isGreaterThan(idle);
    assertThat(markAfterTurn()).isEqualTo(raised);
  }

  /** A hint can be the only copy of a write, so a snapshot that lacks it must show. */
  @Test
  void raisesMarkAfterHint() {
    long idle = markAfterTurn();
    writeTo(hints);
    assertThat(markAfterTurn()).isGreaterThan(idle);
  }

  @Test
  void keepsMarkUntilPeersHaveCheckedIt() {
    isChecked.set(false);
    long atStart = data.syncMarks().own();
    writeTo(data);
    assertThat(markAfterTurn()).isEqualTo(atStart);
    isChecked.set(true);
    assertThat(markAfterTurn()).isGreaterThan(atStart);
  }

  private DataDirectory open(String name) {
    return TestDirectory.at(scratch.at(name), EngineContract.SMALL.withEngine(EngineChoice.MEMORY))
        .open();
  }

  private long markAfterTurn() {
    actor.run((SyncMarkWriter.Command) timer.msg());
    return data.syncMarks().own();
  }

  private static void writeTo(DataDirectory directory) {
    long before = directory.writer().stats().totals().batches();
    directory.hints().put(BOB, 1, key(1), new Hint(holding(1), 1), Durability.OS, new Answer());
    await().until(() -> directory.writer().stats().totals().batches() > before);
  }
}
