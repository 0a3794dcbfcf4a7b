package io.gramme.cluster.ringstate;

import io.gramme.cluster.liveness.NodeAddress;
import io.gramme.cluster.liveness.NodeDescriptor;
import io.gramme.cluster.liveness.ProbeAnswer;
import io.gramme.core.codec.ByteReader;
import io.gramme.core.codec.ByteWriter;
import io.gramme.core.model.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last known address of each node. All nodes merge entries to the same book, in any order: the
 * latest start of a node wins.
 */
public record AddressBook(SortedMap<NodeId, NodeAddress> entries) {

  /** A book without entries. */
  public static final AddressBook EMPTY = new AddressBook(new TreeMap<>());

  private static final String OTHERWISE =
      ". If this one is the right one, stop the other and then restart this one";
  private static final int MIN_ENTRY_BYTES = 4;
  private static final long MIX = 0x9E3779B97F4A7C15L;

  public AddressBook {
    entries = Collections.unmodifiableSortedMap(new TreeMap<>(entries));
  }

  /** The book of some nodes. If it receives several addresses of a node, the latest start wins. */
  static <T> AddressBook of(
      Collection<T> nodes, Function<T, NodeId> id, Function<T, NodeAddress> address) {
    SortedMap<NodeId, NodeAddress> latest = new TreeMap<>();
    for (T each : nodes)
      latest.merge(id.apply(each), address.apply(each), (a, b) -> b.compareTo(a) > 0 ? b : a);
    return new AddressBook(latest);
  }

  /** The address of a node, if it is known. */
  public Optional<NodeAddress> of(NodeId id) {
    return Optional.ofNullable(entries.get(id));
  }

  /** Adds an address, unless the book has a later one of this node. */
  public AddressBook with(NodeId id, NodeAddress address) {
    if (!wants(id, address)) return this;
    SortedMap<NodeId, NodeAddress> more = new TreeMap<>(entries);
    more.put(id, address);
    return new AddressBook(more);
  }

  /** The later address of each node in both books. */
  public AddressBook merge(AddressBook other) {
    SortedMap<NodeId, NodeAddress> later = new TreeMap<>(other.entries);
    later.entrySet().removeIf(each -> !wants(each.getKey(), each.getValue()));
    if (later.isEmpty()) return this;
    SortedMap<NodeId, NodeAddress> merged = new TreeMap<>(entries);
    merged.putAll(later);
    return new AddressBook(merged);
  }

  /** The entries of some nodes. */
  public AddressBook only(Predicate<NodeId> isIncluded) {
    if (entries.keySet().stream().allMatch(isIncluded)) return this;
    SortedMap<NodeId, NodeAddress> fewer = new TreeMap<>(entries);
    fewer.keySet().removeIf(isIncluded.negate());
    return new AddressBook(fewer);
  }

  /** This book in a restored ring. */
  AddressBook inherited() {
    return of(entries.keySet(), id -> id, id -> entries.get(id).inherited());
  }

  /** Whether an address is later than the known one. */
  public boolean wants(NodeId id, NodeAddress address) {
    NodeAddress known = entries.get(id);
    return known == null || address.compareTo(known) > 0;
  }

  /** Whether an answer comes from the directory that the book has for its node. */
  boolean hasDirectoryOf(ProbeAnswer answer) {
    return of(answer.id()).filter(it -> it.directoryId().equals(answer.directoryId())).isPresent();
  }

  /** Compares the address that a node sends with the known one. */
  public IdentityCheck checkIdentity(NodeDescriptor descriptor) {
    NodeAddress current = descriptor.address();
    NodeAddress known = entries.get(descriptor.id());
    if (known == null || known.isInherited() || current.equals(known)) return new Accepted();
    if (current.startCount() <= known.startCount()) return Stale.of(descriptor, known);
    return current.hasSameEndpointAs(known) ? new Accepted() : new Moved(known);
  }

  /** Whether a node is the one that the book contains. */
  public sealed interface IdentityCheck {}

