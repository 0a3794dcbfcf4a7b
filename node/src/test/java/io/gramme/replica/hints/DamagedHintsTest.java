package io.gramme.replica.hints;

import static org.assertj.core.api.Assertions.assertThat;

import io.gramme.core.model.Key;
import io.gramme.core.model.NodeId;
import io.gramme.storage.records.DamagedHint;
import io.gramme.storage.records.HintStore;
import io.gramme.storage.records.HintStore.Skipped;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamagedHintsTest {

  private final List<DamagedHint> recorded = new ArrayList<>();
  private final List<DamagedHint> removed = new ArrayList<>();
  private final DamagedHints hints = new DamagedHints(recorded::add, removed::add);

  @Test
  void removesDamagedHintOnlyAfterRepairIsRecorded() {
    hints.onSkipped(new Skipped(1, List.of(hint(1))));
    assertThat(recorded).containsExactly(hint(1));
    assertThat(removed).isEmpty();
    hints.onRepairRecorded(hint(1), true);
    assertThat(removed).containsExactly(hint(1));
  }

  @Test
  void retriesWhenRepairCannotBeRecorded() {
    hints.onFound(hint(1));
    hints.onRepairRecorded(hint(1), false);
    assertThat(removed).isEmpty();
    hints.onTick();
    assertThat(recorded).containsExactly(hint(1), hint(1));
  }

  @Test
  void recordsRepairAgainWhenRemovalFails() {
    hints.onFound(hint(1));
    hints.onRepairRecorded(hint(1), true);
    hints.onRemoved(hint(1), false);
    assertThat(hints.needsRecount()).isFalse();
    hints.onTick();
    hints.onRepairRecorded(hint(1), true);
    assertThat(recorded).hasSize(2);
    assertThat(removed).hasSize(2);
  }

  @Test
  void countsDamagedHintOnceWhenItIsFoundRepeatedly() {
    for (int i = 0; i < 3; i++) hints.onFound(hint(1));
    hints.onRepairRecorded(hint(1), true);
    hints.onRepairRecorded(hint(1), true);
    hints.onFound(hint(1));
    assertThat(recorded).hasSize(1);
    assertThat(removed).hasSize(1);
    assertThat(hints.found()).isEqualTo(1);
  }

  @Test
  void needsRecountAfterAllDamagedHintsAreRemoved() {
    hints.onFound(hint(1));
    hints.onFound(hint(2));
    for (int i = 1; i <= 2; i++) {
      assertThat(hints.needsRecount()).isFalse();
      hints.onRepairRecorded(hint(i), true);
      hints.onRemoved(hint(i), true);
    }
    assertThat(hints.needsRecount()).isTrue();
    hints.onCounted();
    assertThat(hints.needsRecount()).isFalse();
  }

  @Test
  void limitsDamagedHintsInProgress() {
    for (int i = 0; i < HintStore.MAX_NAMED + 5; i++) hints.onFound(hint(i));
    assertThat(recorded).hasSize(HintStore.MAX_NAMED);
    for (DamagedHint each : List.copyOf(recorded)) hints.onRepairRecorded(each, false);
    hints.onTick();
    assertThat(recorded).hasSize(HintStore.MAX_NAMED + DamagedHints.MAX_TRIED);
  }

  private static DamagedHint hint(int number) {
    return DamagedHint.of(new NodeId("bob"), 5, Key.of("carts", "cart" + number));
  }
}
