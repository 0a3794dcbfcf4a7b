package io.gramme.core.causality;

import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.DataType;
import io.gramme.core.model.DataTypeState;
import io.gramme.core.model.Expiry;
import io.gramme.core.model.Payload;
import io.gramme.core.model.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * The versions of a key that do not supersede each other. Empty for a key that was never written.
 *
 * <p>Merging is commutative, associative and idempotent. Replicas that have merged the same
 * versions are therefore equal, whatever the order and the number of messages.
 *
 * @param versions versions in the order of their dots
 */
public record Siblings(List<Version> versions) {

  public static final Siblings NONE = new Siblings(List.of());

  private static final Comparator<Version> NEWEST_LAST =
      Comparator.comparing(Version::rank).thenComparing(Version::dot);

  public Siblings {
    versions = List.copyOf(versions);
    for (int i = 1; i < versions.size(); i++) {
      if (versions.get(i - 1).dot().compareTo(versions.get(i).dot()) >= 0)
        throw new IllegalArgumentException("versions out of order: " + dots(versions));
    }
  }

  public static Siblings of(Version version) {
    return new Siblings(List.of(version));
  }

  /**
   * Merges all versions of both, without superseded ones (syntactic reconciliation, Dynamo §4.4).
   * If either has an expired value {@linkplain Version#toTombstone replaced by a tombstone}, so has
   * the result. States with an end also follow {@link StateExpiry}.
   */
  public Siblings merge(Siblings other) {
    if (other.isEmpty()) return this;
    if (isEmpty()) return other;
    if (hasSameVersionsAs(other)) return withTombstonesOf(other);
    List<Version> merged = new ArrayList<>(versions.size() + other.versions.size());
    for (Version version : versions) {
      if (!other.isSuperseding(version))
        merged.add(other.isReplacedByTombstone(version) ? version.expiredForm() : version);
    }
    for (Version version : other.versions) {
      if (!isSuperseding(version) && !has(version.dot())) merged.add(version);
    }
    merged.sort(Comparator.comparing(Version::dot));
    Siblings all = new Siblings(merged);
    return StateExpiry.appliesTo(merged) ? new StateExpiry(all).withoutOutlived() : all;
  }

  /** Replaces values by tombstones that {@code other} contains for the same versions. */
  private Siblings withTombstonesOf(Siblings other) {
    Siblings toTombstone = this;
    for (Version version : versions) {
      if (other.isReplacedByTombstone(version))
        toTombstone = toTombstone.with(version.expiredForm());
    }
    return toTombstone;
  }

  /** Whether this contains the expired form of a version that still has its content. */
  private boolean isReplacedByTombstone(Version version) {
    if (!version.canExpire()) return false;
    for (Version mine : versions) {
      if (mine.isEmpty() && mine.dot().equals(version.dot())) return true;
    }
    return false;
  }

  /** Replaces one version by another form of it. */
  private Siblings with(Version form) {
    return new Siblings(
        versions.stream().map(it -> it.dot().equals(form.dot()) ? form : it).toList());
  }

  /**
   * The siblings with tombstones in place of expired values; for these, the result is the same
   * before and after a merge. States are emptied by rule 1 of {@link StateExpiry}.
   *
   * @param nowMillis milliseconds since 1970
   */
  public Siblings asOf(long nowMillis) {
    return (hasExpiringState() ? new StateExpiry(this).asOf(nowMillis) : this)
        .valuesAsOf(nowMillis);
  }

  private Siblings valuesAsOf(long nowMillis) {
    for (Version version : versions) {
      if (version.hasExpired(nowMillis))
        return new Siblings(versions.stream().map(it -> it.asOf(nowMillis)).toList());
    }
    return this;
  }

  /** Whether some version is a state with an end, also an emptied one. */
  public boolean hasExpiringState() {
    return StateExpiry.appliesTo(versions);
  }

  /** The expiry of a key with a convergent data type. */
  public Expiry stateExpiry() {
    return new StateExpiry(this).ofKey();
  }

  /** The versions that count for the state of a convergent data type. */
  Siblings withoutExpired() {
    return hasExpiringState() ? new StateExpiry(this).withoutExpired() : this;
  }

