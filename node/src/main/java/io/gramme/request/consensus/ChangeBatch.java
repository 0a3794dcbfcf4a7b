package io.gramme.request.consensus;

import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Version;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.Blob;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import io.gramme.request.coordination.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * The changes that share the ballots of one round.
 *
 * @param changes in the order in which they apply; the first is that of the round's own request
 * @param maxValueBytes size beyond which no change may grow a value
 * @param excess the sentence for a value that exceeds the limits of a declared index
 */
public record ChangeBatch(
    List<KeyOperation.Change> changes,
    ChangeKinds kinds,
    ChangeTime time,
    long maxValueBytes,
    Function<Blob, Optional<String>> excess) {

  /** The batch of a read or a write. */
  public static final ChangeBatch NONE =
      new ChangeBatch(
          List.of(), ChangeKinds.BUILT_IN, ChangeTime.at(0), 0, any -> Optional.empty());

  static final int MAX_CHANGES = 64;

  /** The size of all changes after the first. */
  static final long MAX_BYTES = 1 << 20;

  /** The values and replies of one attempt, which its actor reads and holds. */
  static final long MAX_WORK_BYTES = 16 << 20;

  /** The room for metadata. With it, the largest value still fits into a message. */
  private static final long BYTES_BESIDE_DATA = 384 << 10;

  private static final Refusal FAILED =
      new Refusal.NotReady("the coordinator cannot run this change, see its log");
  private static final Refusal TOO_MUCH_WORK =
      new Refusal.Overloaded("too many changes of this large value wait");

  /**
   * The result of all changes.
   *
   * @param value the value after the last change
   * @param decisions one for each change, without a revision
   * @param endTime later than each time that a change has read
   * @param hasGivenTime whether a change has taken a unique time, which the key must remember
   */
  record Applied(
      Optional<Value> value, List<Decision> decisions, HybridTime endTime, boolean hasGivenTime) {

    /** The outcome of the round if this version is chosen. */
    Decision chosenAs(long revision, HybridTime time) {
      return new Decision.OfBatch(
          decisions.stream()
              .map(each ->
                  each instanceof Decision.Changed it
                      ? new Decision.Changed(it.reply(), revision, time)
                      : each)
              .toList());
    }
  }

  public ChangeBatch {
    changes = List.copyOf(changes);
  }

  /**
   * Applies the changes in order. One that is rejected has no effect on the value.
   *
   * @param foundTime the time of the found version. The changes read only later times, because a
   *     sliding window can use the time as the name of a request
   */
  Applied applyTo(Optional<Value> found, HybridTime foundTime) {
    time.order().observe(foundTime);
    AtomicBoolean hasGivenTime = new AtomicBoolean();
    var watched = new ChangeTime(time.nowMillis(), time.order(), () -> hasGivenTime.set(true));
    Optional<Value> value = found;
    List<Decision> decisions = new ArrayList<>(changes.size());
    long workBytes = 0;
    for (KeyOperation.Change change : changes) {
      if (workBytes >= MAX_WORK_BYTES) {
        decisions.add(new Decision.Refused(TOO_MUCH_WORK));
        continue;
      }
      Optional<ChangeKind.Result> result = kinds.apply(change, value, watched);
      workBytes += sizeOf(value) + result.map(it -> it.reply().size()).orElse(0);
      Optional<Refusal> refusal =
          result.isEmpty() ? Optional.of(FAILED) : refusalOf(result.get(), value);
      if (refusal.isPresent()) {
        decisions.add(new Decision.Refused(refusal.get()));
      } else {
        value = result.get().value();
        decisions.add(new Decision.Changed(result.get().reply(), 0, HybridTime.ZERO));
      }
    }
    return new Applied(value, decisions, time.order().now(), hasGivenTime.get());
  }

  /** A value that precedes an index can still be renewed. */
  private Optional<Refusal> refusalOf(ChangeKind.Result result, Optional<Value> before) {
    if (isTooLarge(result, before)) return Optional.of(new Refusal.ObjectTooLarge(maxValueBytes));
    Optional<Blob> data = result.value().map(Value::data);
    return data.equals(before.map(Value::data))
        ? Optional.empty()
        : data.flatMap(excess).map(Refusal.ExceedsIndex::new);
  }

  private boolean isTooLarge(ChangeKind.Result result, Optional<Value> before) {
    long limit = Math.max(maxValueBytes, sizeOf(before));
    long encodedBytes =
        result
            .value()
            .map(it -> ByteWriter.sizeOf(out -> Version.writePayload(it, out)))
            .orElse(0L);
    return sizeOf(result.value()) > limit
        || Math.max(encodedBytes, result.reply().size()) > limit + BYTES_BESIDE_DATA;
  }

  private static long sizeOf(Optional<Value> value) {
    return value.map(it -> it.data().size()).orElse(0);
  }
}
