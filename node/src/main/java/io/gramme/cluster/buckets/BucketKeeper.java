package io.gramme.cluster.buckets;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_DEFAULT;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.gramme.cluster.buckets.BucketCatalog.Entry;
import io.gramme.cluster.buckets.BucketCatalog.Scope;
import io.gramme.cluster.catalog.CatalogKeeper;
import io.gramme.cluster.catalog.CatalogKeeper.Outcome;
import io.gramme.cluster.catalog.CatalogRules;
import io.gramme.cluster.catalog.Horizon;
import io.gramme.core.causality.HybridClock;
import io.gramme.core.causality.HybridTime;
import io.gramme.core.model.Deadline;
import io.gramme.core.model.NodeId;
import io.gramme.documents.RestoreMark;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** The messages and limits of the bucket catalog, for its {@link CatalogKeeper}. */
public final class BucketKeeper
    implements CatalogRules<BucketKeeper.Command, BucketCatalog, PlacedEntry> {

  /** The actor name under which peers reach it. */
  public static final String PATH = "buckets";

  /** A request of a client. */
  public sealed interface Command extends CatalogKeeper.Change {
    Scope scope();

    Deadline deadline();
  }

  /** Creates a bucket type, unless it exists. */
  public record Create(
      Scope scope, Map<String, Object> values, Deadline deadline, ActorRef<Outcome> replyTo)
      implements Command {}

  /** Changes some properties of a scope. */
  public record Change(
      Scope scope, Map<String, Object> change, Deadline deadline, ActorRef<Outcome> replyTo)
      implements Command {}

  /** Removes all properties that were set for a scope. */
  public record Reset(Scope scope, Deadline deadline, ActorRef<Outcome> replyTo)
      implements Command {}

  /** Replaces the mark of a restore, if it still is {@code from}. */
  public record Mark(RestoreMark from, RestoreMark to, Deadline deadline, ActorRef<Outcome> replyTo)
      implements Command {
    @Override
    public Scope scope() {
      return BucketCatalog.OF_RESTORE_MARK;
    }
  }

  /** Another restore has changed the mark. */
  public record OtherMark() implements Outcome {}

  /** A member that is unreachable would continue to serve clients during a restore. */
  public record MemberMissing() implements Outcome {}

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

  public record Entries(List<PlacedEntry> entries, NodeId from, long round)
      implements CatalogKeeper.Entries<PlacedEntry> {}

  public record EntriesStored(NodeId from, long round) implements CatalogKeeper.EntriesStored {}

  public record Adopted(List<PlacedEntry> entries) implements CatalogKeeper.Adopted<PlacedEntry> {}

  /** The change would exceed the limits of the catalog. */
  public record CatalogFull() implements Outcome {}

  /** Recent resets leave no room for a further bucket. */
  public record TooManyResets() implements Outcome {}

  /** The change would displace the removal of an index that an unreachable member may lack. */
  public record TooManyRemovals() implements Outcome {}

  /** The bucket type to create exists. */
  public record TypeExists() implements Outcome {}

  /** The deadline passed before the change began. */
  public record DeadlinePassed() implements Outcome {}

  private final String self;
  private final HybridClock clock;
  private final Listener listener;

  BucketKeeper(Dependencies dependencies) {
    this.self = dependencies.self().value();
    this.clock = dependencies.clock();
    this.listener = dependencies.listener();
  }

  /** Receives what the keeper reports, in its turns. */
  public interface Listener {
    /** Whether a majority may have changed the catalog without this node. */
    void behindChanged(boolean isBehind);

    /** Whether the node may store and send what version 0.6.0 cannot read. */
    default boolean writesFormat6() {
      return false;
    }

    /** See {@link CatalogRules#onStored}. */
    void stored(BucketCatalog catalog);

    /** The node may use this catalog from now on. */
    void published(BucketCatalog catalog);
  }

  /** The dependencies of {@link CatalogKeeper}, and the clock of this node. */
  public record Dependencies(
      NodeId self,
      HybridClock clock,
      BooleanSupplier isDiskFull,
      boolean isJournalWhole,
      Listener listener) {}

  public static Behavior<CatalogKeeper.Command> create(Dependencies dependencies) {
    return CatalogKeeper.create(
        new BucketKeeper(dependencies),
        new CatalogKeeper.Dependencies<>(
            dependencies.self(),
            dependencies.clock(),
            dependencies.isDiskFull(),
            dependencies.isJournalWhole(),
            dependencies.listener()::behindChanged,
            dependencies.listener()::published));
  }

  @Override
  public String path() {
    return PATH;
  }

  @Override
  public String subject() {
    return "Bucket properties";
  }

  @Override
  public BucketCatalog empty() {
    return BucketCatalog.EMPTY;
  }

  @Override
  public Class<Command> changes() {
    return Command.class;
  }

  @Override
  public Decision<PlacedEntry> decide(BucketCatalog catalog, Command command, Status status) {
    if (command.deadline().hasPassed()) return new Reject<>(new DeadlinePassed());
    HybridTime now = clock.now();
    Scope scope = command.scope();
    if (command instanceof Create create)
      return catalog.ofType(scope.type()).isPresent()
          ? new Reject<>(new TypeExists())
          : decide(catalog, scope, catalog.changed(scope, create.values(), now, self));
    if (command instanceof Mark mark) {
      if (!List.of(mark.from(), mark.to()).contains(catalog.restoreMark()))
        return new Reject<>(new OtherMark());
      if (mark.to().stage() == RestoreMark.Stage.CHECKING && !status.reachesAll())
        return new Reject<>(new MemberMissing());
      Map<String, Object> value = Map.of(BucketCatalog.RESTORE_MARK, mark.to().text());
      return new Write<>(PlacedEntry.of(scope, catalog.changed(scope, value, now, self)));
    }
    if (command instanceof Change change) {
      Entry changed = catalog.changed(scope, change.change(), now, self);
      return !status.reachesAll() && catalog.indexesAt(scope).losesRemovalIn(changed.values())
          ? new Reject<>(new TooManyRemovals())
          : decide(catalog, scope, changed);
    }
    return decide(catalog, scope, catalog.reset(scope, now, self));
  }

  private static Decision<PlacedEntry> decide(BucketCatalog catalog, Scope scope, Entry entry) {
    if (catalog.hasTooManyResetsFor(scope, entry)) return new Reject<>(new TooManyResets());
    return catalog.isFullFor(scope, entry)
        ? new Reject<>(new CatalogFull())
        : new Write<>(PlacedEntry.of(scope, entry));
  }

  @Override
  public Optional<PlacedEntry> horizon(BucketCatalog catalog, HybridTime time) {
    return listener.writesFormat6()
        ? catalog.horizonAt(time, self, Horizon.MIN_BYTES)
        : Optional.empty();
  }

  @Override
  public void onStored(BucketCatalog catalog) {
    listener.stored(catalog);
  }

  @Override
  public long bytesOf(PlacedEntry entry) {
    return BucketCatalog.bytesOf(entry.scope(), entry.entry());
  }

  @Override
  public Adopted adopted(List<PlacedEntry> entries) {
    return new Adopted(entries);
  }

  @Override
  public Entries entries(List<PlacedEntry> entries, NodeId from, long round) {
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
