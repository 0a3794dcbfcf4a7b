package io.gramme.cluster.access;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.catalog.CatalogKeeper.Outcome;
import io.gramme.cluster.catalog.CatalogRules;
import io.gramme.cluster.catalog.Horizon;
import io.gramme.core.causality.Dot;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.causality.Siblings;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The messages and limits of the users, grants and levels, for their {@link CatalogKeeper}. */
public final class AccessKeeper
    implements CatalogRules<AccessKeeper.Change, AccessEntries, AccessEntry> {

  /** The actor name under which peers reach it. */
  public static final String PATH = "access";

  /** An operator changes an entry. */
  public record Change(
      AccessChange change, ChangeId id, Deadline deadline, ActorRef<Outcome> replyTo)
      implements CatalogKeeper.Change {}

  public record Compare(
      long digest,
      ActorRef<Entries> replyTo,
      @JsonInclude(NON_DEFAULT) boolean partial,
      @JsonInclude(NON_DEFAULT) boolean waiting)
      implements CatalogKeeper.Compare {
    /** The message of a node with a complete catalog. */
    public Compare(long digest, ActorRef<Entries> replyTo) {
      this(digest, replyTo, false, false);
    }
  }

  public record Entries(List<AccessEntry> entries, NodeId from, long round)
      implements CatalogKeeper.Entries<AccessEntry> {}

  public record EntriesStored(NodeId from, long round) implements CatalogKeeper.EntriesStored {}

  public record Adopted(List<AccessEntry> entries) implements CatalogKeeper.Adopted<AccessEntry> {}

  /** The change was rejected and changed nothing. */
  public record Refused(String reason) implements Outcome {}

  private static final int BYTES_PER_ENTRY = 50;

  /** Receives what the keeper reports, in its turns. */
  public interface Listener {
    /** Whether a majority may have changed the catalog without this node. */
    void behindChanged(boolean isBehind);

    /** Whether the node may store and send what version 0.6.0 cannot read. */
    default boolean writesFormat6() {
      return false;
    }

    /** The node may use this catalog from now on. */
    void published(AccessCatalog catalog);
  }

  /**
   * The dependencies of {@link CatalogKeeper}, and others.
   *
   * @param writerIds returns 64 random bits per call
   */
  public record Dependencies(
      NodeId self,
      HybridClock clock,
      LongSupplier writerIds,
      BooleanSupplier isDiskFull,
      boolean isJournalWhole,
      Listener listener) {}

  private final HybridClock clock;
  private final LongSupplier writerIds;
  private final Listener listener;

  /** New after each read of the journal: a restored journal may lack dots that peers have seen. */
  private long writerId;

  private long lastDot;

  private AccessKeeper(Dependencies dependencies) {
    clock = dependencies.clock();
    writerIds = dependencies.writerIds();
    listener = dependencies.listener();
  }

  public static Behavior<CatalogKeeper.Command> create(Dependencies dependencies) {
    return CatalogKeeper.create(
        new AccessKeeper(dependencies),
        new CatalogKeeper.Dependencies<>(
            dependencies.self(),
            dependencies.clock(),
            dependencies.isDiskFull(),
            dependencies.isJournalWhole(),
            dependencies.listener()::behindChanged,
            entries -> dependencies.listener().published(entries.catalog())));
  }

  @Override
  public String path() {
    return PATH;
  }

  @Override
  public String subject() {
    return "Users and grants";
  }

  @Override
  public AccessEntries empty() {
    return AccessEntries.EMPTY;
  }

  @Override
  public Class<Change> changes() {
    return Change.class;
  }

  @Override
  public void onRecovered() {
    writerId = writerIds.getAsLong();
    lastDot = 0;
  }

  @Override
  public Decision<AccessEntry> decide(AccessEntries entries, Change change, Status status) {
    Optional<String> obstacle = obstacle(status);
    if (obstacle.isPresent()) return rejected(obstacle.get());
    if (change.deadline().hasPassed())
      return rejected("the command waited too long and changed nothing: repeat it");
    AccessKey key = change.change().key();
    if (entries.hasSeen(key, change.id()))
      return new Resend<>(AccessEntry.of(key, entries.at(key)));
    AccessChange.Decision decision = change.change().on(entries);
    return decision instanceof AccessChange.Write write
        ? decide(entries, write, change)
        : rejected(((AccessChange.Refused) decision).reason());
  }

  /**
   * A change with an id is stored even if the content stays, because a late copy may not find it
   * so.
   */
  private Decision<AccessEntry> decide(
      AccessEntries entries, AccessChange.Write write, Change change) {
    AccessKey key = write.key();
    if (change.id().equals(ChangeId.NONE) && entries.isOnly(key, write.payload()))
      return new Resend<>(AccessEntry.of(key, entries.at(key)));
    Siblings changed =
        entries.changed(
            key, write.payload(), new Dot(writerId, ++lastDot), change.id(), clock.now());
    return change.change().isLimited() && entries.merge(Map.of(key, changed)).isFull()
        ? rejected(
            "the limit of "
                + AccessEntries.MAX_ENTRIES
                + " users and grants is reached: remove some first")
        : new Write<>(AccessEntry.of(key, changed));
  }

  @Override
  public Optional<AccessEntry> horizon(AccessEntries entries, HybridTime time) {
    if (!listener.writesFormat6()) return Optional.empty();
    AccessKey key = AccessKey.HORIZON;
    return entries
        .horizonAt(time, Horizon.MIN_BYTES)
        .map(it ->
            entries.changed(key, it, new Dot(writerId, ++lastDot), ChangeId.NONE, clock.now()))
        .map(versions -> AccessEntry.of(key, versions));
  }

  private static Decision<AccessEntry> rejected(String reason) {
    return new Reject<>(new Refused(reason));
  }

  /** The reason why this ring accepts no changes now. */
  private static Optional<String> obstacle(Status status) {
    if (!status.hasRing())
      return Optional.of("this node has no ring yet: create or join one, then repeat the command");
    if (!status.isComplete())
      return Optional.of(
          "this node has not received the users of the ring yet: repeat the command in some"
              + " seconds");
    return Optional.empty();
  }

  @Override
  public long bytesOf(AccessEntry entry) {
    return BYTES_PER_ENTRY
        + entry.user().length()
        + entry.scope().length()
        + entry.versions().length;
  }

  @Override
  public Adopted adopted(List<AccessEntry> entries) {
    return new Adopted(entries);
  }

  @Override
  public Entries entries(List<AccessEntry> entries, NodeId from, long round) {
    return new Entries(entries, from, round);
  }

  @Override
  public Compare compare(
      long digest, ActorRef<CatalogKeeper.Command> replyTo, boolean isPartial, boolean isWaiting) {
    return new Compare(digest, replyTo.narrow(), isPartial, isWaiting);
  }

  @Override
  public EntriesStored entriesStored(NodeId from, long round) {
    return new EntriesStored(from, round);
  }
}
