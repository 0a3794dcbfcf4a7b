package io.gramme.request.consensus;

import io.gramme.core.model.Expiry;
import io.gramme.core.model.Value;
import io.gramme.core.patch.ChangeKind;
import io.gramme.core.patch.ChangeTime;
import io.gramme.core.patch.PatchKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The kinds of changes that a node runs. Thread-safe. */
public final class ChangeKinds {

  /** The kinds of a node to which no other module adds one. */
  public static final ChangeKinds BUILT_IN = with(List.of());

  private static final Logger LOG = LoggerFactory.getLogger(ChangeKinds.class);

  private final Map<String, ChangeKind> byName;

  private ChangeKinds(Map<String, ChangeKind> byName) {
    this.byName = byName;
  }

  /**
   * The built-in kind and those of other modules.
   *
   * @throws IllegalStateException if two kinds have the same name
   */
  public static ChangeKinds with(List<ChangeKind> more) {
    return new ChangeKinds(
        Stream.concat(Stream.of(new PatchKind()), more.stream())
            .collect(Collectors.toUnmodifiableMap(ChangeKind::name, kind -> kind)));
  }

  boolean isBlocking(KeyOperation.Change change) {
    return byName.containsKey(change.kind()) && byName.get(change.kind()).isBlocking();
  }

  /** Empty if the kind is missing or fails. That must not end the other changes of a batch. */
  Optional<ChangeKind.Result> apply(
      KeyOperation.Change change, Optional<Value> value, ChangeTime time) {
    try {
      ChangeKind kind = Optional.ofNullable(byName.get(change.kind())).orElseThrow();
      ChangeKind.Result result = kind.apply(change.content(), value, time);
      if (result.value().filter(it -> it.expiry() instanceof Expiry.After).isPresent())
        throw new IllegalStateException("the value has a lifetime instead of an expiry time");
      return Optional.of(result);
    } catch (RuntimeException e) {
      LOG.error("Cannot run a change of the kind {}", change.kind(), e);
      return Optional.empty();
    }
  }
}
