package io.gramme.cluster.ringstate;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.ringstate.StagedChanges.Entry;
import io.gramme.cluster.ringstate.StagedChanges.Time;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.codec.MalformedBytesException;
import io.gramme.core.model.Member;
import io.gramme.core.model.NodeId;
import io.gramme.core.ring.RingId;
import io.gramme.core.ring.RingIdentity;
import io.gramme.core.ring.RingProgress;
import io.gramme.core.ring.RingVersion;
import io.gramme.core.ring.plan.Change;
import io.gramme.platform.wire.ControlMessage;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The serialized form of a {@link RingDelta}, for journals and gossip. A journalled event contains
 * the merged delta. A snapshot contains the whole {@link RingState}.
 *
 * @param format of the other fields, at most {@link #FORMAT}
 * @param root of the {@link RingIdentity}, in hexadecimal digits
 * @param versions each in its binary form
 * @param progress the transfer progress in its binary form; empty if there is none
 * @param support the features of nodes; absent in the journals of early versions
 * @param founders of the identity; absent in journals up to 0.4.0
 */
public record EncodedRingDelta(
    int format,
    String root,
    List<byte[]> versions,
    byte[] progress,
    List<NodeLocation> addresses,
    Changes staged,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NodeFeatures> support,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String founders)
    implements ControlMessage {

  /** The format that this version writes. It reads all earlier ones. */
  public static final int FORMAT = 2;

  public EncodedRingDelta {
    support = Objects.requireNonNullElse(support, List.of());
    founders = Objects.requireNonNullElse(founders, "");
  }

  /** The features of one start of a node. */
  public record NodeFeatures(String node, long startCount, List<String> features) {}

  /** The address of a node. */
  public record NodeLocation(String node, long startCount, String directoryId, String http) {}

  /** The changes staged for one ring version, and the time until which they were cleared. */
  public record Changes(
      String of, long clearedMillis, String clearedBy, List<StagedEntry> wishes) {}

  /**
   * One staged change.
   *
   * @param kind join, leave, replace, force-remove, capacity or zone
   * @param by the replacing node; empty for other changes
   * @param capacity of a joining node, or the new capacity, in percent; else 0
   * @param zone of a joining node, or the new zone; else empty
   */
  public record StagedEntry(
      String kind,
      String node,
      String by,
      int capacity,
      String zone,
      long stampMillis,
      String author) {}

  /** Encodes a delta. */
  public static EncodedRingDelta of(RingDelta delta) {
    return new EncodedRingDelta(
        FORMAT,
        delta.root().hex(),
        delta.versions().stream().map(EncodedRingDelta::bytes).toList(),
        delta.progress().isEmpty() ? new byte[0] : bytes(delta.progress()),
        delta.addresses().entries().entrySet().stream()
            .map(each -> location(each.getKey(), each.getValue()))
            .toList(),
        changes(delta.staged()),
        delta.support().entries().entrySet().stream()
            .map(each -> features(each.getKey(), each.getValue()))
            .toList(),
        delta.identity().founders());
  }

  private static NodeFeatures features(NodeId node, MemberSupport.Entry entry) {
    return new NodeFeatures(node.value(), entry.startCount(), List.copyOf(entry.features()));
  }

  private static byte[] bytes(RingVersion version) {
    ByteWriter out = ByteWriter.growing(1024);
    version.writeTo(out);
    return out.toByteArray();
  }

  private static byte[] bytes(RingProgress progress) {
    ByteWriter out = ByteWriter.growing(64);
    progress.writeTo(out);
    return out.toByteArray();
  }

  private static NodeLocation location(NodeId node, NodeAddress address) {
    return new NodeLocation(
        node.value(), address.startCount(), address.directoryId(), address.http());
  }

  private static Changes changes(StagedChanges staged) {
    return new Changes(
        staged.of().hex(),
        staged.cleared().time(),
        staged.cleared().author().value(),
        staged.changes().values().stream().map(EncodedRingDelta::entry).toList());
  }

  private static StagedEntry entry(Entry staged) {
    long time = staged.time().time();
    String author = staged.time().author().value();
    Change change = staged.change();
    String node = change.subject().value();
    if (change instanceof Change.Join join) {
      Member member = join.member();
      return new StagedEntry("join", node, "", member.capacity(), member.zone(), time, author);
    }
    if (change instanceof Change.Replace replace) {
      Member by = replace.by();
      return new StagedEntry(
          "replace", node, by.id().value(), by.capacity(), by.zone(), time, author);
    }
    if (change instanceof Change.Capacity capacity)
      return new StagedEntry("capacity", node, "", capacity.percent(), "", time, author);
    if (change instanceof Change.Zone zone)
      return new StagedEntry("zone", node, "", 0, zone.zone(), time, author);
    String kind = change.kind();
    return new StagedEntry(kind, node, "", 0, "", time, author);
  }

  /**
   * Decodes the delta.
   *
   * @throws MalformedBytesException if a later version encoded it, or if it is damaged
   */
  public RingDelta decoded() {
    if (format > FORMAT)
      throw new MalformedBytesException(
          "ring state has format "
              + format
              + ", but this version reads only formats up to "
              + FORMAT
              + ": use the version that wrote it");
    try {
      List<RingVersion> all =
          versions.stream().map(bytes -> RingVersion.readFrom(ByteReader.of(bytes))).toList();
      AddressBook book =
          AddressBook.of(
              addresses,
              each -> new NodeId(each.node()),
              each -> new NodeAddress(each.startCount(), each.directoryId(), each.http()));
      RingIdentity identity = new RingIdentity(rootOf(all), founders);
      return new RingDelta(
          identity, all, decodedProgress(), book, stagedChanges(), memberSupport());
    } catch (IllegalArgumentException e) {
      throw new MalformedBytesException("invalid ring state: " + e);
    }
  }

  /** Format 1 has no root, because it only contains the first version. */
  private RingId rootOf(List<RingVersion> all) {
    return root.isEmpty() ? all.get(0).id() : new RingId(root);
  }

  private RingProgress decodedProgress() {
    return progress.length == 0
        ? RingProgress.none(RingId.NONE)
        : RingProgress.readFrom(ByteReader.of(progress));
  }

  private MemberSupport memberSupport() {
    SortedMap<NodeId, MemberSupport.Entry> entries = new TreeMap<>();
    for (NodeFeatures each : support)
      entries.put(
          new NodeId(each.node()),
          new MemberSupport.Entry(each.startCount(), Set.copyOf(each.features())));
    return new MemberSupport(entries);
  }

  private StagedChanges stagedChanges() {
    SortedMap<NodeId, Entry> changes = new TreeMap<>();
    for (StagedEntry each : staged.wishes()) {
      Time time = new Time(each.stampMillis(), new NodeId(each.author()));
      Change change = change(each);
      changes.put(change.subject(), new Entry(change, time));
    }
    Time cleared = new Time(staged.clearedMillis(), new NodeId(staged.clearedBy()));
    return new StagedChanges(new RingId(staged.of()), cleared, changes);
  }

  private static Change change(StagedEntry entry) {
    NodeId node = new NodeId(entry.node());
    return switch (entry.kind()) {
      case "join" -> new Change.Join(new Member(node, entry.capacity(), entry.zone()));
      case "leave" -> new Change.Leave(node);
      case "replace" ->
          new Change.Replace(
              node, new Member(new NodeId(entry.by()), entry.capacity(), entry.zone()));
      case "force-remove" -> new Change.ForceRemove(node);
      case "capacity" -> new Change.Capacity(node, entry.capacity());
      case "zone" -> new Change.Zone(node, entry.zone());
      default -> throw new IllegalArgumentException("unknown change '" + entry.kind() + "'");
    };
  }
}