  /** The node is new, or its address matches. */
  public record Accepted() implements IdentityCheck {}

  /**
   * The node has another address or directory. Accept it if its earlier start no longer answers.
   */
  public record Moved(NodeAddress known) implements IdentityCheck {

    /** Nodes of all versions send these words, and {@link #isDuplicate} compares them. */
    private static final String RUNS_ALREADY = " runs already at ";

    /** Whether an objection states that another process has the id. */
    static boolean isDuplicate(String objection) {
      return objection.contains(RUNS_ALREADY);
    }

    /**
     * Whether another process than the newcomer uses the known directory at the known address. It
     * may have restarted since its entry in the book.
     */
    boolean isStillRunning(NodeDescriptor newcomer, ProbeAnswer answer) {
      return answer.id().equals(newcomer.id())
          && answer.startCount() >= known.startCount()
          && answer.directoryId().equals(known.directoryId())
          && !answer.isFrom(newcomer);
    }

    /** Whether the newcomer has the known directory, or a copy of it. */
    boolean hasSameDirectory(NodeDescriptor newcomer) {
      return known.directoryId().equals(newcomer.directoryId());
    }

    /** The reason to reject the new node while the earlier one runs. */
    String message(NodeDescriptor newcomer) {
      return "node "
          + newcomer.id()
          + RUNS_ALREADY
          + known.http()
          + " since start "
          + known.startCount()
          + (hasSameDirectory(newcomer)
              ? ", and this one has a copy of the data directory: stop this one"
              : ": stop this one, or give it another id")
          + OTHERWISE;
    }
  }

  /** The book contains a later start of the node. */
  public record Stale(String message) implements IdentityCheck {

    /** Nodes of all versions send these words. */
    private static final Pattern KNOWN_START =
        Pattern.compile(" with start (\\d{1,10}), and this is start ");

    /** The later start that an objection names; empty if it has another reason. */
    static OptionalLong knownStart(String objection) {
      Matcher words = KNOWN_START.matcher(objection);
      return words.find() ? OptionalLong.of(Long.parseLong(words.group(1))) : OptionalLong.empty();
    }

    static Stale of(NodeDescriptor descriptor, NodeAddress known) {
      return new Stale(
          "node "
              + descriptor.id()
              + " was last seen at "
              + known.http()
              + " with start "
              + known.startCount()
              + ", and this is start "
              + descriptor.startCount()
              + (known.directoryId().equals(descriptor.directoryId())
                  ? ": an older incarnation or a copy of the data directory"
                  : ": an older incarnation, from another data directory")
              + OTHERWISE);
    }
  }

  /** Equal books have equal digests; different ones almost never. The empty book has 0. */
  public long digest() {
    long digest = 0;
    for (var each : entries.entrySet()) {
      long hash = fold(each.getKey().value(), 1);
      hash = fold(each.getValue().directoryId(), hash + each.getValue().startCount());
      digest += fold(each.getValue().http(), hash);
    }
    return digest;
  }

  private static long fold(String text, long seed) {
    long hash = seed;
    for (int i = 0; i < text.length(); i++) hash = (hash ^ text.charAt(i)) * MIX;
    return hash ^ hash >>> 29;
  }

  /** Writes all entries. */
  public void writeTo(ByteWriter out) {
    out.writeVarLong(entries.size());
    entries.forEach((id, address) -> {
      out.writeNode(id).writeVarLong(address.startCount());
      out.writeText(address.directoryId()).writeText(address.http());
    });
  }

  /**
   * Reads what {@link #writeTo} wrote.
   *
   * @throws io.gramme.core.codec.MalformedBytesException if the bytes are damaged
   * @throws IllegalArgumentException if an address is invalid
   */
  public static AddressBook readFrom(ByteReader in) {
    int count = in.readCount(MIN_ENTRY_BYTES);
    SortedMap<NodeId, NodeAddress> entries = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      NodeId id = in.readNode();
      entries.put(id, new NodeAddress(in.readVarLong(), in.readText(), in.readText()));
    }
    return new AddressBook(entries);
  }
}
