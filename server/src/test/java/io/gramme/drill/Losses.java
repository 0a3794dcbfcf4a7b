package io.gramme.drill;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The losses that a row of Guarantees permits in the present step, if a command warns of them. */
final class Losses {

  /** What a command or the status can warn of. */
  enum Warning {
    LOST_KEYS,
    RETURNED_KEYS
  }

  /** The rows of "What can still be lost". */
  enum Row {
    LOST_DISK(Warning.LOST_KEYS, "any write: with n_val 1, one node that loses it suffices"),
    FORCED_REMOVAL(Warning.LOST_KEYS, "any write: only a node that you remove by force has it"),
    RESTORE(Warning.LOST_KEYS, "recent writes: you restore a backup"),
    OLD_BACKUP_KEPT(Warning.RETURNED_KEYS, "a delete: a node keeps an old backup");

    final Warning warning;
    final String text;

    Row(Warning warning, String text) {
      this.warning = warning;
      this.text = text;
    }
  }

  /** The states that a key may have after a loss. */
  record Loss(Key key, Row row, Permitted states) {}

  private final List<Loss> possible = new ArrayList<>();
  private final Set<Warning> warnings = new HashSet<>();

  void permit(Key key, Row row, Permitted states) {
    possible.add(new Loss(key, row, states));
  }

  /** Returns whether the warning is new. */
  boolean onWarning(Warning warning) {
    return warnings.add(warning);
  }

  boolean isPossible(Warning warning) {
    return possible.stream().anyMatch(loss -> loss.row().warning == warning);
  }

  boolean isAnyPossible() {
    return !possible.isEmpty();
  }

  Stream<Loss> of(Key key) {
    return possible.stream().filter(loss -> loss.key().equals(key));
  }

  /** The losses of a key of which there was a warning. */
  Stream<Loss> announced(Key key) {
    return of(key).filter(loss -> warnings.contains(loss.row().warning));
  }

  void clear() {
    possible.clear();
    warnings.clear();
  }
}
