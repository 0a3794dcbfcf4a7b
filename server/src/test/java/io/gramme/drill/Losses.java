package io.gramme.drill;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The losses that a row of Guarantees permits in the present step, if a command warns of them. */
final class Losses {

  /** The rows of "What can still be lost". */
  enum Row {
    LOST_DISK("any write: all nodes that have stored it lose it"),
    FORCED_REMOVAL("any write: only a node that you remove by force has it"),
    RESTORE("recent writes: you restore a backup"),
    OUTDATED_DATA_KEPT("a delete: a node keeps an outdated backup or snapshot");

    final String text;

    Row(String text) {
      this.text = text;
    }
  }

  /** The states that a key may have after a loss. */
  record Loss(Key key, Row row, Permitted states) {}

  private final List<Loss> possible = new ArrayList<>();
  private final Set<String> replaced = new TreeSet<>();
  private final Set<Key> namedKeys = new HashSet<>();
  private boolean mayKeepOutdatedData;
  private boolean hasWarnedOfReturns;

  void permit(Key key, Row row, Permitted states) {
    possible.add(new Loss(key, row, states));
  }

  /** A member starts with an empty or older disk. */
  void onReplacedDisk(String id) {
    replaced.add(id);
  }

  /** The members of which the status may warn. */
  Set<String> replaced() {
    return Set.copyOf(replaced);
  }

  void permitOutdatedData() {
    mayKeepOutdatedData = true;
  }

  boolean mayKeepOutdatedData() {
    return mayKeepOutdatedData;
  }

  /** Takes the keys that a warning names by their buckets and members. Returns if any is new. */
  boolean onWarningOfLoss(Collection<Key> keys) {
    return namedKeys.addAll(keys);
  }

  /** Returns whether the warning is new. */
  boolean onWarningOfReturns() {
    boolean isNew = !hasWarnedOfReturns;
    hasWarnedOfReturns = true;
    return isNew;
  }

  Stream<Loss> of(Key key) {
    return possible.stream().filter(loss -> loss.key().equals(key));
  }

  /** The losses of a key of which there was a warning. */
  Stream<Loss> announced(Key key) {
    return of(key)
        .filter(loss ->
            loss.row() == Row.OUTDATED_DATA_KEPT ? hasWarnedOfReturns : namedKeys.contains(key));
  }

  void clear() {
    possible.clear();
    replaced.clear();
    namedKeys.clear();
    mayKeepOutdatedData = false;
    hasWarnedOfReturns = false;
  }
}