  /** The first time at which {@link #asOf} changes anything, in milliseconds since 1970. */
  public OptionalLong firstExpiryMillis() {
    OptionalLong first =
        hasExpiringState() ? new StateExpiry(this).firstGap() : OptionalLong.empty();
    for (Version version : versions) {
      OptionalLong next = version.expiresMillis();
      if (next.isPresent() && (first.isEmpty() || next.getAsLong() < first.getAsLong()))
        first = next;
    }
    return first;
  }

  /**
   * The sibling with the highest rank, for last-write-wins. Equal ranks are ordered by dot. It
   * takes over the {@linkplain RenewedVersion#withRenewalsOf renewals of its copies}.
   */
  public Siblings newest() {
    if (versions.size() < 2) return this;
    Version newest = versions.get(0);
    for (Version version : versions) if (NEWEST_LAST.compare(version, newest) > 0) newest = version;
    return of(RenewedVersion.withRenewalsOf(versions, newest));
  }

  /**
   * The {@linkplain #newest newest} sibling in a form that has seen further dots. It is for readers
   * that derive a write from versions, and no replica may store it. A past cannot contain a later
   * dot of its own writer id, so the form takes the last dot of that id.
   */
  public Siblings newestFor(VersionVector hidden) {
    Version newest = newest().versions.get(0);
    if (newest.seen().covers(hidden)) return newest();
    long writerId = newest.dot().writerId();
    VersionVector all = newest.seen().join(hidden).withoutRequests();
    Dot last = new Dot(writerId, all.counterOf(writerId));
    return of(
        new Version(last, newest.time(), all.before(last), newest.payload(), newest.lineage()));
  }

  /**
   * The dots of these versions and of all versions that they supersede. A client that reads them
   * has seen these dots.
   */
  public VersionVector seen() {
    VersionVector seen = VersionVector.EMPTY;
    for (Version version : versions) {
      seen = seen.join(version.past()).with(version.dot(), version.time());
    }
    return seen;
  }

  /** What a client that reads these siblings sends with its next write. */
  public VersionVector context() {
    VersionVector seen = withoutExpired().seen();
    RequestEntries requests = seen.requests();
    RequestEntries bounded = requests.retained(RequestEntries.Limits.VALUE, 0);
    return bounded == requests ? seen : seen.withRequests(bounded);
  }

  /**
   * The writes that a remove from this convergent data type concerns. A remove of writes that have
   * not arrived keeps their request entries, so that it also finds their twins.
   *
   * @param context what the client has read
   */
  public VersionVector removedBy(VersionVector context) {
    if (!context.hasRequests()) return context;
    VersionVector stored = seen();
    VersionVector read =
        dataType()
            .map(type -> Twins.readBy(context, type, stored))
            .orElseGet(context::withoutRequests);
    return read.join(context.beyond(stored));
  }

  /**
   * The siblings that a client receives: one version per request, see {@link Twins}. Replicas keep
   * the others until a write with the {@link #context} of all supersedes them.
   */
  public Siblings distinct() {
    if (versions.size() < 2 || dataType().isPresent()) return this;
    Twins twins = Twins.of(seen().requests());
    return Proposals.withoutReplaced(
        twins.isEmpty() ? this : new Siblings(twins.distinct(versions)));
  }

  /** The versions with an earlier time. */
  public Siblings before(HybridTime time) {
    return new Siblings(versions.stream().filter(it -> it.time().compareTo(time) < 0).toList());
  }

  /** The latest time of all versions; {@link HybridTime#ZERO} if there is none. */
  public HybridTime latestTime() {
    HybridTime latest = HybridTime.ZERO;
    for (Version version : versions) latest = HybridTime.latest(latest, version.time());
    return latest;
  }

  /** The highest rank of all versions; the lowest one if there is none. */
  public Rank rank() {
    return versions.stream().map(Version::rank).max(Rank::compareTo).orElse(Lineage.NONE.rank());
  }

  /** The versions that are neither tombstones nor emptied. */
  public Stream<Version> values() {
    return versions.stream().filter(version -> !version.isEmpty());
  }

  /** The versions that are {@linkplain Version#isDelete deletes}. */
  public Siblings deletes() {
    for (Version version : versions)
      if (version.isDelete())
        return new Siblings(versions.stream().filter(Version::isDelete).toList());
    return NONE;
  }

