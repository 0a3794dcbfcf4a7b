package io.gramme.core.datatypes;

import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.LaterWrite;
import io.gramme.core.causality.Siblings;
import io.gramme.core.causality.SortedEntries;
import io.gramme.core.causality.StateEdit;
import io.gramme.core.causality.StateNode;
import io.gramme.core.causality.Version;
import io.gramme.core.causality.VersionVector;
import io.gramme.core.model.Blob;
import io.gramme.core.model.DataType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the assignments of an update that lose by their time, and gives them a later one.
 *
 * <p>A raised text keeps its dot. Whatever has removed or replaced it therefore still does, and no
 * other part of the update runs twice.
 */
public final class RegisterTimes {

  private RegisterTimes() {}

  /**
   * The latest text that wins over one of an update.
   *
   * @param sent the versions of the coordinator, of which the update has created the latest
   * @param stored versions that include them
   */
  public static Optional<LaterWrite> winningOver(Siblings sent, Siblings stored) {
    if (!sent.dataType().equals(Optional.of(DataType.MAP))) return Optional.empty();
    return sent.values()
        .max(Comparator.comparing(Version::time))
        .map(update -> winningOver(update.dot(), stored.state().root()))
        .filter(time -> !time.equals(HybridTime.ZERO))
        .map(time -> new LaterWrite(time, VersionVector.EMPTY));
  }

  /** An update has its dot at each field that it changes, unless a later one has replaced it. */
  private static HybridTime winningOver(Dot update, StateNode map) {
    HybridTime latest = HybridTime.ZERO;
    List<Blob> names = map.below().keys();
    for (int i = 0; i < names.size(); i++) {
      StateNode field = map.below().values().get(i);
      SortedEntries<Dot, Blob> texts = field.child(StateNode.CONTENT).dots();
      if (texts.size() > 1 && texts.containsKey(update) && is(DataType.REGISTER, names.get(i)))
        latest = HybridTime.latest(latest, TimedText.winningOver(update, texts));
      else if (texts.isEmpty() && is(DataType.MAP, names.get(i)))
        latest = HybridTime.latest(latest, winningOver(update, field));
    }
    return latest;
  }

  private static boolean is(DataType type, Blob field) {
    return Field.parse(field).filter(it -> it.type() == type).isPresent();
  }

  /** The edit that gives its time to the texts of an operation, where they still exist. */
  public static StateEdit raising(Operation operation) {
    SortedMap<Blob, StateEdit> below = new TreeMap<>();
    if (operation instanceof Operation.Assign it)
      below.put(StateNode.CONTENT, StateEdit.change(new TimedText(it.text())::raise));
    if (operation instanceof Operation.UpdateMap map)
      map.updated().forEach((field, inner) -> below.put(field.text(), raising(inner)));
    return new StateEdit(
        VersionVector.EMPTY, StateEdit.ContentChange.NONE, SortedEntries.copyOf(below));
  }
}
