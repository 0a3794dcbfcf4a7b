package io.gramme.cluster.buckets;

import static io.gramme.cluster.buckets.BucketProperties.CHANGES;

import com.google.common.hash.Hashing;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.PersistentMap;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * Which types and buckets of a catalog have a change feed, and the id of each feed. Immutable.
 *
 * <p>A node can miss that a feed was off, because a later entry replaces an earlier one. A feed
 * therefore has a new id each time it begins, and keeps it until it ends. The id follows from a
 * <i>tag</i>, which entries store beside the property:
 *
 * <pre>
 *   gramme_changes of the entry   feed id
 *   true                          its tag; without one, the value counts as not set
 *   false                         none
 *   not set                       that of its type, xor its tag if a reset has left one
 * </pre>
 *
 * <p>Earlier versions store the property without an effect, and without a tag.
 */
public final class ChangeFeeds {

  /** The highest number of members of a ring with feeds. A cursor has a position for each. */
  public static final int MAX_MEMBERS = 256;

  /** The name of the tag. Clients can neither read nor set it. */
  static final String TAG = "gramme_feed";

  private static final Pattern TAGS = Pattern.compile("[0-9a-f]{16}");

  private enum State {
    ON,
    OFF,
    INHERITED
  }

  /**
   * What one entry says about its feed.
   *
   * @param tag 0 if the entry has none
   */
  private record Setting(State state, long tag) {

    static final Setting NONE = new Setting(State.INHERITED, 0);

    static Setting of(Map<String, Object> stored) {
      long tag =
          stored.get(TAG) instanceof String text && TAGS.matcher(text).matches()
              ? HexFormat.fromHexDigitsToLong(text)
              : 0;
      if (Boolean.FALSE.equals(stored.get(CHANGES))) return new Setting(State.OFF, tag);
      boolean isOn = tag != 0 && Boolean.TRUE.equals(stored.get(CHANGES));
      return new Setting(isOn ? State.ON : State.INHERITED, tag);
    }
  }

  static final ChangeFeeds NONE = new ChangeFeeds(PersistentMap.empty(), 0, 0);

  private final PersistentMap<Scope, Setting> settings;
  private final int turnedOn;
  private final int tagged;

  private ChangeFeeds(PersistentMap<Scope, Setting> settings, int turnedOn, int tagged) {
    this.settings = settings;
    this.turnedOn = turnedOn;
    this.tagged = tagged;
  }

  /** The feeds after the values of an entry have changed; this object if they are the same. */
  ChangeFeeds with(Scope scope, Map<String, Object> stored) {
    Setting before = settingOf(scope);
    Setting now = Setting.of(stored);
    if (now.equals(before)) return this;
    return new ChangeFeeds(
        settings.with(scope, now),
        turnedOn + count(now.state() == State.ON) - count(before.state() == State.ON),
        tagged + count(now.tag() != 0) - count(before.tag() != 0));
  }

  private static int count(boolean holds) {
    return holds ? 1 : 0;
  }

  /** Whether the id of a running feed depends on the entry of a scope. */
  boolean needsEntryOf(Scope scope) {
    return settingOf(scope).tag() != 0 && idOf(scope).isPresent();
  }

  /** The stored values of an entry without the tag, and without a property that has no effect. */
  static Map<String, Object> inEffect(Map<String, Object> stored) {
    if (!stored.containsKey(CHANGES) && !stored.containsKey(TAG)) return stored;
    Map<String, Object> values = new HashMap<>(stored);
    values.remove(TAG);
    if (Setting.of(stored).state() == State.INHERITED) values.remove(CHANGES);
    return values;
  }

  /** Whether an entry stores no value of a client. */
  static boolean isReset(Map<String, Object> stored) {
    return stored.isEmpty() || stored.size() == 1 && stored.containsKey(TAG);
  }

  boolean hasAny() {
    return turnedOn > 0;
  }

  boolean hasTags() {
    return tagged > 0;
  }

  /** The id of the feed of a type or bucket; empty if it has none. */
  OptionalLong idOf(Scope scope) {
    Setting own = settingOf(scope);
    if (own.state() == State.ON) return OptionalLong.of(own.tag());
    Setting type = settingOf(Scope.ofType(scope.type()));
    return own.state() == State.INHERITED && type.state() == State.ON
        ? OptionalLong.of(type.tag() ^ own.tag())
        : OptionalLong.empty();
  }

  /** The values that an entry stores in addition to a change. A running feed keeps its id. */
  Map<String, Object> tagOfChange(
      Scope scope, Map<String, Object> change, HybridTime time, String author) {
    return Boolean.TRUE.equals(change.get(CHANGES))
        ? tag(idOf(scope).orElseGet(() -> newTag(scope, time, author)))
        : Map.of();
  }

  /** The values that a reset leaves. The bucket keeps its id only if its feed continues. */
  Map<String, Object> tagOfReset(Scope scope, HybridTime time, String author) {
    Setting own = settingOf(scope);
    if (!hasTags() || own.state() == State.INHERITED) return tag(own.tag());
    Setting type = settingOf(Scope.ofType(scope.type()));
    boolean continues = own.state() == State.ON && type.state() == State.ON;
    return tag(continues ? own.tag() ^ type.tag() : newTag(scope, time, author));
  }

  private Setting settingOf(Scope scope) {
    return settings.getOrDefault(scope, Setting.NONE);
  }

  private static Map<String, Object> tag(long tag) {
    return tag == 0 ? Map.of() : Map.of(TAG, HexFormat.of().toHexDigits(tag));
  }

  /** These three identify an entry. Unlike an xor of times, an xor of hashes does not repeat. */
  private static long newTag(Scope scope, HybridTime time, String author) {
    return Hashing.farmHashFingerprint64()
        .newHasher()
        .putBytes(scope.bucket().bytes())
        .putLong(time.packed())
        .putString(author, StandardCharsets.UTF_8)
        .hash()
        .asLong();
  }
}