  /** The size of all values, without their metadata. */
  public long dataBytes() {
    long bytes = 0;
    for (Version version : versions) {
      if (version.payload() instanceof Value value) bytes += value.data().size();
      if (version.payload() instanceof DataTypeState content) bytes += content.state().size();
    }
    return bytes;
  }

  /** The sum of {@link Payload#memoryBytes}. */
  public long memoryBytes() {
    long bytes = 0;
    for (Version version : versions) bytes += version.payload().memoryBytes();
    return bytes;
  }

  /** The size that {@link #writeTo} does not exceed, with metadata and version vectors. */
  public long maxEncodedBytes() {
    long bytes = Long.BYTES;
    for (Version version : versions) bytes += version.maxEncodedBytes();
    return bytes;
  }

  /** The size that {@link #writeTo} writes. */
  public long encodedBytes() {
    return ByteWriter.sizeOf(this::writeTo);
  }

  public boolean isEmpty() {
    return versions.isEmpty();
  }

  /**
   * Whether there are versions but no value: all {@linkplain #distinct distinct} ones are
   * tombstones, or their merged state does not exist.
   */
  public boolean isDeleted() {
    boolean mayHideValues = size() > 1 && versions.stream().anyMatch(Version::isTombstone);
    return (mayHideValues ? distinct() : this).hasNoValue();
  }

  private boolean hasNoValue() {
    boolean isState = false;
    for (Version version : versions) {
      if (version.payload() instanceof Value) return false;
      isState |= version.payload() instanceof DataTypeState content && content.exists();
    }
    // One state can remove what another contains, so several states are merged first.
    return !isEmpty()
        && !(isState
            && (versions.size() == 1 || Twins.existsByRoots(withoutExpired()) || state().exists()));
  }

  /** The convergent data type of the key; empty for ordinary values and tombstones alone. */
  public Optional<DataType> dataType() {
    for (Version version : versions)
      if (version.payload() instanceof DataTypeState content) return Optional.of(content.type());
    return Optional.empty();
  }

  /** Whether a version is an ordinary value. Beside an old counter, it is no part of the state. */
  public boolean hasOrdinaryValue() {
    for (Version version : versions) if (version.payload() instanceof Value) return true;
    return false;
  }

  /** Whether a version with the state of a convergent data type is not among those read. */
  public boolean hasStateBeyond(VersionVector seen) {
    for (Version version : versions)
      if (version.payload() instanceof DataTypeState && !seen.covers(version.dot())) return true;
    return false;
  }

  /** The merged state of a key with a convergent data type. */
  public State state() {
    Siblings counted = withoutExpired();
    if (counted.isEmpty()) return State.EMPTY;
    return counted.size() == 1 ? counted.versions.get(0).state() : Twins.merged(counted);
  }

  public int size() {
    return versions.size();
  }

  /**
   * Whether both have the same dots. It is faster than equality. It differs from equality only for
   * a version of which one side has the expired form.
   */
  public boolean hasSameVersionsAs(Siblings other) {
    if (versions.size() != other.versions.size()) return false;
    for (int i = 0; i < versions.size(); i++) {
      if (!versions.get(i).dot().equals(other.versions.get(i).dot())) return false;
    }
    return true;
  }

  private boolean isSuperseding(Version version) {
    for (Version mine : versions) if (mine.supersedes(version)) return true;
    return false;
  }

  private boolean has(Dot dot) {
    for (Version version : versions) if (version.dot().equals(dot)) return true;
    return false;
  }

  public void writeTo(ByteWriter out) {
    out.writeVarLong(versions.size());
    versions.forEach(version -> version.writeTo(out));
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws MalformedBytesException if the bytes are not siblings
   */
  public static Siblings readFrom(ByteReader in) {
    int count = in.readCount(Version.MIN_BYTES);
    if (count == 0) return NONE;
    List<Version> versions = new ArrayList<>(count);
    for (int i = 0; i < count; i++) versions.add(Version.readFrom(in));
    try {
      return new Siblings(versions);
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException(e.getMessage());
    }
  }

  private static List<Dot> dots(List<Version> versions) {
    return versions.stream().map(Version::dot).toList();
  }
}
